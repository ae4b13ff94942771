// Properties of a VM that follow from others, or that need a request of their own.  Leaving them out of the library's
// answer keeps Get-VM fast.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using Wsfcsim;

namespace Microsoft.HyperV.PowerShell
{
    public sealed partial class VirtualMachine
    {
        private bool IsMigrating => Status.StartsWith("Migrating", StringComparison.Ordinal);

        private VMComPort ComPort(int number) =>
            Library.Run($"Get-VMComPort {Lines.Exact(MachineName)} -Number {number}").Values[0].ToInstance<VMComPort>();

        private static readonly Dictionary<string, Func<VirtualMachine, object?>> ComputedProperties = new Dictionary<
            string,
            Func<VirtualMachine, object?>
        >
        {
            ["NetworkAdapters"] = Adapters.Of,
            ["VMIntegrationService"] = vm =>
                Library
                    .Run("Get-VMIntegrationService -VMName " + Lines.Exact(vm.MachineName))
                    .Values.Select(row => row.ToInstance<VMIntegrationComponent>())
                    .ToList(),
            ["HardDrives"] = vm => Drives.HardDisks(vm.MachineName),
            ["DVDDrives"] = vm => Drives.Dvds(vm.MachineName),
            ["ComPort1"] = vm => vm.ComPort(1),
            ["ComPort2"] = vm => vm.ComPort(2),
            ["ParentCheckpointId"] = vm => vm.ParentSnapshotId,
            ["ParentCheckpointName"] = vm => vm.ParentSnapshotName,
            // Since Windows Server 2016, guests update their integration services themselves. Earlier
            // releases report the guest's version, which is not modelled.
            ["IntegrationServicesVersion"] = vm =>
                HostFacts.Of(vm.ComputerName).Version.Major >= 10 ? new Version(0, 0) : null,
            ["IntegrationServicesState"] = vm => "",
            ["SecondaryOperationalStatus"] = vm =>
                vm.IsMigrating ? (object)VMOperationalStatus.MigratingVirtualMachine : null,
            ["OperationalStatus"] = vm =>
                new[] { vm.PrimaryOperationalStatus, vm.SecondaryOperationalStatus }
                    .OfType<VMOperationalStatus>()
                    .ToArray(),
            ["PrimaryStatusDescription"] = vm => vm.IsMigrating ? "Operating normally" : vm.Status,
            ["SecondaryStatusDescription"] = vm => vm.IsMigrating ? vm.Status : null,
            ["StatusDescriptions"] = vm =>
                new[] { vm.PrimaryStatusDescription, vm.SecondaryStatusDescription }.OfType<string>().ToArray(),
        };
    }
}
