// The values of the CIM classes that describe a host. Constant values are in data/Cim/properties.csv.
#nullable enable
using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;

namespace Wsfcsim
{
    internal static class HostClasses
    {
        internal static IEnumerable<object> Host(CimPlace place)
        {
            HostFacts host = HostFacts.Of(place.Host);
            yield return new
            {
                host.Name,
                host.Domain,
                host.Product,
                host.Version,
                host.Version.Build,
                host.BootTime,
                HostFacts.InstallDate,
                Now = HostClock.Now(),
                host.Memory,
                MemoryKilobytes = host.Memory >> 10,
                FreeKilobytes = host.FreeMemory >> 10,
                host.Processors,
                host.Sockets,
            };
        }

        internal static IEnumerable<object> Processors(CimPlace place)
        {
            HostFacts host = HostFacts.Of(place.Host);
            return Enumerable
                .Range(0, host.Sockets)
                .Select(socket => new
                {
                    DeviceID = "CPU" + socket,
                    Name = $"Simulated {host.Vendor} processor, feature level {host.Features}",
                    Manufacturer = host.Vendor == "AMD" ? "AuthenticAMD" : "GenuineIntel",
                    NumberOfCores = host.Cores / host.Sockets,
                    NumberOfLogicalProcessors = host.Processors / host.Sockets,
                    SystemName = host.Name,
                    LoadPercentage = host.Load ?? 0,
                });
        }

        internal static IEnumerable<object> Services(CimPlace place) =>
            from row in StandInServices.Read(place.Host, "*") ?? HostServices.Read(place.Host, "*").Values
            let service = new Service(row)
            select new
            {
                service.Name,
                service.DisplayName,
                State = $"{service.Status}",
                Started = service.CanStop,
                StartMode = service.StartupType == "Automatic" ? "Auto" : service.StartupType,
                SystemName = place.Host,
            };

        private static IReadOnlyList<Record> ReadAdapters(CimPlace place) =>
            Library.Run("Get-NetAdapter -ComputerName " + Lines.Quote(place.Host)).Values;

        internal static IEnumerable<object> Adapters(CimPlace place) =>
            from adapter in ReadAdapters(place)
            select new
            {
                Index = adapter["InterfaceIndex"],
                Name = adapter["InterfaceDescription"],
                NetConnectionID = adapter["Name"],
                MACAddress = adapter.Text("MacAddress").Replace('-', ':'),
                Speed = adapter["Speed"],
                NetConnectionStatus = adapter.Text("Status") == "Up" ? 2 : 7, // Connected, Media Disconnected
                PhysicalAdapter = !adapter.Get<bool>("Virtual"),
                SystemName = place.Host,
            };

        internal static IEnumerable<object> Addresses(CimPlace place) =>
            from one in HostFacts.Of(place.Host).Addresses
            join adapter in ReadAdapters(place) on one.Network equals adapter.Text("Name")
            select new
            {
                one.Network,
                one.Address,
                one.PrefixLength,
                Mask = Mask(int.Parse(one.PrefixLength, CultureInfo.InvariantCulture)),
                Index = adapter["InterfaceIndex"],
                Description = adapter["InterfaceDescription"],
                MACAddress = adapter.Text("MacAddress").Replace('-', ':'),
                DNSHostName = place.Host,
            };

        private static string Mask(int prefixLength) =>
            string.Join(".", Enumerable.Range(0, 4).Select(i => (byte)(~0UL << (32 - prefixLength) >> (24 - 8 * i))));
    }
}
