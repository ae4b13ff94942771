// The answers that a user supplies for what is not modelled (docs/gaps.md). Each runspace has its own.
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

        private readonly StandInKind _kind;
        private readonly string[]? _hosts;
        private bool _isUsed;

        internal StandIn(StandInKind kind, string name, object? value, string[]? hosts) =>
            (_kind, Name, Value, _hosts) = (kind, name, value, hosts);

        /// <summary>False until the process has a stand-in, so that others pay nothing for them.</summary>
        internal static bool Exist { get; private set; }
        internal static string? Here => Library.Visited ?? Library.SessionHost;
        internal string Name { get; }
        internal object? Value { get; }
        internal bool IsRunning { get; set; }

        private string Title =>
            $"{$"{_kind}".ToLowerInvariant()} {Name}" + (_hosts == null ? "" : " on " + string.Join(",", _hosts));

        internal void Add(string place)
        {
            Exist = true;
            OfRunspaces.GetOrCreateValue(Runspace.DefaultRunspace).Insert(0, this);
            Gaps.Note("stand-in", Title, place);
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
            _hosts?.Any(pattern => EventFilters.AnyOf(pattern.Split('.')[0])(host ?? "")) != false;

        /// <summary>In the order of precedence: those for named hosts first, and then the latest.</summary>
        internal static IEnumerable<StandIn> All(StandInKind kind, string? name = null) =>
            Exist && Runspace.DefaultRunspace is Runspace runspace
                ? OfRunspaces
                    .GetOrCreateValue(runspace)
                    .Where(one => one._kind == kind && CimSchema.Same(one.Name, name ?? one.Name))
                    .OrderBy(one => one._hosts == null)
                : Array.Empty<StandIn>();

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
