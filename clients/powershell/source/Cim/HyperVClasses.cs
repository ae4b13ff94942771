// The values of the Msvm classes for the settings and devices of VMs. They come from the same requests as the
// cmdlets' objects. In each, VM and Settings are the keys of the instances that it is associated with.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using Microsoft.HyperV.PowerShell;

namespace Wsfcsim
{
    internal static class HyperVClasses
    {
        private static string Upper(Record row, string name) => row.Text(name).ToUpperInvariant();

        private static IReadOnlyList<Record> OfHost(CimPlace place, string noun) =>
            Library.Run($"Get-{noun} -ComputerName {Lines.Quote(place.Host)}").Values;

        private static IReadOnlyList<Record> OfVM(Record vm, string noun, string arguments = "") =>
            Library.Run($"Get-{noun} -VMName {Lines.Exact(vm.Text("Name"))}{arguments}").Values;

        private static IEnumerable<Record> OfEachVM(CimPlace place, string noun) =>
            OfHost(place, "VM").SelectMany(vm => OfVM(vm, noun));

        private static string SettingsOf(Record part) => "Microsoft:" + Upper(part, "VMId");

        internal static IEnumerable<object> Service(CimPlace place) =>
            from host in OfHost(place, "VMHost")
            select new
            {
                SystemName = place.Host,
                InstanceID = "Microsoft:" + place.Host,
                DefaultExternalDataRoot = host["VirtualMachinePath"],
                DefaultVirtualHardDiskPath = host["VirtualHardDiskPath"],
                MinimumMacAddress = host["MacAddressMinimum"],
                MaximumMacAddress = host["MacAddressMaximum"],
                NumaSpanningEnabled = host["NumaSpanningEnabled"],
                EnhancedSessionModeEnabled = host["EnableEnhancedSessionMode"],
            };

        internal static IEnumerable<object> Switches(CimPlace place) =>
            from one in OfHost(place, "VMSwitch")
            select new { Name = Upper(one, "Id"), ElementName = one["Name"] };

        /// <summary>The current settings of each VM, and those of its checkpoints.</summary>
        internal static IEnumerable<object> Settings(CimPlace place) =>
            from vm in OfHost(place, "VM")
            from state in OfVM(vm, "VMSnapshot").Prepend(vm)
            select new
            {
                InstanceID = "Microsoft:" + Upper(state, "Id"),
                VM = state == vm ? Upper(vm, "Id") : null,
                CheckpointOf = state == vm ? null : Upper(vm, "Id"),
                VirtualSystemIdentifier = Upper(vm, "Id"),
                ConfigurationID = Upper(state, "Id"),
                ElementName = state["Name"],
                VirtualSystemType = $"Microsoft:Hyper-V:{(state == vm ? "System" : "Snapshot")}:Realized",
                VirtualSystemSubType = "Microsoft:Hyper-V:SubType:" + vm["Generation"],
                CreationTime = state.Get<DateTime?>("CreationTime"),
                Notes = state["Notes"],
                Version = vm["Version"],
                ConfigurationDataRoot = vm["ConfigurationLocation"],
                SnapshotDataRoot = vm["SnapshotFileLocation"],
                SwapFileDataRoot = vm["SmartPagingFilePath"],
            };

        internal static IEnumerable<object> Memory(CimPlace place) =>
            from memory in OfEachVM(place, "VMMemory")
            select new
            {
                Settings = SettingsOf(memory),
                InstanceID = SettingsOf(memory) + @"\4764334d-e001-4176-82ee-5594ec9b530e",
                VirtualQuantity = memory.Get<long>("Startup") >> 20,
                Reservation = memory.Get<long>("Minimum") >> 20,
                Limit = memory.Get<long>("Maximum") >> 20,
                Weight = memory.Get<int>("Priority") * 100,
                DynamicMemoryEnabled = memory["DynamicMemoryEnabled"],
                TargetMemoryBuffer = memory["Buffer"],
            };

        internal static IEnumerable<object> Processors(CimPlace place) =>
            from processor in OfEachVM(place, "VMProcessor")
            select new
            {
                Settings = SettingsOf(processor),
                InstanceID = SettingsOf(processor) + @"\b637f346-6a0e-4dec-af52-bd70cb80a21d\0",
                VirtualQuantity = processor["Count"],
                Reservation = processor.Get<int>("Reserve") * 1000,
                Limit = processor.Get<int>("Maximum") * 1000,
                Weight = processor["RelativeWeight"],
                LimitProcessorFeatures = processor["CompatibilityForMigrationEnabled"],
                ExposeVirtualizationExtensions = processor["ExposeVirtualizationExtensions"],
            };

        internal static IEnumerable<object> Disks(CimPlace place) =>
            from drive in OfEachVM(place, "VMHardDiskDrive")
            where drive["Path"] != null
            select new
            {
                Settings = SettingsOf(drive),
                InstanceID = drive["Id"],
                HostResource = drive["Path"],
            };

        internal static IEnumerable<object> Adapters(CimPlace place) =>
            from adapter in OfEachVM(place, "VMNetworkAdapter")
            where !adapter.Get<bool>("IsLegacy")
            select new
            {
                Settings = SettingsOf(adapter),
                InstanceID = adapter["Id"],
                GuestID = adapter.Text("Id").Replace("Microsoft:", @"Microsoft:GuestNetwork\"),
                ElementName = adapter["Name"],
                Address = adapter["MacAddress"],
                StaticMacAddress = !adapter.Get<bool>("DynamicMacAddressEnabled"),
                ClusterMonitored = adapter["ClusterMonitored"],
                IPAddresses = adapter["IPAddresses"],
            };

        /// <summary>Hyper-V has these objects only while the VM is running.</summary>
        internal static IEnumerable<object> Components(CimPlace place, string name) =>
            from vm in OfHost(place, "VM")
            where vm.Text("State") == nameof(VMState.Running)
            from service in OfVM(vm, "VMIntegrationService", " -Name " + Lines.Quote(name))
            select new
            {
                VM = Upper(vm, "Id"),
                DeviceID = "Microsoft:" + service.Text("Id").Split('\\').Last(),
                ElementName = name,
                EnabledState = service.Get<bool>("Enabled") ? 2 : 3,
                OperationalStatus = service.Both<VMIntegrationComponentOperationalStatus>("OperationalStatus"),
                StatusDescriptions = service.Both<string>("StatusDescription"),
                GuestIntrinsicExchangeItems = (Func<object?>)(() => GuestFacts.Find(vm.Text("Name"))?.ExchangeItems()),
                GuestExchangeItems = Array.Empty<string>(), // only programs in the guest write these
            };

        /// <summary>The hard disks of running VMs, as their guests see them.</summary>
        internal static IEnumerable<object> LogicalDisks(CimPlace place) =>
            from vm in OfHost(place, "VM")
            where vm.Text("State") == nameof(VMState.Running)
            from drive in OfVM(vm, "VMHardDiskDrive")
            where drive["Path"] != null
            from disk in Library
                .Run($"Get-VHD {Lines.Quote(drive.Text("Path"))} -ComputerName {Lines.Quote(place.Host)}")
                .Values
            select new
            {
                VM = Upper(vm, "Id"),
                DeviceID = drive["Id"],
                ElementName = "Hard Disk Image",
                EnabledState = 2,
                OperationalStatus = 2,
                StatusDescriptions = "OK",
                BlockSize = disk["LogicalSectorSize"],
                NumberOfBlocks = disk.Get<ulong>("Size") / disk.Get<ulong>("LogicalSectorSize"),
            };
    }
}
