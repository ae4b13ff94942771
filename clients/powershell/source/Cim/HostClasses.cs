// The values of the CIM classes that describe a host. Constant values are in data/Cim/properties.csv.
#nullable enable
using System.Collections.Generic;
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
                });
        }

        internal static IEnumerable<object> Services(CimPlace place) =>
            from service in HostServices.All
            let state = HostServices.Status(place.Host, service.Name)
            select new
            {
                service.Name,
                service.DisplayName,
                State = state,
                Started = state == "Running",
                SystemName = place.Host,
            };

        internal static IEnumerable<object> Addresses(CimPlace place) =>
            HostFacts
                .Of(place.Host)
                .Addresses.Select(
                    (one, index) =>
                        new
                        {
                            one.Network,
                            one.Address,
                            one.PrefixLength,
                            Index = index + 1,
                        }
                );
    }
}
