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
        private static T[] Read<T>(string cmdlet, string owner) =>
            Library.Run(cmdlet + owner).Values.Select(row => row.ToInstance<T>()).ToArray();

        private static T[] Within<T>(object part, string cmdlet) => Read<T>(cmdlet, ObjectKeys.Of(part, cmdlet));

        private static string OfVM(string vm) => " -VMName " + Lines.Exact(vm);

        internal static HardDiskDrive[] HardDisks(string vm) => Read<HardDiskDrive>("Get-VMHardDiskDrive", OfVM(vm));

        internal static DvdDrive[] Dvds(string vm) => Read<DvdDrive>("Get-VMDvdDrive", OfVM(vm));

        private static object[] DrivesOn(object controller) =>
            Within<HardDiskDrive>(controller, "Get-VMHardDiskDrive")
                .Concat<object>(Within<DvdDrive>(controller, "Get-VMDvdDrive"))
                .ToArray();

        /// <summary>Adds the properties that need further requests.</summary>
        internal static object Complete(object item, VirtualMachine vm)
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
                saved.HardDrives = Within<HardDiskDrive>(saved, "Get-VMHardDiskDrive");
                saved.DVDDrives = Within<DvdDrive>(saved, "Get-VMDvdDrive");
            }
            return item;
        }

        /// <summary>Controllers are renumbered when one is removed, so the last one goes first.</summary>
        internal static void RemoveControllers(ClusterCmdlet cmdlet)
        {
            if (!cmdlet.Has("VMScsiController"))
                Forward.ToVMs(cmdlet);
            foreach (VMScsiController controller in cmdlet.Value("VMScsiController", Array.Empty<VMScsiController>()))
                cmdlet.Collect(controller, all =>
                    cmdlet.Each(all.OrderByDescending(one => one.ControllerNumber), one =>
                        Forward.ToComponent(cmdlet, "VMScsiController", one)
                    )
                );
        }

        // --- checkpoints ---

        internal static void Checkpoint(ClusterCmdlet cmdlet) => VirtualMachines.Each(cmdlet, vm =>
            {
                string time = HostClock.Now().ToString("M/d/yyyy - h:mm:ss tt", CultureInfo.InvariantCulture);
                string name = cmdlet.Has("SnapshotName") ? "" : " -SnapshotName " + Lines.Quote($"{vm} - ({time})");
                Forward.ToVM(cmdlet, vm, name);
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
                _ => cmdlet.Has("Id") ? VirtualMachines.ForIds(cmdlet) ?? [] : null,
            };
            var found = new List<object>();
            VirtualMachines.Each(
                cmdlet,
                vm =>
                    found.AddRange(
                        Read<VMSnapshot>("Get-VMSnapshot", OfVM(vm.MachineName))
                            .Where(IsWanted)
                            .Select(one => Complete(one, vm))
                    ),
                machines
            );
            if (found.Count == 0 && (cmdlet.Has("Id") || !WildcardPattern.ContainsWildcardCharacters(name)))
                throw new ClusterCmdletException($"There is no checkpoint '{cmdlet.Value("Id", name)}'.");
            if (cmdlet.Has("Id") && relative == null)
                VirtualMachines.RecordIfElsewhere(cmdlet, VirtualMachines.OwnerOf((VMSnapshot)found[0]));
            cmdlet.WriteObject(found, true);
        }
    }
}
