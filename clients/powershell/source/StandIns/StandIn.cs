// The answers that a user supplies for what is not modelled (docs/stand-ins.md). Each runspace has its own.
#nullable enable
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Runtime.CompilerServices;

namespace Wsfcsim
{
    internal enum StandInKind
    {
        Command,
        Property,
        Class,
        Service,
        Registry,
    }

    internal sealed class StandIn
    {
        internal static readonly StringComparer AnyCase = StringComparer.OrdinalIgnoreCase;
        private static readonly ConditionalWeakTable<Runspace, List<StandIn>> OfRunspaces = new();

        private bool _isUsed;

        internal StandIn(StandInKind kind, string name, object? value, string[]? hosts) =>
            (Kind, Name, Value, Hosts) = (kind, name, value, hosts);

        /// <summary>False until the process has a stand-in, so that others pay nothing for them.</summary>
        internal static bool Exist { get; private set; }
        internal static string? Here => Library.Visited ?? Library.SessionHost;
        internal StandInKind Kind { get; }
        internal string Name { get; }
        internal string[]? Hosts { get; }
        internal object? Value { get; }
        internal bool IsRunning { get; set; }
        internal bool IsOfFile { get; } = StandInFile.IsRunning;

        /// <summary>A removed stand-in of the file stays listed, because remote blocks still have it.</summary>
        internal bool IsRemoved { get; private set; }

        /// <summary>In the order of precedence: those for named hosts first, and then the latest.</summary>
        internal static IEnumerable<StandIn> Listed =>
            Exist && Runspace.DefaultRunspace is Runspace runspace
                ? OfRunspaces.GetOrCreateValue(runspace).OrderBy(one => one.Hosts == null)
                : Array.Empty<StandIn>();

        internal string Title =>
            $"{$"{Kind}".ToLowerInvariant()} {Name}" + (Hosts == null ? "" : " on " + string.Join(",", Hosts));

        internal void Add(string place)
        {
            Exist = true;
            OfRunspaces.GetOrCreateValue(Runspace.DefaultRunspace).Insert(0, this);
            Gaps.Note("stand-in", Title, place);
        }

        internal void Remove()
        {
            IsRemoved = true;
            if (!IsOfFile || StandInFile.IsRunning)
                OfRunspaces.GetOrCreateValue(Runspace.DefaultRunspace).Remove(this);
        }

        internal object? Use()
        {
            if (!_isUsed)
                Gaps.Note("used stand-in", Title, "");
            _isUsed = true;
            return Value;
        }

        /// <summary>The domain of a name such as NODE2.contoso.com does not matter.</summary>
        internal bool IsFor(string? host) =>
            Hosts?.Any(pattern => EventFilters.AnyOf(pattern.Split('.')[0])(host ?? "")) != false;

        internal static IEnumerable<StandIn> All(StandInKind kind, string? name = null) =>
            Listed.Where(one => one.Kind == kind && !one.IsRemoved && CimSchema.Same(one.Name, name ?? one.Name));

        internal static StandIn? Find(StandInKind kind, string name, string? host) =>
            All(kind, name).FirstOrDefault(one => !one.IsRunning && one.IsFor(host));

        internal static object? Bare(object? value) =>
            value is PSObject { BaseObject: not PSCustomObject } wrapped ? wrapped.BaseObject : value;

        /// <summary>The members of a hash table or a custom object.</summary>
        internal static Dictionary<string, object?> Table(object value) =>
            value switch
            {
                IDictionary table => table
                    .Keys.Cast<object>()
                    .ToDictionary(key => $"{key}", key => Bare(table[key]), AnyCase),
                PSObject custom => custom.Properties.ToDictionary(one => one.Name, one => Bare(one.Value), AnyCase),
                _ => throw new PSArgumentException($"Expected a hash table such as @{{ Name = 1 }}, not '{value}'."),
            };
    }
}
