// P/Invoke declarations for ClusAPI and for the simulator's own functions in libclusapi
// (sim/testing/library/wsfcsim.h).
using System;
using System.Runtime.InteropServices;

namespace Wsfcsim
{
    internal static class ClusApi
    {
        internal const string Library = "clusapi.dll";
        internal const int Success = 0,
            NotFound = 2,
            InvalidHandle = 6,
            InvalidParameter = 87,
            MoreData = 234,
            NoMoreItems = 259,
            IoPending = 997,
            PropertiesStored = 5024;

        // CLUSTER_ENUM
        internal const uint EnumNode = 1,
            EnumResourceType = 2,
            EnumResource = 4,
            EnumGroup = 8,
            EnumNetwork = 0x10,
            EnumNetworkInterface = 0x20,
            EnumSharedVolume = 0x40000000;

        [DllImport(Library)]
        internal static extern int GetLastError();

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern IntPtr OpenCluster(string name);

        [DllImport(Library)]
        internal static extern int CloseCluster(IntPtr cluster);

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int GetClusterInformation(
            IntPtr cluster,
            [Out] char[] name,
            ref uint length,
            IntPtr information
        );

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int SetClusterName(IntPtr cluster, string name);

        [DllImport(Library)]
        internal static extern int ClusterControl(
            IntPtr cluster,
            IntPtr host,
            uint code,
            byte[] input,
            uint inputSize,
            byte[] output,
            uint outputSize,
            out uint returned
        );

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int GetClusterQuorumResource(
            IntPtr cluster,
            [Out] char[] resource,
            ref uint resourceLength,
            [Out] char[] device,
            ref uint deviceLength,
            out uint maximumLogSize
        );

        [DllImport(Library)]
        internal static extern IntPtr ClusterOpenEnum(IntPtr cluster, uint type);

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int ClusterEnum(
            IntPtr list,
            uint index,
            out uint type,
            [Out] char[] name,
            ref uint length
        );

        [DllImport(Library)]
        internal static extern int ClusterCloseEnum(IntPtr list);

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern IntPtr OpenClusterNode(IntPtr cluster, string name);

        [DllImport(Library)]
        internal static extern int CloseClusterNode(IntPtr node);

        [DllImport(Library)]
        internal static extern int GetClusterNodeState(IntPtr node);

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int GetClusterNodeId(IntPtr node, [Out] char[] id, ref uint length);

        [DllImport(Library)]
        internal static extern int ClusterNodeControl(
            IntPtr node,
            IntPtr host,
            uint code,
            byte[] input,
            uint inputSize,
            byte[] output,
            uint outputSize,
            out uint returned
        );

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern IntPtr OpenClusterGroup(IntPtr cluster, string name);

        [DllImport(Library)]
        internal static extern int CloseClusterGroup(IntPtr group);

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int GetClusterGroupState(IntPtr group, [Out] char[] node, ref uint length);

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int SetClusterGroupName(IntPtr group, string name);

        [DllImport(Library)]
        internal static extern int MoveClusterGroupEx(IntPtr group, IntPtr node, uint flags, byte[] input, uint size);

        [DllImport(Library)]
        internal static extern int ClusterGroupControl(
            IntPtr group,
            IntPtr host,
            uint code,
            byte[] input,
            uint inputSize,
            byte[] output,
            uint outputSize,
            out uint returned
        );

        [DllImport(Library)]
        internal static extern IntPtr ClusterGroupOpenEnum(IntPtr group, uint type);

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int ClusterGroupEnum(
            IntPtr list,
            uint index,
            out uint type,
            [Out] char[] name,
            ref uint length
        );

        [DllImport(Library)]
        internal static extern int ClusterGroupCloseEnum(IntPtr list);

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern IntPtr OpenClusterResource(IntPtr cluster, string name);

        [DllImport(Library)]
        internal static extern int CloseClusterResource(IntPtr resource);

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int GetClusterResourceState(
            IntPtr resource,
            [Out] char[] node,
            ref uint nodeLength,
            [Out] char[] group,
            ref uint groupLength
        );

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int SetClusterResourceName(IntPtr resource, string name);

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int SetClusterResourceDependencyExpression(IntPtr resource, string expression);

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int GetClusterResourceDependencyExpression(
            IntPtr resource,
            [Out] char[] expression,
            ref uint length
        );

        [DllImport(Library)]
        internal static extern int AddClusterResourceNode(IntPtr resource, IntPtr node);

        [DllImport(Library)]
        internal static extern int RemoveClusterResourceNode(IntPtr resource, IntPtr node);

        [DllImport(Library)]
        internal static extern int AddResourceToClusterSharedVolumes(IntPtr resource);

        [DllImport(Library)]
        internal static extern int RemoveResourceFromClusterSharedVolumes(IntPtr resource);

        [DllImport(Library)]
        internal static extern int ClusterResourceControl(
            IntPtr resource,
            IntPtr host,
            uint code,
            byte[] input,
            uint inputSize,
            byte[] output,
            uint outputSize,
            out uint returned
        );

        [DllImport(Library)]
        internal static extern IntPtr ClusterResourceOpenEnum(IntPtr resource, uint type);

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int ClusterResourceEnum(
            IntPtr list,
            uint index,
            out uint type,
            [Out] char[] name,
            ref uint length
        );

        [DllImport(Library)]
        internal static extern int ClusterResourceCloseEnum(IntPtr list);

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int ClusterResourceTypeControl(
            IntPtr cluster,
            string name,
            IntPtr host,
            uint code,
            byte[] input,
            uint inputSize,
            byte[] output,
            uint outputSize,
            out uint returned
        );

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern IntPtr ClusterResourceTypeOpenEnum(IntPtr cluster, string name, uint type);

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int ClusterResourceTypeEnum(
            IntPtr list,
            uint index,
            out uint type,
            [Out] char[] name,
            ref uint length
        );

        [DllImport(Library)]
        internal static extern int ClusterResourceTypeCloseEnum(IntPtr list);

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern IntPtr OpenClusterNetwork(IntPtr cluster, string name);

        [DllImport(Library)]
        internal static extern int CloseClusterNetwork(IntPtr network);

        [DllImport(Library)]
        internal static extern int GetClusterNetworkState(IntPtr network);

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int SetClusterNetworkName(IntPtr network, string name);

        [DllImport(Library)]
        internal static extern int ClusterNetworkControl(
            IntPtr network,
            IntPtr host,
            uint code,
            byte[] input,
            uint inputSize,
            byte[] output,
            uint outputSize,
            out uint returned
        );

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern IntPtr OpenClusterNetInterface(IntPtr cluster, string name);

        [DllImport(Library)]
        internal static extern int CloseClusterNetInterface(IntPtr adapter);

        [DllImport(Library)]
        internal static extern int GetClusterNetInterfaceState(IntPtr adapter);

        [DllImport(Library)]
        internal static extern int ClusterNetInterfaceControl(
            IntPtr adapter,
            IntPtr host,
            uint code,
            byte[] input,
            uint inputSize,
            byte[] output,
            uint outputSize,
            out uint returned
        );

        // The modules' own port is no gap at the level 2008 R2, which lacks this function.
        [DllImport(Library, EntryPoint = "WsfcsimCreateEventPort")]
        internal static extern IntPtr CreateClusterNotifyPortV2(
            IntPtr port,
            IntPtr cluster,
            NotifyFilter[] filters,
            uint count,
            IntPtr key
        );

        [DllImport(Library, CharSet = CharSet.Unicode)]
        internal static extern int GetClusterNotifyV2(
            IntPtr port,
            out IntPtr key,
            out NotifyFilter filter,
            [Out] byte[] value,
            ref uint size,
            [Out] char[] id,
            ref uint idLength,
            [Out] char[] parent,
            ref uint parentLength,
            [Out] char[] name,
            ref uint nameLength,
            [Out] char[] type,
            ref uint typeLength,
            uint milliseconds
        );

        [DllImport(Library)]
        internal static extern int CloseClusterNotifyPort(IntPtr port);

        [DllImport(Library)]
        internal static extern IntPtr WsfcsimCommand(byte[] line);

        internal delegate bool WaitCallback(IntPtr context, IntPtr progress);

        [DllImport(Library)]
        internal static extern IntPtr WsfcsimWatchCommand(byte[] line, WaitCallback callback, LineWatch watch);

        [DllImport(Library)]
        internal static extern IntPtr WsfcsimOpen(byte[] scenario, byte[] database, byte[] clock);

        [DllImport(Library)]
        internal static extern void WsfcsimFree(IntPtr answer);

        [DllImport(Library)]
        internal static extern bool WsfcsimIsAttached();

        [DllImport(Library)]
        internal static extern long WsfcsimClockLead();

        [DllImport(Library)]
        internal static extern bool WsfcsimWriteValidationReport(
            byte[] path,
            byte[] body,
            [Out] byte[] reason,
            int reasonSize
        );

        // NOTIFY_FILTER_AND_TYPE
        [StructLayout(LayoutKind.Sequential)]
        internal struct NotifyFilter
        {
            internal uint Type;
            internal long Flags;
        }
    }
}
