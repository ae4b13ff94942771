// VM objects and the cmdlets that find, start and stop VMs. They talk to the hosts, so they work without a cluster.
using System;
using System.Collections.Generic;
using System.Diagnostics;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;

namespace Microsoft.HyperV.PowerShell
{
    using Wsfcsim;

    /// <summary>A VM. Its properties are cached briefly, at most until the next call to the library.</summary>
    public sealed partial class VirtualMachine : IEquatable<string>
    {
        // They stay known if the VM is deleted or its host is off. A script then deletes the folders that they name.
        private static readonly string[] Folders =
        {
            nameof(Path),
            nameof(ConfigurationLocation),
            nameof(SnapshotFileLocation),
            nameof(SmartPagingFilePath),
        };
        private static readonly string[] Lasting = [nameof(Name), nameof(Id), nameof(ComputerName), .. Folders];

        private MachineReading _reading;
        private Record _row;
        private bool _found = true;

        /// <summary>The cached name, read without a refresh.</summary>
        internal string MachineName => _row.Text("Name");

        /// <summary>Records a gap if Hyper-V on Windows would not find the VM.</summary>
        internal void RecordIfUnregistered()
        {
            if (_row["IsUnregistered"] is true)
                Gaps.Record(GapKind.Behaviour, "a VM whose configuration resource is offline");
        }

        internal VirtualMachine(MachineReading reading, Record row)
        {
            _reading = reading;
            _row = row;
        }

        internal void LeaveFolders() =>
            Array.ForEach(Folders, name => HostDrives.Leave(_row.Text(name), _row.Text("ComputerName")));

        // Other cmdlets bind these from the pipeline by property name.
        public string VMName => Name;
        public Guid? VMId => Id;

        public string CheckpointFileLocation => SnapshotFileLocation;

        public override string ToString() => MachineName;

        public bool Equals(string other) => ClusterObject.Same(MachineName, other);

        public override bool Equals(object obj) => Equals(obj?.ToString());

        public override int GetHashCode() => StringComparer.OrdinalIgnoreCase.GetHashCode(MachineName);

        private bool IsAmong(string arguments)
        {
            _reading = new MachineReading(arguments);
            Record its = _reading.Rows.FirstOrDefault(row => row.Text("Id") == _row.Text("Id"));
            _row = its ?? _row;
            return its != null;
        }

        /// <summary>Reads the VM again, also after a rename. False if it is deleted or its host is down.</summary>
        internal bool Refresh() =>
            _found = _reading?.IsNew == true ? _found : IsAmong(" -Name " + Lines.Exact(MachineName)) || IsAmong("");

        private T Get<T>(string property)
        {
            bool found = Refresh();
            if (found && property is not (nameof(Name) or nameof(Id) or nameof(ComputerName)))
                RecordIfUnregistered();
            if (property == "IsDeleted")
                return (T)(object)(!found && Hosts.Find(_row.Text("ComputerName")) != null);
            if (found && ComputedProperties.TryGetValue(property, out Func<VirtualMachine, object> compute))
                return (T)compute(this);
            if (!found && property is (nameof(HardDrives) or nameof(DVDDrives)))
                PropertyGaps.Read(new PropertyGap(nameof(VirtualMachine), property, GapKind.Value));
            return found || Lasting.Contains(property) ? _row.Get<T>(property) : default;
        }
    }

    public sealed partial class VMHost
    {
        public override string ToString() => Name;
    }
}

namespace Wsfcsim
{
    using Microsoft.HyperV.PowerShell;

    /// <summary>The cached result of one Get-VM request.</summary>
    internal sealed class MachineReading
    {
        internal const long Lasts = 1000; // milliseconds

        private readonly long _calls;
        private readonly Stopwatch _age;
        private readonly long _lasts; // in milliseconds; a result that was slow to read is cached longer

        internal IReadOnlyList<Record> Rows { get; }
        internal List<ClusterCmdletException> Refusals { get; }

        /// <summary>The arguments of Get-VM choose the machines.</summary>
        internal MachineReading(string arguments)
        {
            Stopwatch reading = Stopwatch.StartNew();
            Answer answer = Library.Run("Get-VM -AsLookup" + arguments);
            Rows = answer.Values;
            Refusals = answer.Errors.ToList();
            _calls = Library.Calls;
            _lasts = Math.Max(Lasts, 20 * reading.ElapsedMilliseconds);
            _age = Stopwatch.StartNew();
        }

        /// <summary>True until the library is called again or the result expires.</summary>
        internal bool IsNew => _calls == Library.Calls && _age.ElapsedMilliseconds <= _lasts;

        internal IEnumerable<VirtualMachine> Machines => Rows.Select(row => new VirtualMachine(this, row));
    }

    internal static class VirtualMachines
    {
        private static ClusterCmdletException Missing(string name) => ClusterCmdletException.NoMachine(name);

        private static List<VirtualMachine> Find(ClusterCmdlet cmdlet, IEnumerable<string> names)
        {
            List<string> hosts = Hosts.Named(cmdlet);
            string here = hosts.Count == 1 ? " -ComputerName " + Lines.Quote(hosts[0]) : "";
            var wanted = new HashSet<string>(hosts, StringComparer.OrdinalIgnoreCase);
            var found = new List<VirtualMachine>();
            foreach (string name in names)
            {
                bool pattern = WildcardPattern.ContainsWildcardCharacters(name);
                var fits = new WildcardPattern(name, WildcardOptions.IgnoreCase);
                var reading = new MachineReading(here + (pattern ? "" : " -Name " + Lines.Quote(name)));
                int before = found.Count;
                found.AddRange(
                    reading
                        .Rows.Where(row => wanted.Contains(row.Text("ComputerName")) && fits.IsMatch(row.Text("Name")))
                        .Select(row => new VirtualMachine(reading, row))
                );
                if (pattern)
                    reading.Refusals.ForEach(refusal => cmdlet.Refuse(refusal, hosts.FirstOrDefault()));
                else if (found.Count == before && hosts.Count > 0)
                    cmdlet.Refuse(Missing(name), name);
            }
            return found;
        }

        // A piped object brings its own host.
        private static bool IsPiped(ClusterCmdlet cmdlet) =>
            (RunningScript.Internal(cmdlet, "CurrentPipelineObject") as PSObject)?.BaseObject
                is VirtualMachine
                    or IVMComponent;

        private static bool HasHost(ClusterCmdlet cmdlet) =>
            Hosts.AreNamed(cmdlet) || (Library.Visited != null && !IsPiped(cmdlet));

        /// <summary>The VMs among which an ID is looked for. Null if the named hosts do not answer.</summary>
        internal static List<VirtualMachine> ForIds(ClusterCmdlet cmdlet)
        {
            List<string> hosts = HasHost(cmdlet) ? Hosts.Named(cmdlet) : null;
            return hosts?.Count == 0
                ? null
                : new MachineReading("").Machines.Where(one => hosts?.Contains(one.ComputerName) != false).ToList();
        }

        /// <summary>For a VM of ForIds() in which the ID was found.</summary>
        internal static void RecordIfElsewhere(ClusterCmdlet cmdlet, VirtualMachine machine)
        {
            if (!HasHost(cmdlet) && !IsPiped(cmdlet) && !ClusterObject.Same(machine.ComputerName, Library.Computer))
                Gaps.Record(GapKind.Behaviour, "an ID on another host");
        }

        /// <summary>The VM, or none after an error about its host.</summary>
        internal static VirtualMachine[] WithId(ClusterCmdlet cmdlet, Guid id)
        {
            if (ForIds(cmdlet) is not { } machines)
                return [];
            VirtualMachine found = machines.Find(one => one.Id == id) ?? throw ClusterCmdletException.NoMachine(id);
            RecordIfElsewhere(cmdlet, found);
            return [found];
        }

        private static IEnumerable<VirtualMachine> Read(string parameter, string name) =>
            new MachineReading($" -{parameter} {Lines.Quote(name)}").Machines;

        // The component's name for its VM is out of date if the VM was renamed.
        internal static VirtualMachine OwnerOf(IVMComponent component) =>
            new[] { WildcardPattern.Escape(component.VMName), "*" }
                .SelectMany(name => Read("Name", name))
                .FirstOrDefault(vm => vm.Id == component.VMId)
            ?? throw Missing(component.VMName);

        /// <summary>The VMs of one element of -ClusterObject, which PowerShell binds to input of any type.</summary>
        private static IEnumerable<VirtualMachine> Of(ClusterCmdlet cmdlet, object item) =>
            item switch
            {
                ClusterGroup group => Read("ClusterObject", group.Name),
                ClusterResource resource when resource.ResourceType.Equals(Machines.ConfigurationType) => Of(
                    cmdlet,
                    resource.OwnerGroup
                ),
                ClusterResource resource => Read("ClusterObject", resource.Name),
                ClusterNode node => Read("ComputerName", node.Name),
                Cluster _ => Read("ClusterObject", "*"),
                VirtualMachine machine => machine.Refresh() ? new[] { machine } : throw Missing(machine.MachineName),
                string name when cmdlet.MyInvocation.ExpectingInput => Find(cmdlet, new[] { name }),
                string name => Of(cmdlet, new ClusterGroup(name, cmdlet.ClusterName)),
                _ => throw new ClusterCmdletException(
                    $"-ClusterObject: a cluster group or resource is expected, not a {item.GetType().Name}.",
                    ClusApi.InvalidParameter
                ),
            };

        private static void Write(ClusterCmdlet cmdlet, IEnumerable<VirtualMachine> machines)
        {
            foreach (VirtualMachine machine in machines)
            {
                machine.RecordIfUnregistered();
                cmdlet.WriteObject(machine);
            }
        }

        internal static void Get(ClusterCmdlet cmdlet)
        {
            List<object> items = Lines.Items(cmdlet.Value<object>("ClusterObject")).ToList();
            if (
                items.Any(item => item is ClusterObject)
                || (cmdlet.Has("ClusterObject") && !cmdlet.Has("Id") && !cmdlet.Has("Name"))
            )
            {
                cmdlet.Each(items, item =>
                {
                    if (item is ClusterGroup or ClusterResource or ClusterNode)
                        ClusterCmdlet.CheckExists((ClusterObject)item);
                    Write(cmdlet, Of(cmdlet, item));
                });
                return;
            }
            if (cmdlet.Has("Id"))
            {
                Write(cmdlet, WithId(cmdlet, cmdlet.Value<Guid>("Id")));
                return;
            }
            Write(cmdlet, Find(cmdlet, cmdlet.Texts("Name") ?? new List<string> { "*" }));
        }

        /// <summary>Hyper-V does not delete a VM's folders.</summary>
        internal static void Remove(ClusterCmdlet cmdlet) => Each(cmdlet, machine =>
            {
                Forward.ToVM(cmdlet, machine);
                machine.LeaveFolders();
            });

        /// <summary>Runs the action for each named or piped VM. With -Passthru, also outputs the VM.</summary>
        internal static void Each(
            ClusterCmdlet cmdlet,
            Action<VirtualMachine> action,
            IEnumerable<VirtualMachine> machines = null
        )
        {
            machines ??= (IEnumerable<VirtualMachine>)cmdlet.Value<VirtualMachine[]>("VM")
                ?? Find(cmdlet, cmdlet.Texts("VMName") ?? cmdlet.Texts("Name"));
            cmdlet.Each(machines, machine =>
            {
                if (!machine.Refresh())
                    throw Missing(machine.MachineName);
                if (cmdlet.Asks && !cmdlet.ShouldProcess(machine.MachineName))
                    return;
                action(machine);
                if (!cmdlet.IsOn("Passthru") || !cmdlet.ReturnsVMs)
                    return;
                JobSteps.Add(cmdlet, () =>
                {
                    machine.Refresh();
                    cmdlet.WriteObject(machine);
                });
            });
        }
    }
}
