// The cmdlets for virtual hard disks, and New-VM, which can create one.
#nullable enable
using System;
using System.Linq;
using Microsoft.FailoverClusters.PowerShell;
using Microsoft.HyperV.PowerShell;

namespace Wsfcsim
{
    internal static class VirtualDisks
    {
        private static void RunOn(ClusterCmdlet cmdlet, string host, string path)
        {
            if (cmdlet.Asks && !cmdlet.ShouldProcess(path))
                return;
            string line = cmdlet.CmdletName + Lines.Arguments(cmdlet, "Path", "VMId", "DiskNumber");
            foreach (
                Record row in Lines
                    .Send(cmdlet, line, "-Path", HostDrives.Translate(cmdlet, path), "-ComputerName", host)
                    .Values
            )
            {
                if (cmdlet.CmdletName == "New-VHD")
                    HostDrives.Show(row.Text("Path"), row.Text("ComputerName"), false);
                cmdlet.WriteObject(row.ToObject());
            }
        }

        internal static void ToPaths(ClusterCmdlet cmdlet) =>
            cmdlet.Each(Hosts.Named(cmdlet), host =>
                cmdlet.Each(cmdlet.Texts("Path"), path => RunOn(cmdlet, host, path))
            );

        internal static void Get(ClusterCmdlet cmdlet)
        {
            // PowerShell can bind a GUID without a parameter name to -Path.
            if (cmdlet.Texts("Path")?.TrueForAll(path => Guid.TryParse(path, out _)) == false)
                ToPaths(cmdlet);
            else if (!cmdlet.Has("VMId") && !cmdlet.Has("Path"))
                throw new ClusterCmdletException("-DiskNumber: no mounted virtual hard disk has a number.");
            else
                cmdlet.Each(cmdlet.Value<Guid[]>(cmdlet.Has("VMId") ? "VMId" : "Path"), id =>
                    cmdlet.Each(
                        VirtualMachines
                            .WithId(cmdlet, id)
                            .SelectMany(vm => Drives.HardDisks(vm.MachineName))
                            .Where(drive => drive.Path != null),
                        drive => RunOn(cmdlet, drive.ComputerName, drive.Path)
                    )
                );
        }

        internal static void NewVM(ClusterCmdlet cmdlet) =>
            cmdlet.Each(
                Hosts.Named(cmdlet).Where(host => cmdlet.ShouldProcess(cmdlet.Value("Name", "New Virtual Machine"))),
                host =>
                {
                    Answer answer = Lines.Send(cmdlet, "New-VM" + Lines.Arguments(cmdlet), "-ComputerName", host);
                    Record row = answer.Values[0];
                    cmdlet.Each(answer.Notices, cmdlet.WriteWarning);
                    if (cmdlet.Has("Path"))
                        HostDrives.Show(row.Text("Path"), host, true);
                    if (cmdlet.Has("NewVHDPath"))
                        HostDrives.Show(Drives.HardDisks(row.Text("Name"))[0].Path, host, false);
                    cmdlet.WriteObject(new VirtualMachine(null, row));
                }
            );
    }
}
