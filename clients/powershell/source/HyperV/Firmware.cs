// Get-VMFirmware and Set-VMFirmware.  The library stores the boot order as keys such as VHD:0:1; scripts see devices.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;
using Microsoft.HyperV.PowerShell;

namespace Wsfcsim
{
    internal static class Firmware
    {
        private static readonly Dictionary<string, Guid> Templates = new Dictionary<string, Guid>
        {
            ["MicrosoftWindows"] = new Guid("1734c6e8-3154-4dda-ba5f-a874cc483422"),
            ["MicrosoftUEFICertificateAuthority"] = new Guid("272e7447-90a4-4563-a4b9-8e4ab00526ce"),
            ["OpenSourceShieldedVM"] = new Guid("4292ae2b-ee2c-42b5-a969-dd8f8689f6f3"),
        };

        private static object? Property(object item, string name) => PSObject.AsPSObject(item).Properties[name]?.Value;

        private static IEnumerable<(string Key, object Device)> Drives(string kind, object drives) =>
            Lines
                .Items(drives)
                .Select(drive =>
                    ($"{kind}:{Property(drive, "ControllerNumber")}:{Property(drive, "ControllerLocation")}", drive)
                );

        private static Record Read(ClusterCmdlet cmdlet, VirtualMachine vm) =>
            Lines.Send(cmdlet, "Get-VMFirmware", "-VMName", WildcardPattern.Escape(vm.MachineName)).Values[0];

        /// <summary>The devices that the stored order names come first.</summary>
        private static List<(string Key, object Device)> Devices(VirtualMachine vm, Record firmware)
        {
            string[] first = firmware.Text("BootOrder").Split(' ');
            int Rank(string key) =>
                first.TakeWhile(named => !(key + ":").StartsWith(named + ":", StringComparison.Ordinal)).Count();
            return Lines
                .Items(vm.NetworkAdapters)
                .Select((adapter, number) => (Key: $"NetworkAdapter:{number}", Device: adapter))
                .Concat(Drives("VHD", vm.HardDrives))
                .Concat(Drives("CD", vm.DVDDrives))
                .OrderBy(entry => Rank(entry.Key))
                .ToList();
        }

        private static IEnumerable<string> Omitted(Record firmware) =>
            firmware.Text("BootOrder").Split(' ').SkipWhile(key => key != "Omit");

        private static void Write(ClusterCmdlet cmdlet, VirtualMachine vm)
        {
            Record record = Read(cmdlet, vm);
            VMFirmware firmware = record.Without("BootOrder").ToInstance<VMFirmware>();
            firmware.SecureBootTemplateId = Templates[firmware.SecureBootTemplate];
            firmware.BootOrder = Devices(vm, record)
                .Where(entry => !Omitted(record).Contains(entry.Key))
                .Select(entry =>
                {
                    bool network = entry.Key.StartsWith("NetworkAdapter", StringComparison.Ordinal);
                    return new VMBootSource
                    {
                        BootType = network ? VMBootSourceType.Network : VMBootSourceType.Drive,
                        Description = network ? "EFI Network" : "EFI SCSI Device",
                        Device = entry.Device,
                        VMId = firmware.VMId,
                        VMName = firmware.VMName,
                        ComputerName = firmware.ComputerName,
                    };
                })
                .ToArray();
            cmdlet.WriteObject(firmware);
        }

        internal static void Get(ClusterCmdlet cmdlet) => VirtualMachines.Each(cmdlet, vm => Write(cmdlet, vm));

        private static string OrderArgument(ClusterCmdlet cmdlet, VirtualMachine vm)
        {
            List<object> given = Lines
                .Items(cmdlet.Value<object>("FirstBootDevice"))
                .Concat(Lines.Items(cmdlet.Value<object>("BootOrder")))
                .Select(item => item is VMBootSource source ? source.Device : item)
                .ToList();
            if (given.Count == 0)
                return "";
            Record firmware = Read(cmdlet, vm);
            var devices = Devices(vm, firmware);
            string KeyOf(object device) =>
                devices.Find(entry => Equals(Property(entry.Device, "Id"), Property(device, "Id"))).Key
                ?? throw new ClusterCmdletException(
                    $"'{device}' is not a drive or network adapter of '{vm}'.",
                    ClusApi.InvalidParameter
                );
            List<string> all = devices.ConvertAll(entry => entry.Key),
                present = all.Except(Omitted(firmware)).ToList(),
                order = given.Select(KeyOf).Union(cmdlet.Has("BootOrder") ? new List<string>() : present).ToList();
            IEnumerable<string> keys = order.Count < all.Count ? order.Append("Omit").Union(all) : order;
            return order.SequenceEqual(present) ? "" : " -BootOrder " + string.Join(",", keys);
        }

        private static string TemplateArgument(ClusterCmdlet cmdlet)
        {
            if (!cmdlet.Has("SecureBootTemplateId"))
                return "";
            Guid id = cmdlet.Value<Guid>("SecureBootTemplateId");
            return " -SecureBootTemplate " + (Templates.FirstOrDefault(pair => pair.Value == id).Key ?? id.ToString());
        }

        internal static void Set(ClusterCmdlet cmdlet) =>
            VirtualMachines.Each(
                cmdlet,
                vm =>
                {
                    string others = Lines.Arguments(
                        cmdlet,
                        "VMName",
                        "VM",
                        "VMFirmware",
                        "BootOrder",
                        "FirstBootDevice",
                        "SecureBootTemplateId",
                        "Passthru"
                    );
                    Forward.Run(
                        cmdlet,
                        $" -VMName {Lines.Exact(vm.MachineName)}{OrderArgument(cmdlet, vm)}"
                            + $"{TemplateArgument(cmdlet)}{others}"
                    );
                    if (cmdlet.IsOn("Passthru"))
                        Write(cmdlet, vm);
                },
                cmdlet.Value<VMFirmware[]>("VMFirmware")?.Select(VirtualMachines.OwnerOf)
            );
    }
}
