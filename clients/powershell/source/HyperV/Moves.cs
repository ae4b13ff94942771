// Move-VM and Move-VMStorage.  The library carries out the move and waits for it.
#nullable enable
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;
using Microsoft.HyperV.PowerShell;

namespace Wsfcsim
{
    internal static class Moves
    {
        private static readonly string[] NotForwarded =
        {
            "Name",
            "VM",
            "CompatibilityReport",
            "Passthru",
            "IncludeStorage",
            "DestinationHost",
            "DestinationCimSession",
            "DestinationCredential",
        };

        // PowerShell wraps the output of a cmdlet in a PSObject, and Hyper-V does not unwrap the values of -Vhds.
        private static void RecordWrappedPaths(ClusterCmdlet cmdlet)
        {
            IEnumerable<Hashtable> disks = Lines.Items(cmdlet.Value<object>("Vhds")).OfType<Hashtable>();
            if (disks.Any(disk => disk["SourceFilePath"] is PSObject || disk["DestinationFilePath"] is PSObject))
                Gaps.Record(GapKind.Behaviour, "a path in -Vhds that needs a cast to string");
        }

        internal static void MoveStorage(ClusterCmdlet cmdlet)
        {
            RecordWrappedPaths(cmdlet);
            VirtualMachines.Each(cmdlet, vm => AddStep(cmdlet, "Move-VMStorage" + Arguments(cmdlet, vm)));
        }

        internal static void Move(ClusterCmdlet cmdlet)
        {
            RecordWrappedPaths(cmdlet);
            var report = cmdlet.Value<VMCompatibilityReport>("CompatibilityReport");
            VirtualMachines.Each(
                cmdlet,
                vm => MoveOne(cmdlet, vm, report),
                report == null ? null : new[] { report.VM }
            );
        }

        private static void MoveOne(ClusterCmdlet cmdlet, VirtualMachine vm, VMCompatibilityReport? report)
        {
            string host = report?.Destination ?? cmdlet.Value("DestinationHost", "");
            string folder = report?.Path == null ? "" : " -DestinationStoragePath " + Lines.Quote(report.Path);
            string arguments = Arguments(cmdlet, vm) + folder;
            bool hasPaths =
                folder.Length > 0 || cmdlet.Has("DestinationStoragePath") || cmdlet.Has("VirtualMachinePath");
            bool withStorage = hasPaths || cmdlet.IsOn("IncludeStorage") || report?.IncludesStorage == true;
            if (vm.IsClustered == true && !(withStorage && vm.State == VMState.Running && vm.HasDisks()))
            {
                // The files follow the role, so that they stay if its move fails.
                string role = Lines.Quote(Machines.GroupOf(vm.Id!.Value, null));
                ObjectCall.AddStep(
                    cmdlet,
                    $"Move-ClusterVirtualMachineRole -Name {role} -Node {Lines.Quote(host)} -ForMoveVM"
                );
                if (hasPaths)
                    AddStep(cmdlet, "Move-VMStorage" + arguments);
                return;
            }
            // -ComputerName tells the library that the command does not run on the source.
            bool local = ClusterObject.Same(vm.ComputerName, Library.Computer);
            AddStep(
                cmdlet,
                "Move-VM"
                    + arguments
                    + " -DestinationHost "
                    + Lines.Quote(host)
                    + (withStorage ? " -IncludeStorage" : "")
                    + (local ? "" : " -ComputerName " + Lines.Quote(vm.ComputerName))
            );
        }

        private static void AddStep(ClusterCmdlet cmdlet, string line) =>
            JobSteps.AddLine(cmdlet, line, followsClock: false, answer => Forward.Write(cmdlet, answer(), _ => []));

        private static bool HasDisks(this VirtualMachine vm) =>
            Library.Run("Get-VMHardDiskDrive -VMName " + Lines.Exact(vm.MachineName)).Values.Count > 0;

        private static string Arguments(ClusterCmdlet cmdlet, VirtualMachine vm) =>
            " -Name "
            + Lines.Exact(vm.MachineName)
            + Lines.Arguments(cmdlet, NotForwarded.Append(cmdlet.Texts("Vhds")?.Count > 0 ? null : "Vhds").ToArray());
    }
}
