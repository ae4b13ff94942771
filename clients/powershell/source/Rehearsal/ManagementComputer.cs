// With `wsfcsim rehearse --management-computer`, the script runs on a computer that has no cluster of its own.
#nullable enable
using System.Linq;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class ManagementComputer
    {
        private static readonly string Name = Rehearsal.Setting("MANAGEMENT_COMPUTER");

        /// <summary>Its name, if the present command runs on it. Otherwise null.</summary>
        internal static string? Here => Name != "" && CimSchema.Same(Library.Computer, Name) ? Name : null;

        /// <summary>Throws if the cmdlet would ask the Cluster service of this computer.</summary>
        internal static void Check(ClusterCmdlet cmdlet)
        {
            if (Here == null || ParameterForCluster(cmdlet) is not string parameter)
                return;
            bool namesCluster =
                cmdlet.Texts(parameter)?.Exists(name => !CimSchema.Same(HostCommands.Resolve(name), Name)) == true
                || cmdlet.Has("InputObject");
            if (namesCluster)
                return;
            Rehearsal.Tell("local-cluster", $"{cmdlet.CmdletName}{Rehearsal.Place} needs -{parameter}");
            throw ClusterCmdletException.NoConnection(null, ClusterHandle.EndpointNotRegistered);
        }

        // Null for a cmdlet that needs no connection to a cluster. Start-ClusterNode asks the node that it names.
        internal static string? ParameterForCluster(ClusterCmdlet cmdlet) =>
            cmdlet.CmdletName switch
            {
                "Get-Cluster" when cmdlet.Has("Domain") => null,
                "Test-Cluster" when cmdlet.Has("Node") => null,
                "Get-Cluster" or "Start-Cluster" => "Name",
                "Start-ClusterNode" or "Clear-ClusterNode" when cmdlet.Has("Name") => null,
                string name when name.Contains("-Cluster") || name.Contains("-Cau") => Parameters.FirstOrDefault(one =>
                    cmdlet.GetType().GetField(one) != null
                ),
                _ => null,
            };

        private static readonly string[] Parameters = { "Cluster", "ClusterName", "CimSession" };
    }
}
