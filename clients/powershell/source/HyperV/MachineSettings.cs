// Hyper-V's cmdlets that make, change, move and remove virtual machines.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;
using Microsoft.HyperV.PowerShell;

namespace Wsfcsim
{
    internal static class MachineSettings
    {
        internal static void Rename(ClusterCmdlet cmdlet) =>
            VirtualMachines.Each(cmdlet, machine =>
                Lines.Send(cmdlet, "Set-VM", "-Name", machine.MachineName, "-NewVMName", cmdlet.Value("NewName", ""))
            );

        // --- moves ---

        private const int PathNotFound = 3;

        private static bool IsBelow(string path, string folder) =>
            (path.Replace('/', '\\') + "\\").StartsWith(folder + "\\", StringComparison.OrdinalIgnoreCase);

        /// <summary>The Cluster Shared Volume that contains the path; null outside C:\ClusterStorage.</summary>
        private static string? VolumeOf(string path) =>
            !IsBelow(path, @"C:\ClusterStorage")
                ? null
                : ClusterHandle
                    .NamesOf(null, ClusApi.EnumSharedVolume)
                    .Find(name =>
                        Volumes.Make(name, null).SharedVolumeInfo.Any(info => IsBelow(path, info.FriendlyVolumeName))
                    )
                    ?? throw new ClusterCmdletException(
                        $"No Cluster Shared Volume has the path '{path}'.",
                        PathNotFound
                    );

        private static string? DestinationVolume(ClusterCmdlet cmdlet) =>
            !cmdlet.Has("DestinationStoragePath")
                ? null
                : VolumeOf(cmdlet.Value("DestinationStoragePath", ""))
                    ?? throw ClusterCmdletException.NotModelled(
                        cmdlet.CmdletName + @" to storage outside C:\ClusterStorage"
                    );

        private static void Store(string machine, string? volume)
        {
            if (volume != null)
                Library.Run($"volume {Lines.Quote(volume)} holds {Lines.Quote(machine)}");
        }

        internal static void MoveStorage(ClusterCmdlet cmdlet) =>
            VirtualMachines.Each(cmdlet, machine => Store(machine.MachineName, DestinationVolume(cmdlet)));

        /// <summary>Moves the VM before its files, so that a failed move leaves the files in place.</summary>
        internal static void Move(ClusterCmdlet cmdlet) => VirtualMachines.Each(cmdlet, machine =>
            {
                string host = cmdlet.Value<string>("DestinationHost");
                string? volume = DestinationVolume(cmdlet);
                if (machine.IsClustered == true)
                    Machines.MoveOne(cmdlet, Groups.Make(Machines.GroupOf(machine.Id!.Value, null), null), host);
                else if (machine.State == VMState.Off || machine.State == VMState.Saved)
                    Lines.Send(cmdlet, "Move-VM", "-Name", machine.MachineName, "-DestinationHost", host);
                else
                    throw ClusterCmdletException.NotModelled(
                        "Move-VM for a running virtual machine that is not clustered"
                    );
                Store(machine.MachineName, volume);
            });
    }
}
