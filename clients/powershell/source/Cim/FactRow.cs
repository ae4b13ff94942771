#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;

namespace Wsfcsim
{
    /// <summary>A read-only instance whose sources are the members of a Record or another object.</summary>
    internal sealed class FactRow : CimRow
    {
        /// <summary>By the words in the column "instances" of classes.csv.</summary>
        private static readonly Dictionary<string, Func<CimPlace, IEnumerable<object>>> Kinds = new()
        {
            ["host"] = HostClasses.Host,
            ["processor"] = HostClasses.Processors,
            ["service"] = HostClasses.Services,
            ["address"] = HostClasses.Addresses,
            ["adapter"] = HostClasses.Adapters,
            ["hyper-v"] = HyperVClasses.Service,
            ["switch"] = HyperVClasses.Switches,
            ["vm settings"] = HyperVClasses.Settings,
            ["vm memory"] = HyperVClasses.Memory,
            ["vm processor"] = HyperVClasses.Processors,
            ["vm disk"] = HyperVClasses.Disks,
            ["vm logical disk"] = HyperVClasses.LogicalDisks,
            ["vm adapter"] = HyperVClasses.Adapters,
            ["vm heartbeat"] = place => HyperVClasses.Components(place, "Heartbeat"),
            ["vm exchange"] = place => HyperVClasses.Components(place, "Key-Value Pair Exchange"),
            ["cluster disk"] = place => SharedDisk.Clustered(place.Cluster),
            ["available disk"] = place => SharedDisk.Available(place.Cluster),
            ["cluster partition"] = place => SharedDisk.ClusteredVolumes(place.Cluster),
            ["shared volume"] = place => SharedDisk.SharedVolumes(place.Cluster),
            ["Get-Disk"] = place => CimCall.Read("Get-Disk", place),
            ["Get-Partition"] = place => CimCall.Read("Get-Partition", place),
            ["Get-Volume"] = place => CimCall.Read("Get-Volume", place),
            ["Get-NetIPAddress"] = place => CimCall.Read("Get-NetIPAddress", place),
            ["drive"] = place => CimCall.Read("Get-Volume", place).Where(volume => volume["Drive"] != null),
            ["physical disk"] = place =>
                OfPool("Get-StoragePool -IsPrimordial 0", place)
                    .Concat(CimCall.Read("Get-PhysicalDisk -AsInPowerShell", place).Where(CimCall.IsOfHost)),
            ["Get-VirtualDisk"] = place => OfPool("Get-VirtualDisk", place),
            ["Get-StorageJob"] = place => OfPool("Get-StorageJob", place),
        };

        private readonly object _facts;

        internal FactRow(CimPlace place, CimClass type, object facts)
            : base(place, type)
        {
            _facts = facts;
        }

        /// <summary>Only the cmdlets have the objects of a pool. If `line` finds none, that is the answer.</summary>
        private static object[] OfPool(string line, CimPlace place)
        {
            if (Library.Run(line + CimCall.SessionAt(place.Name)).Values.Count == 0)
                return Array.Empty<object>();
            const string what = "the CIM instances of Storage Spaces Direct";
            Gaps.Record(GapKind.Feature, what);
            throw CimError.Wrong($"Reading {what} is not modelled. Use the cmdlets of the module Storage.");
        }

        internal static bool Has(CimClass type) => Kinds.ContainsKey(type.Instances);

        internal static IEnumerable<CimRow> Rows(CimPlace place, CimClass type) =>
            Kinds[type.Instances](place).Select(facts => new FactRow(place, type, facts));

        internal override object? Related(string source) =>
            _facts is not Record row ? _facts.GetType().GetProperty(source)?.GetValue(_facts)
            : source == "SystemName" ? Place.Host
            : row[source];

        protected override object? Get(CimDeclaration property) =>
            Related(property.Source) switch
            {
                Func<object> read => read(),
                string word when CimValueNames.Number(Class, property.Name, word) is Enum number => number,
                null when _facts is not Record && _facts.GetType().GetProperty(property.Source) == null => Unknown(
                    property.Name
                ),
                null when WindowsCatalog.Properties(Class.CimClassName).Contains(property.Name) => Unknown(
                    property.Name
                ),
                var value => value,
            };

        internal override CimRow Current() =>
            Rows(Place, Class).FirstOrDefault(row => row.Key == Key) ?? throw CimError.Missing(Key);
    }
}
