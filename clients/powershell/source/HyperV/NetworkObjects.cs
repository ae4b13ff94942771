// Virtual switches, network adapters and VLAN settings.  Like Hyper-V's objects, they follow later changes.
#nullable enable
using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using Wsfcsim;

namespace Microsoft.HyperV.PowerShell
{
    public abstract class NetworkObject
    {
        private long _calls = Library.Calls;
        private bool _deleted;

        internal Record Row { get; set; } = null!;

        /// <summary>The line that reads the object again.</summary>
        private protected abstract string Query { get; }

        /// <summary>A property that is not a member of the library's answer; otherwise null.</summary>
        private protected virtual object? Compute(string property) => null;

        private protected T Get<T>(string property)
        {
            if (_calls != Library.Calls)
            {
                IReadOnlyList<Record> rows = Library.Run(Query).Values;
                _deleted = rows.Count == 0;
                Row = _deleted ? Row : rows[0];
                _calls = Library.Calls;
            }
            return (property == "IsDeleted" ? _deleted : Compute(property)) is T value ? value : Row.Get<T>(property);
        }

        public override bool Equals(object? obj) => obj is NetworkObject other && other.Query == Query;

        public override int GetHashCode() => StringComparer.Ordinal.GetHashCode(Row.Text("Id"));
    }

    public sealed partial class VMSwitch : NetworkObject
    {
        private protected override string Query =>
            $"Get-VMSwitch -Id {Row.Text("Id")} -ComputerName {Lines.Quote(Row.Text("ComputerName"))}";

        public override string ToString() => $"VMSwitch (Name = '{Name}') [Id = '{Id}']";
    }

    public abstract partial class VMNetworkAdapterBase : NetworkObject
    {
        private protected override string Query => "Get-VMNetworkAdapter" + Adapters.Address(Row);

        private protected override object? Compute(string property) =>
            property switch
            {
                "VlanSetting" => Adapters.Read("Get-VMNetworkAdapterVlan" + Adapters.Address(Row)).FirstOrDefault(),
                "BandwidthSetting" => Bandwidth(),
                "StatusDescription" => Row.Get<string[]>("Status").Select(word => word.ToUpperInvariant()).ToArray(),
                _ => null,
            };

        private VMNetworkAdapterBandwidthSetting? Bandwidth()
        {
            var setting = new VMNetworkAdapterBandwidthSetting
            {
                MaximumBandwidth = Row.Get<long>("MaximumBandwidth"),
                MinimumBandwidthAbsolute = Row.Get<long>("MinimumBandwidthAbsolute"),
                MinimumBandwidthWeight = Row.Get<long>("MinimumBandwidthWeight"),
            };
            long? any = setting.MaximumBandwidth | setting.MinimumBandwidthAbsolute | setting.MinimumBandwidthWeight;
            return any == 0 ? null : setting;
        }

        public override string ToString() => Row.Text("Name");
    }

    public sealed partial class VMNetworkAdapter : VMNetworkAdapterBase { }

    public sealed partial class VMInternalNetworkAdapter : VMNetworkAdapterBase { }

    public sealed partial class VMNetworkAdapterVlanSetting : NetworkObject
    {
        private protected override string Query => "Get-VMNetworkAdapterVlan" + Adapters.Address(Row);

        private protected override object? Compute(string property) =>
            property switch
            {
                "ParentAdapter" => Adapters.Read("Get-VMNetworkAdapter" + Adapters.Address(Row)).FirstOrDefault(),
                "AllowedVlanIdList" or "SecondaryVlanIdList" => Expand(Row.Text(property + "String")),
                _ => null,
            };

        private static List<int> Expand(string list) =>
            list.Split(',')
                .Where(range => range.Length > 0)
                .Select(range => range.Split('-').Select(id => int.Parse(id, CultureInfo.InvariantCulture)).ToList())
                .SelectMany(ends => Enumerable.Range(ends[0], ends.Last() - ends[0] + 1))
                .ToList();
    }
}
