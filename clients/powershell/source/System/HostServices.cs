// The services of a simulated host.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Wsfcsim
{
    public static class HostServices
    {
        private const string ClusterService = "ClusSvc";

        internal static readonly (string Name, string DisplayName)[] All =
        {
            (ClusterService, "Cluster Service"),
            ("vmms", "Hyper-V Virtual Machine Management"),
            ("Winmgmt", "Windows Management Instrumentation"),
            ("WinRM", "Windows Remote Management (WS-Management)"),
        };

        // The host is asked, because the Cluster service also runs while the cluster has no quorum.
        internal static bool RunsClusterService(string host) =>
            Library.Run("show node " + Lines.Quote(host)).Values[0].Get<bool>("ClusterServiceRunning");

        internal static string Status(string host, string service) =>
            service != ClusterService || RunsClusterService(host) ? "Running" : "Stopped";

        /// <summary>The services whose name or display name matches a pattern.</summary>
        public static IReadOnlyList<PSObject> Find(PSCmdlet caller, string[]? hosts, string[]? patterns)
        {
            var services = new List<PSObject>();
            foreach (string name in patterns ?? Array.Empty<string>())
            {
                var pattern = new WildcardPattern(name, WildcardOptions.IgnoreCase);
                var found = All.Where(one => pattern.IsMatch(one.Name) || pattern.IsMatch(one.DisplayName)).ToList();
                if (found.Count == 0)
                    HostCommands.WriteMissing(
                        caller,
                        $"A simulated host has no service '{name}'.",
                        "NoServiceFoundForGivenName",
                        name
                    );
                else
                    services.AddRange(
                        from host in HostCommands.Targets(caller, hosts)
                        from one in found
                        select CustomObject.From(
                            "Wsfcsim.Service",
                            new
                            {
                                Status = Status(host, one.Name),
                                one.Name,
                                one.DisplayName,
                                MachineName = host,
                                StartType = "Automatic",
                            }
                        )
                    );
            }
            return services;
        }

        /// <summary>Starts or stops a service. Only the Cluster service can stop.</summary>
        public static void Control(PSCmdlet caller, string verb, string host, string service)
        {
            if (service == ClusterService)
                HostCommands.Send(caller, verb + "-ClusterNode {0} -Wait 600", host);
            else if (verb == "Stop")
                HostCommands.WriteNotModelled(caller, $"Stopping the service {service}");
        }
    }
}
