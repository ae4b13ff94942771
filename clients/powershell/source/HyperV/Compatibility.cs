// Compare-VM.
#nullable enable
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;
using Microsoft.HyperV.PowerShell;

namespace Microsoft.HyperV.PowerShell
{
    public sealed partial class VMCompatibilityReport
    {
        internal bool IncludesStorage { get; set; }
    }
}

namespace Wsfcsim
{
    internal static class Compatibility
    {
        private static object SourceOf(VirtualMachine vm, Record finding)
        {
            object? Among(object devices, string key) =>
                Lines
                    .Items(devices)
                    .FirstOrDefault(device =>
                        finding.Text("SourceKey").Equals(PSObject.AsPSObject(device).Properties[key].Value)
                    );

            object? source = finding.Text("Source") switch
            {
                "VMNetworkAdapter" => Among(vm.NetworkAdapters, "Id"),
                "DvdDrive" => Among(vm.DVDDrives, "Path"),
                "HardDiskDrive" => Among(vm.HardDrives, "Path"),
                _ => null,
            };
            return source ?? vm;
        }

        private static void Write(ClusterCmdlet cmdlet, VirtualMachine vm, string host, bool withStorage, string? path)
        {
            string line = withStorage ? "Compare-VM -IncludeStorage" : "Compare-VM";
            Answer answer = Lines.Send(
                cmdlet,
                line,
                "-Name",
                WildcardPattern.Escape(vm.MachineName),
                "-DestinationHost",
                host
            );
            var errors = answer.Values.Select(finding => new VMCompatibilityError
            {
                Message = finding.Text("Message"),
                MessageId = finding.Get<int?>("MessageId"),
                Source = SourceOf(vm, finding),
            });
            cmdlet.WriteObject(
                new VMCompatibilityReport
                {
                    VM = vm,
                    OperationType = OperationType.MoveVirtualMachine,
                    IncludesStorage = withStorage,
                    Destination = host,
                    Path = path,
                    VhdDestinationPath = path,
                    Incompatibilities = errors.ToArray(),
                }
            );
        }

        internal static void Compare(ClusterCmdlet cmdlet)
        {
            if (cmdlet.Value<VMCompatibilityReport>("CompatibilityReport") is VMCompatibilityReport old)
            {
                Write(cmdlet, old.VM, old.Destination, old.IncludesStorage, old.Path);
                return;
            }
            string host = cmdlet.Value<string>("DestinationHost") ?? "";
            string? path = cmdlet.Value<string>("DestinationStoragePath");
            VirtualMachines.Each(cmdlet, vm =>
                Write(cmdlet, vm, host, path != null || cmdlet.IsOn("IncludeStorage"), path)
            );
        }
    }
}
