// The properties of cluster objects that are not in ClusAPI's property lists, such as State and OwnerNode.
using System;
using System.Collections.Generic;
using System.Linq;
using Wsfcsim;

namespace Microsoft.FailoverClusters.PowerShell
{
    public sealed partial class Cluster : ClusterObject
    {
        /// <summary>Takes the name of a cluster or a node, or null for the session's cluster.</summary>
        internal Cluster(string clusterName)
            : base(NameOf(clusterName), clusterName) { }

        private static string NameOf(string clusterName)
        {
            IntPtr cluster = ClusterHandle.Connect(clusterName);
            return Text(
                (char[] name, ref uint length) => ClusApi.GetClusterInformation(cluster, name, ref length, IntPtr.Zero)
            );
        }

        internal override Kind Kind => Kind.Cluster;
        internal override Func<IntPtr, string, int> Rename => ClusApi.SetClusterName;

        internal override string Source(string property) =>
            property == "AdministrativeAccessPoint" ? "AdminAccessPoint" : property;

        internal override bool Computed(ClusterHandle handle, string property, out object value)
        {
            value =
                property == "Domain" ? HostFacts.Here.Domain
                : property == "Id" ? Library.Run("show cluster").Values.FirstOrDefault()?["Id"]
                : ObjectName;
            return property is "Name" or "Id" or "Domain";
        }
    }

    public sealed partial class ClusterNode : ClusterObject
    {
        internal ClusterNode(string name, string clusterName)
            : base(name, clusterName) { }

        internal override Kind Kind => Kind.Node;

        internal override string Source(string property) =>
            property == "DrainStatus" || property == "DrainTarget" ? "Node" + property : property;

        // Start-ClusterNode returns a node before there is a cluster.
        internal override object WithoutCluster(string property) =>
            property == "Type" ? NodeType.Node
            : property == "State"
                ? Library
                    .Run($"show node {Lines.Quote(ObjectName)} as {Lines.Quote(ObjectName)}")
                    .Values[0]
                    .Get<ClusterNodeState?>("State")
            : base.WithoutCluster(property);

        internal override bool Computed(ClusterHandle handle, string property, out object value)
        {
            switch (property)
            {
                case "State":
                    value = (ClusterNodeState)ClusApi.GetClusterNodeState(handle.Value);
                    return true;
                case "Type":
                    value = NodeType.Node;
                    return true;
                case "Id":
                    value = Text(
                        (char[] id, ref uint length) => ClusApi.GetClusterNodeId(handle.Value, id, ref length)
                    );
                    return true;
                default:
                    return base.Computed(handle, property, out value);
            }
        }
    }

    public sealed partial class ClusterGroup : ClusterObject
    {
        internal ClusterGroup(string name, string clusterName)
            : base(name, clusterName) { }

        internal override Kind Kind => Kind.Group;
        internal override Func<IntPtr, string, int> Rename => ClusApi.SetClusterGroupName;

        internal static ClusterGroupState ReadState(ClusterHandle handle, out string owner)
        {
            var name = new char[256];
            uint length = (uint)name.Length;
            var state = (ClusterGroupState)ClusApi.GetClusterGroupState(handle.Value, name, ref length);
            if (state == ClusterGroupState.Unknown)
                throw new ClusterCmdletException(null, ClusApi.GetLastError());
            owner = new string(name, 0, (int)length);
            return state;
        }

        internal override bool Computed(ClusterHandle handle, string property, out object value)
        {
            switch (property)
            {
                case "State":
                    value = ReadState(handle, out _);
                    return true;
                case "OwnerNode":
                    ReadState(handle, out string owner);
                    value = new ClusterNode(owner, ClusterName);
                    return true;
                case "IsCoreGroup":
                    value = (BitConverter.ToUInt32(handle.Ask(ClusterHandle.GetFlags), 0) & 1) != 0;
                    return true;
                default:
                    return base.Computed(handle, property, out value);
            }
        }

        /// <summary>The names of its resources.</summary>
        internal List<string> ResourceNames()
        {
            using (ClusterHandle handle = Open())
                return ClusterHandle.Names(
                    ClusApi.ClusterGroupOpenEnum(handle.Value, 1),
                    ClusApi.ClusterGroupEnum,
                    ClusApi.ClusterGroupCloseEnum
                );
        }

        /// <summary>Its preferred owners, in their order.</summary>
        internal List<string> PreferredOwners()
        {
            using (ClusterHandle handle = Open())
                return ClusterHandle.Names(
                    ClusApi.ClusterGroupOpenEnum(handle.Value, 2),
                    ClusApi.ClusterGroupEnum,
                    ClusApi.ClusterGroupCloseEnum
                );
        }
    }

    public sealed partial class ClusterResource : ClusterObject
    {
        internal ClusterResource(string name, string clusterName)
            : base(name, clusterName) { }

        internal override Kind Kind => Kind.Resource;
        internal override Func<IntPtr, string, int> Rename => ClusApi.SetClusterResourceName;

        // CLUSTER_RESOURCE_CLASS
        private enum ResourceClass
        {
            Storage = 1,
            Network = 2,
        }

        internal static ClusterResourceState ReadState(ClusterHandle handle, out string owner, out string group)
        {
            char[] ownerName = new char[256],
                groupName = new char[1024];
            uint ownerLength = (uint)ownerName.Length,
                groupLength = (uint)groupName.Length;
            var state = (ClusterResourceState)
                ClusApi.GetClusterResourceState(handle.Value, ownerName, ref ownerLength, groupName, ref groupLength);
            if (state == ClusterResourceState.Unknown)
                throw new ClusterCmdletException(null, ClusApi.GetLastError());
            owner = new string(ownerName, 0, (int)ownerLength);
            group = new string(groupName, 0, (int)groupLength);
            return state;
        }

        private static bool IsOf(ClusterHandle handle, ResourceClass wanted) =>
            BitConverter.ToInt32(handle.Ask(0xD), 0) == (int)wanted;

        internal override bool Computed(ClusterHandle handle, string property, out object value)
        {
            string owner,
                group;
            switch (property)
            {
                case "State":
                    value = ReadState(handle, out _, out _);
                    return true;
                case "OwnerNode":
                    ReadState(handle, out owner, out _);
                    value = new ClusterNode(owner, ClusterName);
                    return true;
                case "OwnerGroup":
                    ReadState(handle, out _, out group);
                    value = new ClusterGroup(group, ClusterName);
                    return true;
                case "ResourceType":
                    value = new ClusterResourceType(handle.AskText(ClusterHandle.GetResourceType), ClusterName);
                    return true;
                case "Characteristics":
                    value = BitConverter.ToUInt32(handle.Ask(ClusterHandle.GetCharacteristics), 0);
                    return true;
                case "IsCoreResource":
                    value = (BitConverter.ToUInt32(handle.Ask(ClusterHandle.GetFlags), 0) & 1) != 0;
                    return true;
                case "IsStorageClassResource":
                    value = IsOf(handle, ResourceClass.Storage);
                    return true;
                case "IsNetworkClassResource":
                    value = IsOf(handle, ResourceClass.Network);
                    return true;
                case "MaintenanceMode":
                    value =
                        IsOf(handle, ResourceClass.Storage)
                        && handle.Properties(true).Any(item => item.Name == property && !item.Value.Equals(0u));
                    return true;
                default:
                    return base.Computed(handle, property, out value);
            }
        }

        /// <summary>The names of its possible owners.</summary>
        internal List<string> PossibleOwners()
        {
            using (ClusterHandle handle = Open())
                return ClusterHandle.Names(
                    ClusApi.ClusterResourceOpenEnum(handle.Value, 4),
                    ClusApi.ClusterResourceEnum,
                    ClusApi.ClusterResourceCloseEnum
                );
        }
    }

    public sealed partial class ClusterResourceType : ClusterObject
    {
        internal ClusterResourceType(string name, string clusterName)
            : base(name, clusterName) { }

        internal override Kind Kind => Kind.ResourceType;

        internal override string Source(string property) => property == "DisplayName" ? "Name" : property;

        internal List<string> PossibleOwners() =>
            ClusterHandle.Names(
                ClusApi.ClusterResourceTypeOpenEnum(ClusterHandle.Connect(ClusterName), ObjectName, 1),
                ClusApi.ClusterResourceTypeEnum,
                ClusApi.ClusterResourceTypeCloseEnum
            );

        internal override bool Computed(ClusterHandle handle, string property, out object value)
        {
            if (property == "Characteristics")
                value = BitConverter.ToUInt32(handle.Ask(ClusterHandle.GetCharacteristics), 0);
            else if (property == "Id")
                value = ObjectName;
            else
                return base.Computed(handle, property, out value);
            return true;
        }
    }

    public sealed partial class ClusterNetwork : ClusterObject
    {
        internal ClusterNetwork(string name, string clusterName)
            : base(name, clusterName) { }

        internal override Kind Kind => Kind.Network;
        internal override Func<IntPtr, string, int> Rename => ClusApi.SetClusterNetworkName;

        internal override string Source(string property) =>
            property.StartsWith("Ipv", StringComparison.Ordinal) ? "IPv" + property[3..] : property;

        internal override bool Computed(ClusterHandle handle, string property, out object value)
        {
            if (property != "State")
                return base.Computed(handle, property, out value);
            value = (ClusterNetworkState)ClusApi.GetClusterNetworkState(handle.Value);
            return true;
        }
    }

    public sealed partial class ClusterNetworkInterface : ClusterObject
    {
        internal ClusterNetworkInterface(string name, string clusterName)
            : base(name, clusterName) { }

        internal override Kind Kind => Kind.NetworkInterface;

        internal override bool Computed(ClusterHandle handle, string property, out object value)
        {
            switch (property)
            {
                case "State":
                    value = (ClusterNetworkInterfaceState)ClusApi.GetClusterNetInterfaceState(handle.Value);
                    return true;
                case "Node":
                    value = handle.AskText(ClusterHandle.GetNode);
                    return true;
                case "Network":
                    value = new ClusterNetwork(handle.AskText(ClusterHandle.GetNetwork), ClusterName);
                    return true;
                default:
                    return base.Computed(handle, property, out value);
            }
        }
    }

    /// <summary>The disk resource of a Cluster Shared Volume.</summary>
    public sealed partial class ClusterSharedVolume : ClusterObject
    {
        internal ClusterSharedVolume(string name, string clusterName)
            : base(name, clusterName) { }

        internal override Func<IntPtr, string, int> Rename => ClusApi.SetClusterResourceName;

        internal override Kind Kind => Kind.Resource;

        internal override bool Computed(ClusterHandle handle, string property, out object value)
        {
            if (property == "SharedVolumeInfo")
                value = ClusterSharedVolumeInfo.Read(handle)
                    ?? PropertyGaps.Unknown<object>(nameof(ClusterSharedVolume), property, GapKind.Value);
            else
                return new ClusterResource(ObjectName, ClusterName).Computed(handle, property, out value);
            return true;
        }
    }
}
