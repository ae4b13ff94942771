// Finds the clustered role of a VM, and adds one.
using System;
using System.Linq;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class Machines
    {
        internal const string MachineType = "Virtual Machine",
            ConfigurationType = "Virtual Machine Configuration";

        /// <summary>The name of the group that -VMId selects; null if -VMId was not given.</summary>
        internal static string GroupOf(ClusterCmdlet cmdlet) =>
            cmdlet.Has("VMId") ? GroupOf(cmdlet.Value<Guid>("VMId"), cmdlet.ClusterName) : null;

        internal static string GroupOf(Guid id, string cluster) => ResourceOf(id, cluster).OwnerGroup.ObjectName;

        internal static ClusterResource ResourceOf(Guid id, string cluster)
        {
            foreach (string name in ClusterHandle.NamesOf(cluster, ClusApi.EnumResource))
            {
                var resource = new ClusterResource(name, cluster);
                using (ClusterHandle handle = resource.Open())
                    if (
                        resource.ResourceType.Equals(MachineType)
                        && Guid.TryParse(
                            handle.Properties(true).FirstOrDefault(item => ClusterObject.Same(item.Name, "VmID"))?.Value
                                as string,
                            out Guid its
                        )
                        && its == id
                    )
                        return resource;
            }
            throw ClusterCmdletException.NoRole(id);
        }

        internal static void AddRole(ClusterCmdlet cmdlet)
        {
            // A piped VM is bound to several of these.
            string key = Array.Find(new[] { "VMName", "VirtualMachine", "VMId" }, cmdlet.Has);
            string vm = key == null ? "" : $" -{key} {Lines.Quote(cmdlet.Value<string>(key))}";
            string others = Lines.ArgumentsWithValues(cmdlet, "VMName", "VirtualMachine", "VMId");
            cmdlet.WriteObject(ObjectCall.Send(cmdlet, cmdlet.CmdletName + vm + others), true);
        }
    }
}
