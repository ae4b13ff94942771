// Where registry keys come from: first a script's changes, then the user's stand-ins, and then what every host has.
#nullable enable
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Text.RegularExpressions;
using Values = System.Collections.Generic.Dictionary<string, object?>;

namespace Wsfcsim
{
    /// <summary>Says that a key exists with some values, or that it does not exist.</summary>
    internal sealed class RegistryEntry
    {
        private const string Software = @"HKLM:\SOFTWARE\Microsoft\",
            Current = Software + @"Windows\CurrentVersion\",
            Servicing = Current + "Component Based Servicing",
            Update = Current + @"WindowsUpdate\Auto Update",
            Control = @"HKLM:\SYSTEM\CurrentControlSet\Control\",
            Netlogon = @"HKLM:\SYSTEM\CurrentControlSet\Services\Netlogon";

        // Scripts also look for a pending restart in the keys and values that are absent here.
        private static readonly (string Key, Func<Values?> Read)[] OfWindows =
        {
            (Servicing, () => Without()),
            (Update, () => Without()),
            (Current + "RunOnce", () => Without("DVDRebootSignal")),
            (Software + "Updates", () => Without("UpdateExeVolatile")),
            (Control + "Session Manager", () => Without("PendingFileRenameOperations", "PendingFileRenameOperations2")),
            (Netlogon, () => Without("JoinDomain", "AvoidSpnSet")),
            (Control + @"ComputerName\ComputerName", ComputerName),
            (Control + @"ComputerName\ActiveComputerName", ComputerName),
            (Software + @"Windows NT\CurrentVersion", () => Build(HostFacts.Here)),
            (Servicing + @"\RebootPending", WhilePending),
            (Update + @"\RebootRequired", WhilePending),
            (Servicing + @"\RebootInProgress", () => null),
            (Servicing + @"\PackagesPending", () => null),
            (Update + @"\PostRebootReporting", () => null),
            (Current + @"WindowsUpdate\Services\Pending", () => null),
            (Software + @"ServerManager\CurrentRebootAttempts", () => null),
            (Netlogon + @"\JoinDomain", () => null),
            (Netlogon + @"\AvoidSpnSet", () => null),
            (Control + @"Session Manager\PendingFileRenameOperations", () => null),
        };

        private readonly Lazy<Values?> _values;

        private RegistryEntry(string name, Func<Values?> read) => (Name, _values) = (name, new(read));

        internal string Name { get; }

        /// <summary>Null if the key does not exist. A value that is null does not exist either.</summary>
        internal Values? Value => _values.Value;
        internal StandIn? StandIn { get; private set; }
        internal bool IsOfWindows { get; private set; }
        internal bool IsLeaf { get; private set; }

        /// <summary>A script has removed the key, or made it anew. Nothing that was in it before counts.</summary>
        internal bool IsRemoval { get; private set; }

        private static HostStore Written => new(Library.Computer, "keys");
        private static HostStore Removed => new(Library.Computer, "removed-keys");

        /// <summary>The entries of this host, in the order of precedence.</summary>
        internal static IEnumerable<RegistryEntry> All()
        {
            foreach (var key in Written.Read())
                yield return new(key.Key, () => Restore(key.Value!));
            foreach (string key in Removed.Read().Keys)
                yield return new(key, () => null) { IsRemoval = true };
            foreach (StandIn one in StandIn.All(StandInKind.Registry).Where(one => one.IsFor(StandIn.Here)))
                yield return new(one.Name, () => (Values?)one.Value) { StandIn = one };
            foreach (var (key, read) in OfWindows)
                yield return new(key, read) { IsOfWindows = true, IsLeaf = read == WhilePending };
        }

        private static Values Without(params string[] names) => names.ToDictionary(name => name, _ => (object?)null);

        private static Values ComputerName() => new() { ["ComputerName"] = Library.Computer.ToUpperInvariant() };

        // With a value, Get-ItemProperty returns an object, which scripts test for.
        private static Values? WhilePending() =>
            HostUpdates.IsRestartPending(Library.Computer) ? new() { ["SimulatedUpdate"] = 1 } : null;

        private static Values Build(HostFacts host) =>
            new()
            {
                ["CurrentBuild"] = $"{host.Version.Build}",
                ["CurrentBuildNumber"] = $"{host.Version.Build}",
                ["ProductName"] = host.Product.Replace("Microsoft ", ""),
                ["EditionID"] = "ServerDatacenter",
                ["InstallationType"] = "Server",
            };

        // --- changes ---

        // The store returns an array of strings as a list.
        private static Values Restore(object stored) =>
            StandIn
                .Table(stored)
                .ToDictionary(
                    pair => pair.Key,
                    pair => pair.Value is ArrayList list ? list.ToArray(typeof(string)) : pair.Value,
                    StandIn.AnyCase
                );

        // Windows would act on a change of its own keys, such as RunOnce.
        private static void NoteChange(string key)
        {
            if (Regex.IsMatch(key, @"(?i)^HK..:\\(SYSTEM|Cluster|SOFTWARE\\(Microsoft|Policies))(\\|$)"))
                Gaps.Record(GapKind.Feature, "changing the registry");
        }

        internal static void Remove(string key)
        {
            NoteChange(key);
            foreach (string inner in Written.Read().Keys.Where(one => RegistryKey.IsIn(one, key)))
                Written.Remove(inner);
            Removed.Write(key, null);
        }

        internal static void Create(string key)
        {
            Remove(key);
            Written.Write(key, new Hashtable());
        }

        internal static void Set(string key, string name, object? value)
        {
            NoteChange(key);
            Values values = Written.Read().TryGetValue(key, out object? stored) ? Restore(stored!) : new();
            values[name] = value;
            Written.Write(key, new Hashtable(values));
        }
    }
}
