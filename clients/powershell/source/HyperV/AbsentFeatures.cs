// Hyper-V's cmdlets for features that the simulation does not have.
#nullable enable
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class AbsentFeatures
    {
        /// <summary>The error is not terminating, so that -ErrorAction decides whether the script continues.</summary>
        internal static void Refuse(ClusterCmdlet cmdlet) =>
            cmdlet.WriteError(
                new ErrorRecord(
                    ClusterCmdletException.NotModelled(cmdlet.CmdletName),
                    "NotModelled",
                    ErrorCategory.NotImplemented,
                    null
                )
            );

        /// <summary>Lists things that exist only after a cmdlet that is not modelled has added them. The list is
        /// empty, but unknown hosts and VMs are still errors.</summary>
        internal static void Get(ClusterCmdlet cmdlet)
        {
            if (cmdlet.Texts("VMName")?.Count > 0 || cmdlet.Value<object>("VM") != null)
                VirtualMachines.Each(cmdlet, vm => { });
            else
                Hosts.Named(cmdlet);
        }
    }
}
