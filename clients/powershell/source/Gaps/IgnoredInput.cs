// Some cmdlets accept any object of the cluster, but use only some. What Windows does with the others is not known.
#nullable enable
using System.Linq;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class IgnoredInput
    {
        /// <summary>The classes that it uses, without the word Cluster. Null if it refuses all others.</summary>
        private static string? UsedBy(string cmdlet) =>
            cmdlet switch
            {
                "Get-ClusterNode" or "Get-ClusterGroup" => "Node Group Resource",
                "Get-ClusterResource" => "Node Group Resource ResourceType",
                "Get-ClusterResourceType" => "ResourceType",
                "Get-ClusterNetwork" => "Network",
                "Get-ClusterNetworkInterface" => "Node Network NetworkInterface",
                "Get-ClusterSharedVolume" => "Node SharedVolume",
                "Get-ClusterLog" or "Test-Cluster" => "Node",
                "Set-ClusterQuorum" => "Resource",
                "Get-ClusterQuorum" or "Get-ClusterAvailableDisk" or "Stop-Cluster" or "Remove-Cluster" => "",
                "Set-ClusterLog" or "Update-ClusterFunctionalLevel" => "",
                "Add-ClusterGroup" or "Add-ClusterResourceType" => "",
                _ => null,
            };

        internal static void Record(ClusterCmdlet cmdlet)
        {
            if (cmdlet.Input is not ClusterObject input || input is Cluster)
                return;
            string type = input.GetType().Name;
            if (UsedBy(cmdlet.CmdletName)?.Split(' ').Contains(type.Substring(nameof(Cluster).Length)) == false)
                Gaps.Record(GapKind.Feature, $"{type} | {cmdlet.CmdletName}");
        }
    }
}
