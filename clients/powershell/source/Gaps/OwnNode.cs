// Without a cluster's name, Windows asks the local Cluster service. Here, any node that runs will answer.
#nullable enable
using System;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class OwnNode
    {
        // `wsfcsim powershell --node` and the healthy run of a rehearsal set this. Other tests may stop any node.
        internal static readonly bool Matters = Environment.GetEnvironmentVariable("WSFCSIM_OWN_NODE") == "1";

        internal static void Check(ClusterCmdlet cmdlet)
        {
            if (
                cmdlet.CmdletName is not ("Start-Cluster" or "Start-ClusterNode" or "Clear-ClusterNode")
                && ManagementComputer.ParameterForCluster(cmdlet) is string parameter
                && cmdlet.Texts(parameter)?.TrueForAll(IsLocal) != false
                && (cmdlet.Input is ClusterObject input ? IsLocal(input.ClusterName) : !cmdlet.Has("InputObject"))
            )
                Check();
        }

        /// <summary>Records a gap if the own node does not answer, but the cluster does.</summary>
        internal static void Check()
        {
            if (!Matters || Library.Visited != null) // a remote block gets the error of Windows
                return;
            using var own = new OwnRequests();
            int status = StatusOfOpening(Library.Computer);
            // A rehearsal has another gap for a script that outlives its host.
            bool isDown = Library.IsRehearsal ? status == ClusterHandle.EndpointNotRegistered : status != 0;
            if (isDown && StatusOfOpening(null) == 0)
                Gaps.Record(GapKind.Behaviour, "using the cluster without a local Cluster service");
        }

        private static bool IsLocal(string? name) => name is null or "" or "." || ClusterObject.Same(name, "localhost");

        private static int StatusOfOpening(string? name)
        {
            IntPtr cluster = ClusApi.OpenCluster(name);
            if (cluster == IntPtr.Zero)
                return ClusApi.GetLastError();
            _ = ClusApi.CloseCluster(cluster);
            return 0;
        }
    }
}
