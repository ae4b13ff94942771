// The cmdlets for drives, controllers and checkpoints.
#nullable enable
using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;
using Microsoft.HyperV.PowerShell;

namespace Wsfcsim
{
    internal static class Drives
    {
        private static readonly string[] Targets =
        {
            "VM",
            "VMHardDiskDrive",
            "VMDvdDrive",
            "VMDriveController",
            "VMScsiController",
            "VMSnapshot",
        };

        private static IEnumerable<Record> Read(string noun, string vm, string arguments) =>
            Library.Run($"Get-{noun} -VMName {Lines.Exact(vm)}{arguments}").Values;

        internal static HardDiskDrive[] HardDisks(string vm, string arguments = "") =>
            Read("VMHardDiskDrive", vm, arguments).Select(row => row.ToInstance<HardDiskDrive>()).ToArray();

        internal static DvdDrive[] Dvds(string vm, string arguments = "") =>
            Read("VMDvdDrive", vm, arguments).Select(row => row.ToInstance<DvdDrive>()).ToArray();

        private static string In(Guid? checkpoint) => checkpoint == Guid.Empty ? "" : $" -VMSnapshot {checkpoint}";

        private static string At(ControllerType? type, int? number, int? location = null) =>
            (type == null ? "" : $" -ControllerType {type}")
            + $" -ControllerNumber {number}"
            + (location == null ? "" : $" -ControllerLocation {location}");

        /// <summary>The arguments that select an object within its VM.</summary>
        private static string Address(object item) =>
            item switch
            {
                HardDiskDrive one => At(one.ControllerType, one.ControllerNumber, one.ControllerLocation)
                    + In(one.VMSnapshotId),
                DvdDrive one => At(one.ControllerType, one.ControllerNumber, one.ControllerLocation)
                    + In(one.VMSnapshotId),
                VMIdeController one => At(ControllerType.IDE, one.ControllerNumber) + In(one.VMSnapshotId),
                VMScsiController one => At(ControllerType.SCSI, one.ControllerNumber) + In(one.VMSnapshotId),
                _ => In(((VMSnapshot)item).Id),
            };

        private static object[] DrivesOn(IVMComponent controller) =>
            HardDisks(controller.VMName, Address(controller))
                .Concat<object>(Dvds(controller.VMName, Address(controller)))
                .ToArray();

        /// <summary>Adds the properties that need further requests.</summary>
        private static object Complete(object item, VirtualMachine vm)
        {
            if (item is VMIdeController ide)
                ide.Drives = DrivesOn(ide);
            if (item is VMScsiController scsi)
                (scsi.Drives, scsi.IsTemplate) = (DrivesOn(scsi), false);
            if (item is VMSnapshot saved)
            {
                (saved.Path, saved.Generation, saved.Version, saved.IsClustered) = (
                    vm.SnapshotFileLocation,
                    vm.Generation,
                    vm.Version,
                    vm.IsClustered
                );
                (saved.ParentCheckpointId, saved.ParentCheckpointName) = (
                    saved.ParentSnapshotId,
                    saved.ParentSnapshotName
                );
                saved.HardDrives = HardDisks(saved.VMName, Address(saved));
                saved.DVDDrives = Dvds(saved.VMName, Address(saved));
            }
            return item;
        }

        private static void RunOn(ClusterCmdlet cmdlet, VirtualMachine vm, string address)
        {
            string key = cmdlet.CmdletName == "Checkpoint-VM" ? "Name" : "VMName";
            string line = cmdlet.CmdletName + address + Lines.Arguments(cmdlet, Targets.Append(key).ToArray());
            Type type = Type.GetType(
                $"{typeof(VirtualMachine).Namespace}.{cmdlet.OutputName.Split('.').Last()}",
                true
            )!;
            Answer answer = Lines.Send(cmdlet, line, "-" + key, vm.MachineName);
            cmdlet.Each(answer.Notices, cmdlet.WriteWarning);
            if (cmdlet.CmdletName == "Restore-VMSnapshot")
                VirtualMachines.WaitFor(cmdlet, () => vm.State != VMState.Starting, 600);
            cmdlet.WriteObject(answer.Values.Select(row => Complete(row.ToInstance(type), vm)).ToList(), true);
        }

        /// <summary>Runs the cmdlet for each VM, drive, controller or checkpoint that is given.</summary>
        internal static void Run(ClusterCmdlet cmdlet)
        {
            List<IVMComponent> parts = Targets
                .SelectMany(name => Lines.Items(cmdlet.Value<object>(name)))
                .OfType<IVMComponent>()
                .ToList();
            if (parts.Count == 0)
                VirtualMachines.Each(cmdlet, vm => RunOn(cmdlet, vm, ""));
            cmdlet.Each(parts, part =>
                VirtualMachines.Each(
                    cmdlet,
                    vm => RunOn(cmdlet, vm, Address(part)),
                    new[] { VirtualMachines.OwnerOf(part) }
                )
            );
        }

        /// <summary>Controllers are renumbered when one is removed, so the last one goes first.</summary>
        internal static void RemoveControllers(ClusterCmdlet cmdlet)
        {
            if (!cmdlet.Has("VMScsiController"))
                Run(cmdlet);
            void Remove(VMScsiController one) =>
                VirtualMachines.Each(
                    cmdlet,
                    vm => RunOn(cmdlet, vm, At(null, one.ControllerNumber) + In(one.VMSnapshotId)),
                    new[] { VirtualMachines.OwnerOf(one) }
                );
            foreach (VMScsiController controller in cmdlet.Value("VMScsiController", Array.Empty<VMScsiController>()))
                cmdlet.Collect(controller, all =>
                    cmdlet.Each(all.OrderByDescending(one => one.ControllerNumber), Remove)
                );
        }

        // --- checkpoints ---

        internal static void Checkpoint(ClusterCmdlet cmdlet) => VirtualMachines.Each(cmdlet, vm =>
            {
                string time = HostClock.Now().ToString("M/d/yyyy - h:mm:ss tt", CultureInfo.InvariantCulture);
                RunOn(
                    cmdlet,
                    vm,
                    cmdlet.Has("SnapshotName") ? "" : " -SnapshotName " + Lines.Quote($"{vm} - ({time})")
                );
            });

        internal static void GetCheckpoints(ClusterCmdlet cmdlet)
        {
            object? relative = cmdlet.Value<object>("ParentOf") ?? cmdlet.Value<object>("ChildOf");
            string name = cmdlet.Value("Name", "*");
            var pattern = new WildcardPattern(name, WildcardOptions.IgnoreCase);
            bool IsWanted(VMSnapshot one) =>
                (ClusterObject.Same(name, one.Name) || pattern.IsMatch(one.Name))
                && one.SnapshotType == cmdlet.Value("SnapshotType", one.SnapshotType)
                && one.Id == cmdlet.Value("Id", one.Id)
                && relative switch
                {
                    VMSnapshot parent when cmdlet.Has("ChildOf") => one.ParentSnapshotId == parent.Id,
                    VMSnapshot child => one.Id == child.ParentSnapshotId,
                    VirtualMachine child => one.Id == child.ParentSnapshotId,
                    _ => true,
                };
            IEnumerable<VirtualMachine>? machines = relative switch
            {
                VMSnapshot one => new[] { VirtualMachines.OwnerOf(one) },
                VirtualMachine one => new[] { one },
                _ => cmdlet.Has("Id") ? new MachineReading("").Machines : null,
            };
            var found = new List<object>();
            VirtualMachines.Each(
                cmdlet,
                vm =>
                    found.AddRange(
                        Read("VMSnapshot", vm.MachineName, "")
                            .Select(row => row.ToInstance<VMSnapshot>())
                            .Where(IsWanted)
                            .Select(one => Complete(one, vm))
                    ),
                machines
            );
            if (found.Count == 0 && (cmdlet.Has("Id") || !WildcardPattern.ContainsWildcardCharacters(name)))
                throw new ClusterCmdletException($"There is no checkpoint '{cmdlet.Value("Id", name)}'.");
            cmdlet.WriteObject(found, true);
        }
    }
}
