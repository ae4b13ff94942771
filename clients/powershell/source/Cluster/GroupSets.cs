// Get-ClusterGroupSetDependency: finds group sets by their members and providers.
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class GroupSets
    {
        private static bool Names(PSObject set, string property, string name) =>
            LanguagePrimitives
                .ConvertTo<string[]>(set.Properties[property].Value)
                .Any(its => ClusterObject.Same(its, name));

        /// <summary>Returns the sets that match all the given parameters.</summary>
        internal static void GetByDependency(ClusterCmdlet cmdlet)
        {
            List<PSObject> all = Forward.Read(cmdlet, "Get-ClusterGroupSet").Cast<PSObject>().ToList();
            string name = cmdlet.Value<string>("Name"),
                provider = cmdlet.Value<string>("Provider");
            string member = cmdlet.Value<string>("ContainedGroup"),
                needed = cmdlet.Value<string>("DependentGroup");
            foreach (
                string missing in new[] { name, provider }.Where(one =>
                    one != null && !all.Any(set => Names(set, "Name", one))
                )
            )
                throw ClusterCmdletException.NoInstance(missing);
            foreach (string group in new[] { member, needed }.Where(one => one != null))
                ClusterCmdlet.Ask(new ClusterGroup(group, null), $"The group '{group}' could not be read.", handle =>
                    ClusApi.Success
                );
            string holder = all.Find(set => Names(set, "GroupNames", needed))?.Properties["Name"].Value.ToString();
            cmdlet.WriteObject(
                all.Where(set =>
                    (name == null || Names(set, "Name", name))
                    && (provider == null || Names(set, "ProviderNames", provider))
                    && (member == null || Names(set, "GroupNames", member))
                    && (needed == null || Names(set, "ProviderNames", holder))
                ),
                true
            );
        }
    }
}
