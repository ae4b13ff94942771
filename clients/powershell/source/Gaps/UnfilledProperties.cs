// Properties that ClusAPI lists here with their default, although Windows fills them in. Asking for one is a gap.
#nullable enable
using System.Collections.Generic;
using System.Linq;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class UnfilledProperties
    {
        private const string OfDomain = "CreatingDC DnsSuffix LastDNSUpdateTime ObjectGUID ResourceData";

        private static readonly ILookup<string, string> Owners = new (string Owner, string Names)[]
        {
            ("ClusterNode", "Manufacturer Model SerialNumber"),
            ("ClusterNetworkInterface", "Adapter AdapterId"),
            ("Network Name", OfDomain),
            ("Distributed Network Name", OfDomain + " InUseNetworks"),
            ("Physical Disk", "PoolId VirtualDiskId VirtualDiskName VirtualDiskHealth VirtualDiskProvisioning"),
            ("Physical Disk", "VirtualDiskResiliencyColumns VirtualDiskResiliencyInterleave VirtualDiskResiliencyType"),
            ("Storage Pool", "ConsumedCapacity TotalCapacity Health State"),
            ("Virtual Machine Configuration", "VmSwitchPorts"),
        }
            .SelectMany(row => row.Names.Split(' '), (row, name) => (row.Owner, Name: name))
            .ToLookup(row => row.Name, row => row.Owner);

        private static readonly string[] OfLease =
        {
            "DhcpAddress",
            "DhcpServer",
            "DhcpSubnetMask",
            "LeaseExpiresTime",
            "LeaseObtainedTime",
        };

        private static readonly string[] OfAddress = { "Address", "Network", "SubnetMask" };

        /// <summary>The type of a resource, or the class of another object.</summary>
        internal static string OwnerOf(ClusterObject its) =>
            its switch
            {
                ClusterResource resource => resource.ResourceType.ObjectName,
                ClusterSharedVolume => "Physical Disk",
                _ => its.GetType().Name,
            };

        /// <summary>Reads a private property that a script has asked for, and records its gap if it has one.</summary>
        internal static object? Read(ClusterObject its, Property property, IEnumerable<Property> list)
        {
            // The type of a resource costs ClusAPI calls, which take simulated time.
            PropertyGap? gap = GapOf(Owners.Contains(property.Name) ? OwnerOf(its) : "", property, list);
            if (gap != null && StandInProperties.TryGet(new(its), gap.Owner, gap.Property, out object? supplied))
                return supplied;
            gap?.Record();
            if (property.Name == "DiskSignature") // see docs/fidelity/storage.md
                Gaps.Record(GapKind.Feature, "DiskSignature as hexadecimal text");
            return property.Value;
        }

        /// <summary>The gap of one property in the list of an object, or null if its value is modelled.</summary>
        internal static PropertyGap? GapOf(string owner, Property property, IEnumerable<Property> list)
        {
            string name = property.Name;
            bool needsLease = OfLease.Contains(name) || (OfAddress.Contains(name) && property.Value is "");
            if (needsLease && list.Any(one => one is { Name: "EnableDhcp", Value: 1u }))
                return new PropertyGap("DHCP lease", name, GapKind.Value);
            return Owners[name].Contains(owner) ? new PropertyGap(owner, name) : null;
        }
    }
}
