// Cmdlets that start and stop the Cluster service. They talk to the hosts, so they need no cluster that answers.
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class Services
    {
        internal static void Start(ClusterCmdlet cmdlet)
        {
            Lines.Send(cmdlet, "Start-Cluster" + Lines.ArgumentsWithValues(cmdlet));
            cmdlet.WriteObject(new Cluster(cmdlet.Value<string>("Name")));
        }

        internal static void End(ClusterCmdlet cmdlet)
        {
            if (cmdlet.ShouldProcess(cmdlet.ClusterName ?? "the cluster"))
                Lines.Send(cmdlet, cmdlet.CmdletName + Lines.ArgumentsWithValues(cmdlet) + Lines.Side(cmdlet));
        }

        internal static void OnNodes(ClusterCmdlet cmdlet) => ObjectCall.Each(cmdlet, (name, line) =>
            {
                bool hasSide = cmdlet.Has("Cluster") && cmdlet.CmdletName != "Clear-ClusterNode";
                // After -ForceQuorum, read from the node itself: the other nodes may report it as Down.
                foreach (Record node in Lines.Send(cmdlet, line + (hasSide ? Lines.Side(cmdlet) : "")).Values)
                    cmdlet.WriteObject(node.ToObject(cmdlet.IsOn("ForceQuorum") ? name : cmdlet.Side));
            });
    }
}
