// Cmdlets about the cluster as a whole.
using System.Collections.Generic;
using System.IO;
using System.Linq;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class Clusters
    {
        private const uint DiskAlone = 0x400000; // CLUS_LEGACY_QUORUM

        internal static void New(ClusterCmdlet cmdlet)
        {
            string node = cmdlet.Texts("Node") != null ? "" : " -Node " + Lines.Quote(Library.Computer);
            Lines.Send(cmdlet, "New-Cluster" + node + Lines.ArgumentsWithValues(cmdlet));
            ClusterHandle.Forget();
            cmdlet.WriteObject(new Cluster(null));
        }

        internal static void GetQuorum(ClusterCmdlet cmdlet)
        {
            string name = cmdlet.Side;
            char[] resource = new char[1024],
                device = new char[1024];
            uint length = (uint)resource.Length,
                deviceLength = (uint)device.Length;
            int status = ClusApi.GetClusterQuorumResource(
                ClusterHandle.Connect(name),
                resource,
                ref length,
                device,
                ref deviceLength,
                out uint type
            );
            if (status != ClusApi.Success)
                throw new ClusterCmdletException("The quorum of the cluster could not be read.", status);
            cmdlet.WriteObject(
                new ClusterQuorumSettings
                {
                    Cluster = new Cluster(name),
                    QuorumType = type == DiskAlone ? ClusterQuorumType.DiskOnly : ClusterQuorumType.Majority,
                    QuorumResource =
                        length == 0 ? null : new ClusterResource(new string(resource, 0, (int)length), name),
                }
            );
        }

        internal static void SetQuorum(ClusterCmdlet cmdlet)
        {
            Lines.Send(cmdlet, "Set-ClusterQuorum" + Lines.Arguments(cmdlet) + Lines.Side(cmdlet));
            GetQuorum(cmdlet);
        }

        /// <summary>
        /// Writes one log file for each node. Without -Destination, the copies go to the current folder
        /// (docs/fidelity/cmdlets.md "cluster-log").
        /// </summary>
        internal static void GetLog(ClusterCmdlet cmdlet)
        {
            string folder = WindowsPaths.Resolve(cmdlet, cmdlet.Value("Destination", "."));
            List<string> nodes = cmdlet.Input is ClusterNode node
                ? new List<string> { node.ObjectName }
                : cmdlet.Texts("Node") ?? ClusterHandle.NamesOf(cmdlet.ClusterName, ClusApi.EnumNode);
            cmdlet.Each(nodes, name =>
            {
                Lines.Send(
                    cmdlet,
                    "Get-ClusterLog"
                        + (cmdlet.Has("Cluster") ? Lines.Side(cmdlet) : "")
                        + (cmdlet.Has("TimeSpan") ? " -TimeSpan " + cmdlet.Value<uint>("TimeSpan") : ""),
                    "-Node",
                    name,
                    "-Destination",
                    folder
                );
                string path = Path.Combine(folder, Hosts.Find(name).Name + "_cluster.log");
                ClusterLogClock.Apply(path, cmdlet.IsOn("UseLocalTime"));
                cmdlet.WriteObject(new FileInfo(path));
            });
        }
    }
}
