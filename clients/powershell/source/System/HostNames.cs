#nullable enable
using System.Linq;

namespace Wsfcsim
{
    internal static class HostNames
    {
        /// <summary>Replaces full names and addresses in the parameters that name a node or a destination.</summary>
        internal static void Shorten(ClusterCmdlet cmdlet)
        {
            Shorten(cmdlet, cmdlet.CmdletName == "Add-ClusterNode" ? "Name" : "Node");
            Shorten(cmdlet, "DestinationHost");
            Shorten(cmdlet, "NodeOrder");
        }

        internal static void NoteCutLinks(ClusterCmdlet cmdlet)
        {
            foreach (string name in cmdlet.Texts("ComputerName") ?? SessionsAttribute.Computers(cmdlet) ?? [])
                HostFacts.Resolve(name)?.NoteCutLink();
        }

        private static void Shorten(ClusterCmdlet cmdlet, string parameter)
        {
            if (cmdlet.Texts(parameter) is not { } given || !given.Any(name => name.Contains('.')))
                return;
            string[] names = given.Select(name => HostFacts.Find(name)?.Name ?? name).ToArray();
            cmdlet.MyInvocation.BoundParameters[parameter] = names.Length == 1 ? names[0] : names;
        }
    }
}
