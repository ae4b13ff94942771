// Cmdlets that start and stop the Cluster service of all nodes.
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class Services
    {
        private static string Wait(ClusterCmdlet cmdlet) => cmdlet.Has("Wait") ? " -Wait " + cmdlet.Seconds : "";

        internal static void Start(ClusterCmdlet cmdlet)
        {
            Lines.Send(cmdlet, "Start-Cluster" + Lines.Arguments(cmdlet));
            cmdlet.WriteObject(new Cluster(cmdlet.Value<string>("Name")));
        }

        internal static void Stop(ClusterCmdlet cmdlet)
        {
            if (!cmdlet.Asks || cmdlet.ShouldProcess(cmdlet.ClusterName ?? "the cluster"))
                Lines.Send(cmdlet, "Stop-Cluster" + Wait(cmdlet) + Lines.Side(cmdlet));
        }

        internal static void Remove(ClusterCmdlet cmdlet)
        {
            if (cmdlet.ShouldProcess(cmdlet.ClusterName ?? "the cluster"))
                Lines.Send(cmdlet, "Remove-Cluster" + Lines.Arguments(cmdlet) + Lines.Side(cmdlet));
        }
    }
}
