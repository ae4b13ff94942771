// Finds the Hyper-V hosts that a cmdlet runs on.
#nullable enable
using System.Collections.Generic;
using System.Linq;
using Microsoft.FailoverClusters.PowerShell;
using Microsoft.HyperV.PowerShell;

namespace Wsfcsim
{
    internal static class Hosts
    {
        /// <summary>The hosts that are powered on.</summary>
        internal static IEnumerable<VMHost> All =>
            Library.Run("Get-VMHost").Values.Select(row => row.ToInstance<VMHost>());

        internal static VMHost? Find(string name) => All.FirstOrDefault(host => ClusterObject.Same(host.Name, name));

        internal static bool AreNamed(ClusterCmdlet cmdlet) => cmdlet.Has("ComputerName") || cmdlet.Has("CimSession");

        /// <summary>
        /// Whether to go on with an object of `host`, if the cmdlet also names hosts. What Windows does with an object
        /// of another host is not known.
        /// </summary>
        internal static bool Admit(ClusterCmdlet cmdlet, string host)
        {
            List<string> named = AreNamed(cmdlet) ? Named(cmdlet) : [host];
            if (named.Count > 0 && !named.Exists(one => ClusterObject.Same(one, host)))
                Gaps.Record(GapKind.Parameter, cmdlet.CmdletName + " -ComputerName");
            return named.Count > 0;
        }

        /// <summary>
        /// The hosts of -ComputerName or -CimSession; by default the session's own node. Reports an error for each
        /// unreachable host.
        /// </summary>
        internal static List<string> Named(ClusterCmdlet cmdlet)
        {
            List<string> all = Library.Run("Get-VMHost").Values.Select(row => row.Text("Name")).ToList();
            var found = new List<string>();
            IEnumerable<string> names = cmdlet.Texts("ComputerName")
                ?? SessionsAttribute.Computers(cmdlet)
                ?? new List<string> { "." };
            cmdlet.Each(
                names.Select(name => name == "." || ClusterObject.Same(name, "localhost") ? Library.Computer : name),
                name =>
                    found.Add(
                        all.Find(host => ClusterObject.Same(host, name))
                            ?? (HostFacts.Find(name) is { Powered: true } other ? other.Name : null)
                            ?? throw new ClusterCmdletException($"The Hyper-V host '{name}' does not answer.")
                    )
            );
            return found;
        }
    }
}
