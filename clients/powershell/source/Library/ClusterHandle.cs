// Short-lived ClusAPI handles to cluster objects, and the cached cluster connections that open them.
using System;
using System.Collections.Generic;
using System.Linq;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    /// <summary>The kinds of cluster object, numbered as in control codes.</summary>
    internal enum Kind : uint
    {
        Resource = 1,
        ResourceType = 2,
        Group = 3,
        Node = 4,
        Network = 5,
        NetworkInterface = 6,
        Cluster = 7,
    }

    internal sealed class ClusterHandle : IDisposable
    {
        // CLCTL_* function codes. Send adds the kind of object in the highest byte.
        internal const uint GetCharacteristics = 0x5,
            GetFlags = 0x9,
            GetName = 0x29,
            GetResourceType = 0x2D,
            GetNode = 0x31,
            GetNetwork = 0x35,
            GetId = 0x39,
            GetReadOnlyCommon = 0x55,
            GetCommon = 0x59,
            SetCommon = 0x40005E,
            GetReadOnlyPrivate = 0x7D,
            GetPrivate = 0x81,
            SetPrivate = 0x400086,
            SharedVolumeInfo = 0x225,
            DiskInfo = 0x1F1;

        private static readonly Dictionary<string, IntPtr> Clusters = new Dictionary<string, IntPtr>(
            StringComparer.OrdinalIgnoreCase
        );

        private delegate int Control(
            IntPtr handle,
            IntPtr host,
            uint code,
            byte[] input,
            uint inputSize,
            byte[] output,
            uint outputSize,
            out uint returned
        );

        // The cluster and resource types have no handles of their own.
        private static readonly Dictionary<
            Kind,
            (Func<IntPtr, string, IntPtr> Open, Func<IntPtr, int> Close, Control Send)
        > Functions = new()
        {
            [Kind.Node] = (ClusApi.OpenClusterNode, ClusApi.CloseClusterNode, ClusApi.ClusterNodeControl),
            [Kind.Group] = (ClusApi.OpenClusterGroup, ClusApi.CloseClusterGroup, ClusApi.ClusterGroupControl),
            [Kind.Resource] = (
                ClusApi.OpenClusterResource,
                ClusApi.CloseClusterResource,
                ClusApi.ClusterResourceControl
            ),
            [Kind.Network] = (ClusApi.OpenClusterNetwork, ClusApi.CloseClusterNetwork, ClusApi.ClusterNetworkControl),
            [Kind.NetworkInterface] = (
                ClusApi.OpenClusterNetInterface,
                ClusApi.CloseClusterNetInterface,
                ClusApi.ClusterNetInterfaceControl
            ),
        };

        internal readonly IntPtr Value,
            Cluster;
        private readonly Kind _kind;
        private readonly string _name;

        private ClusterHandle(Kind kind, string name, IntPtr cluster, IntPtr value)
        {
            _kind = kind;
            _name = name;
            Cluster = cluster;
            Value = value;
        }

        /// <summary>Drops the cached connections after the library has replaced the cluster.</summary>
        internal static void Forget()
        {
            lock (Clusters)
                Clusters.Clear();
        }

        internal static void CloseConnections()
        {
            lock (Clusters)
                foreach (IntPtr cluster in Clusters.Values)
                    _ = ClusApi.CloseCluster(cluster);
            Forget();
        }

        /// <summary>Returns the cached connection to a cluster or node; null means the session's cluster.</summary>
        internal static IntPtr Connect(string name)
        {
            Library.Begin();
            lock (Clusters)
            {
                string key = name ?? "";
                if (Clusters.TryGetValue(key, out IntPtr cluster))
                {
                    if (!IsStale(cluster))
                        return cluster;
                    Clusters.Remove(key);
                    _ = ClusApi.CloseCluster(cluster);
                }
                cluster = ClusApi.OpenCluster(name);
                if (cluster == IntPtr.Zero)
                    throw ClusterCmdletException.NoConnection(name, ClusApi.GetLastError());
                return Clusters[key] = cluster;
            }
        }

        // Another client may have replaced a server's cluster. A stale handle gives 1722 for any function. A live one
        // gives ERROR_INVALID_HANDLE here, because it is no enumeration, even if its node is down.
        private static bool IsStale(IntPtr cluster)
        {
            if (!ClusApi.WsfcsimIsAttached())
                return false;
            using var own = new OwnRequests(); // otherwise the server's story would tell it as a failure
            uint length = 0;
            return ClusApi.ClusterEnum(cluster, 0, out _, null, ref length) == ServerUnavailable;
        }

        internal const int ServerUnavailable = 1722,
            EndpointNotRegistered = 1753;

        /// <summary>
        /// Throws if a new connection fails. A cached connection would hide a stopped node by reconnecting.
        /// </summary>
        internal static void Greet(string name)
        {
            Library.Begin();
            IntPtr cluster = ClusApi.OpenCluster(name);
            if (cluster == IntPtr.Zero)
                throw ClusterCmdletException.NoConnection(name, ClusApi.GetLastError());
            _ = ClusApi.CloseCluster(cluster);
        }

        /// <summary>
        /// Connects at the start of a cmdlet, as Windows does, so that the name is a gap if it is offline at that
        /// moment. The cmdlet itself reports a failure.
        /// </summary>
        internal static void TryConnect(string name)
        {
            Library.Begin();
            IntPtr cluster = ClusApi.OpenCluster(name);
            if (cluster == IntPtr.Zero)
                return;
            lock (Clusters)
                if (Clusters.ContainsKey(name))
                    _ = ClusApi.CloseCluster(cluster);
                else
                    Clusters[name] = cluster;
        }

        /// <summary>Opens an object or throws the Win32 status. Callers add a message with About.</summary>
        internal static ClusterHandle Open(Kind kind, string name, string clusterName)
        {
            IntPtr cluster = Connect(clusterName),
                value = Functions.TryGetValue(kind, out var its) ? its.Open(cluster, name) : cluster;
            if (value != IntPtr.Zero)
                return new ClusterHandle(kind, name, cluster, value);
            int status = ClusApi.GetLastError();
            throw status == ServerUnavailable || status == EndpointNotRegistered
                ? ClusterCmdletException.NoConnection(clusterName, status)
                : new ClusterCmdletException(null, status, ReasonWithHint(status, name));
        }

        // ClusAPI returns only a status. For the name of a VM or its role, the library's cmdlet suggests the resource.
        internal static string ReasonWithHint(int status, string name)
        {
            if (status != ClusterCmdletException.ResourceNotFound)
                return null;
            using var own = new OwnRequests();
            try
            {
                Answer answer = Library.Ask("Get-ClusterResource " + Lines.Exact(name));
                return answer.Errors.FirstOrDefault(error => error.ErrorCode == status)?.Reason;
            }
            catch (ClusterCmdletException)
            {
                return null; // no line can hold this name
            }
        }

        public void Dispose()
        {
            if (Functions.TryGetValue(_kind, out var its))
                _ = its.Close(Value);
        }

        private int Send(uint code, byte[] input, byte[] output, out uint returned)
        {
            uint size = (uint)(input?.Length ?? 0),
                room = (uint)(output?.Length ?? 0);
            code |= (uint)_kind << 24;
            Control send = Functions.TryGetValue(_kind, out var its) ? its.Send : ClusApi.ClusterControl;
            return _kind == Kind.ResourceType
                ? ClusApi.ClusterResourceTypeControl(
                    Cluster,
                    _name,
                    IntPtr.Zero,
                    code,
                    input,
                    size,
                    output,
                    room,
                    out returned
                )
                : send(Value, IntPtr.Zero, code, input, size, output, room, out returned);
        }

        /// <summary>Sends a control code that changes something; returns its status.</summary>
        internal int Change(uint code, byte[] input) => Send(code, input, new byte[1024], out _);

        /// <summary>Returns the output of a control code, growing the buffer on ERROR_MORE_DATA.</summary>
        internal byte[] Ask(uint code, byte[] input = null)
        {
            var output = new byte[4096];
            int status;
            uint returned;
            while ((status = Send(code, input, output, out returned)) == ClusApi.MoreData)
                output = new byte[Math.Max(returned, 2 * (uint)output.Length)];
            if (status != ClusApi.Success)
                throw new ClusterCmdletException(null, status);
            Array.Resize(ref output, (int)returned);
            return output;
        }

        internal string AskText(uint code) => System.Text.Encoding.Unicode.GetString(Ask(code)).TrimEnd('\0');

        internal IEnumerable<Property> Properties(bool ofType)
        {
            byte[] list = Ask(ofType ? GetPrivate : GetCommon),
                fixedList = Ask(ofType ? GetReadOnlyPrivate : GetReadOnlyCommon);
            return PropertyList
                .Read(list, list.Length, false)
                .Concat(PropertyList.Read(fixedList, fixedList.Length, true));
        }

        internal int Set(bool ofType, params Property[] properties)
        {
            object[] before = _kind == Kind.Group && properties.Any(IsFailbackHour) ? FailbackHours() : null;
            int status = Change(ofType ? SetPrivate : SetCommon, PropertyList.Write(properties));
            // The window cannot follow Get-Date: the real time would then decide what a seed gives.
            if (before != null && FailbackHours() is { Length: 2 } after && !after.SequenceEqual(before))
                Gaps.Record(GapKind.Behaviour, "a failback window in PowerShell");
            return status;
        }

        private static bool IsFailbackHour(Property property) =>
            property.Name.StartsWith("FailbackWindow", StringComparison.OrdinalIgnoreCase);

        /// <summary>The ends of a group's failback window that are set.</summary>
        private object[] FailbackHours() =>
            Properties(false).Where(IsFailbackHour).Select(end => end.Value).Where(hour => hour is < 24u).ToArray();

        internal delegate int Enumerate(IntPtr list, uint index, out uint type, char[] name, ref uint length);

        /// <summary>Reads all names from an enumeration handle and closes it.</summary>
        internal static List<string> Names(IntPtr list, Enumerate next, Func<IntPtr, int> close)
        {
            var names = new List<string>();
            var name = new char[512];
            if (list == IntPtr.Zero)
                throw new ClusterCmdletException(null, ClusApi.GetLastError());
            int status;
            uint length = (uint)name.Length;
            for (
                uint i = 0;
                (status = next(list, i, out _, name, ref length)) == ClusApi.Success;
                i++, length = (uint)name.Length
            )
                names.Add(new string(name, 0, (int)length));
            close(list);
            if (status != ClusApi.NoMoreItems)
                throw new ClusterCmdletException(null, status);
            return names;
        }

        internal static List<string> NamesOf(string clusterName, uint kind) =>
            Names(ClusApi.ClusterOpenEnum(Connect(clusterName), kind), ClusApi.ClusterEnum, ClusApi.ClusterCloseEnum);
    }
}
