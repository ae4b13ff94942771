// Get-Cluster and the cmdlets that list nodes, groups, resources, networks and Cluster Shared Volumes.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class Objects
    {
        internal static void GetCluster(ClusterCmdlet cmdlet)
        {
            if (cmdlet.Has("Domain"))
            {
                SearchDomain(cmdlet, cmdlet.Value<string>("Domain"), cmdlet.Value("Name", "*"));
                return;
            }
            string name = cmdlet.Value<string>("Name") ?? Library.Visited;
            ClusterHandle.Greet(name);
            cmdlet.WriteObject(new Cluster(name));
        }

        private static void SearchDomain(ClusterCmdlet cmdlet, string domain, string pattern)
        {
            HostFacts host = HostFacts.Here;
            if (!ClusterObject.Same(domain, host.Domain) && !ClusterObject.Same(domain, host.NetBiosDomain))
                throw new ClusterCmdletException(
                    $"The domain '{domain}' does not exist; the hosts are in {host.Domain}."
                );
            var wanted = new WildcardPattern(pattern, WildcardOptions.IgnoreCase);
            foreach (string name in Library.Run("show cluster").Values.Select(row => row.Text("Name")))
                if (wanted.IsMatch(name) || wanted.IsMatch($"{name}.{host.Domain}"))
                    cmdlet.WriteObject(new Cluster(name));
        }

        /// <summary>
        /// Writes the objects that match -Name. An unknown name is an error; a wildcard without matches is not. `among`
        /// limits the candidates, to avoid enumerating a large cluster.
        /// </summary>
        private static void Write<T>(
            ClusterCmdlet cmdlet,
            uint kind,
            string noun,
            Func<string, string, T> make,
            Func<T, bool> wanted = null,
            List<string> among = null
        )
            where T : ClusterObject
        {
            string cluster = cmdlet.Side;
            if (
                cmdlet.Input != null
                && !cmdlet.Has("VMId")
                && !(cmdlet.Input is ClusterObject)
                && !(cmdlet.Input is string)
            )
            {
                Gaps.RecordInput(cmdlet.Value<PSObject>("InputObject"), cmdlet.CmdletName);
                throw new ClusterCmdletException(
                    $"An object of the cluster is expected, not a {cmdlet.Input.GetType().Name}.",
                    ClusApi.InvalidParameter
                );
            }
            List<string> asked = cmdlet.Texts("Name");
            if (cmdlet.Input is T || cmdlet.Input is string)
                asked = new List<string> { cmdlet.Input as string ?? WildcardPattern.Escape(cmdlet.Input.ToString()) };
            ClusterHandle.Greet(cluster);
            // A node that no longer exists would otherwise look like one that owns nothing.
            if (cmdlet.Input is ClusterObject relative and not T)
                ClusterCmdlet.Ask(relative, $"The object '{relative}' could not be read.", _ => ClusApi.Success);
            cmdlet.Each(asked ?? new List<string> { "*" }, name =>
            {
                bool pattern = WildcardPattern.ContainsWildcardCharacters(name);
                List<string> found = pattern
                    ? Matching(among ?? Listed(cluster, kind, name), name)
                    : new List<string> { Stored(cluster, kind, noun, WildcardPattern.Unescape(name)) };
                // The library records a gap if Windows has such an object of its own.
                if (found.Count == 0 && among == null && noun is ("group" or "resource"))
                    Library.Run($"Get-Cluster{noun} -Name {Lines.Quote(name)}");
                foreach (string one in found)
                {
                    T item = make(one, cluster);
                    if (wanted == null || wanted(item))
                        cmdlet.WriteObject(item);
                }
            });
        }

        // docs/fidelity/cmdlets.md, "listed-volumes"
        private static List<string> Listed(string cluster, uint kind, string pattern)
        {
            List<string> names = ClusterHandle.NamesOf(cluster, kind);
            if (pattern != "*" || (kind != ClusApi.EnumResource && kind != ClusApi.EnumGroup))
                return names;
            if (kind == ClusApi.EnumGroup)
                names.RemoveAll(name =>
                    Guid.TryParse(name, out _)
                    && new ClusterGroup(name, cluster).GroupType == GroupType.ClusterStoragePool
                );
            return names
                .Except(
                    ClusterHandle
                        .NamesOf(cluster, ClusApi.EnumSharedVolume)
                        .Select(volume =>
                            kind == ClusApi.EnumGroup
                                ? new ClusterResource(volume, cluster).OwnerGroup.ObjectName
                                : volume
                        )
                )
                .ToList();
        }

        private static List<string> Matching(List<string> names, string pattern)
        {
            var fits = new WildcardPattern(pattern, WildcardOptions.IgnoreCase);
            List<string> found = names.Where(fits.IsMatch).ToList();
            found.Sort(StringComparer.OrdinalIgnoreCase);
            return found;
        }

        /// <summary>Returns the stored spelling of a name. Opening the object is faster than enumerating.</summary>
        private static string Stored(string cluster, uint kind, string noun, string name)
        {
            try
            {
                if (kind == ClusApi.EnumResourceType) // so that a type which only Windows has is a gap
                    using (ClusterHandle type = ClusterHandle.Open(Kind.ResourceType, name, cluster))
                        type.Ask(ClusterHandle.GetFlags);
                if (!Kinds.TryGetValue(kind, out Kind its))
                    return ClusterHandle.NamesOf(cluster, kind).Find(one => ClusterObject.Same(one, name))
                        ?? throw new ClusterCmdletException(null, Missing(kind));
                using (ClusterHandle handle = ClusterHandle.Open(its, name, cluster))
                    return handle.AskText(ClusterHandle.GetName);
            }
            catch (ClusterCmdletException e)
            {
                throw e.About($"The {noun} '{name}' could not be read.");
            }
        }

        private static readonly Dictionary<uint, Kind> Kinds = new Dictionary<uint, Kind>
        {
            [ClusApi.EnumNode] = Kind.Node,
            [ClusApi.EnumGroup] = Kind.Group,
            [ClusApi.EnumResource] = Kind.Resource,
            [ClusApi.EnumNetwork] = Kind.Network,
            [ClusApi.EnumNetworkInterface] = Kind.NetworkInterface,
        };

        // The not-found status for shared volumes and resource types, which have no handles of their own.
        private static int Missing(uint kind) => kind == ClusApi.EnumSharedVolume ? 5945 : 5078;

        /// <summary>A wildcard test for a parameter such as -Node. If it is absent, every name matches.</summary>
        private static Func<string, bool> Filter(ClusterCmdlet cmdlet, string parameter)
        {
            List<WildcardPattern> patterns = cmdlet
                .Texts(parameter)
                ?.Select(text => new WildcardPattern(text, WildcardOptions.IgnoreCase))
                .ToList();
            return name => patterns == null || patterns.Any(pattern => pattern.IsMatch(name));
        }

        internal static void GetNodes(ClusterCmdlet cmdlet)
        {
            object input = cmdlet.Input;
            string owner = (input as ClusterGroup)?.OwnerNode.ObjectName
                ?? (input as ClusterResource)?.OwnerNode.ObjectName;
            Write(
                cmdlet,
                ClusApi.EnumNode,
                "node",
                (name, cluster) => new ClusterNode(name, cluster),
                node => owner == null || node.Equals(owner)
            );
        }

        // A GUID of zeros is no error on Windows. Here it counts as leaving the parameter out.
        private static bool HasVMId(ClusterCmdlet cmdlet) => cmdlet.Value<Guid>("VMId") != Guid.Empty;

        internal static void GetGroups(ClusterCmdlet cmdlet)
        {
            object input = cmdlet.Input;
            string group = (input as ClusterResource)?.OwnerGroup.ObjectName,
                machine = HasVMId(cmdlet) ? Machines.GroupOf(cmdlet) : null;
            Write(
                cmdlet,
                ClusApi.EnumGroup,
                "group",
                (name, cluster) => new ClusterGroup(name, cluster),
                item =>
                    (group == null || item.Equals(group))
                    && (machine == null || item.Equals(machine))
                    && (!(input is ClusterNode node) || item.OwnerNode.Equals(node)),
                group == null ? null : new List<string> { group }
            );
        }

        internal static void GetResources(ClusterCmdlet cmdlet)
        {
            object input = cmdlet.Input;
            List<string> members = (input as ClusterGroup)?.ResourceNames();
            if (HasVMId(cmdlet))
                members = new List<string>
                {
                    Machines.ResourceOf(cmdlet.Value<Guid>("VMId"), cmdlet.ClusterName).ObjectName,
                };
            Write(
                cmdlet,
                ClusApi.EnumResource,
                "resource",
                (name, cluster) => new ClusterResource(name, cluster),
                item =>
                    (members == null || members.Any(item.Equals))
                    && (!(input is ClusterNode node) || item.OwnerNode.Equals(node))
                    && (!(input is ClusterResourceType type) || item.ResourceType.Equals(type)),
                members
            );
        }

        internal static void GetResourceTypes(ClusterCmdlet cmdlet) =>
            Write(cmdlet, ClusApi.EnumResourceType, "resource type", (name, cluster) =>
                new ClusterResourceType(name, cluster)
            );

        internal static void GetNetworks(ClusterCmdlet cmdlet) =>
            Write(cmdlet, ClusApi.EnumNetwork, "network", (name, cluster) => new ClusterNetwork(name, cluster));

        internal static void GetNetworkInterfaces(ClusterCmdlet cmdlet)
        {
            Func<string, bool> node = Filter(cmdlet, "Node"),
                network = Filter(cmdlet, "Network");
            object input = cmdlet.Input;
            Write(
                cmdlet,
                ClusApi.EnumNetworkInterface,
                "network interface",
                (name, cluster) => new ClusterNetworkInterface(name, cluster),
                item =>
                    node(item.Node)
                    && network(item.Network.ObjectName)
                    && (!(input is ClusterNode its) || its.Equals(item.Node))
                    && (!(input is ClusterNetwork of) || of.Equals(item.Network))
            );
        }

        internal static void GetSharedVolumes(ClusterCmdlet cmdlet) =>
            Write(
                cmdlet,
                ClusApi.EnumSharedVolume,
                "volume",
                (name, cluster) => new ClusterSharedVolume(name, cluster),
                volume => cmdlet.Input is not ClusterNode node || volume.OwnerNode.Equals(node)
            );
    }
}
