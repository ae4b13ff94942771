// The services of a simulated host.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Wsfcsim
{
    /// <summary>Has the most used members of ServiceController.</summary>
    public sealed class Service
    {
        private static readonly TimeSpan LongestWait = TimeSpan.FromDays(1);

        internal Service(string host, string name, string displayName)
        {
            (MachineName, Name, DisplayName) = (host, name, displayName);
            Status = HostServices.Status(host, name);
        }

        public string Status { get; private set; }
        public string Name { get; }
        public string DisplayName { get; }
        public string MachineName { get; }
        public string StartType { get; } = "Automatic";

        public void Refresh() => Status = HostServices.Status(MachineName, Name);

        public void WaitForStatus(string status) => WaitForStatus(status, LongestWait);

        public void WaitForStatus(string status, TimeSpan timeout)
        {
            TimeSpan end = Library.Time + timeout;
            for (Refresh(); !CimSchema.Same(Status, status); Refresh())
                if (Library.Run("advance 1s").Time > end)
                    throw new TimeoutException($"The service {Name} on {MachineName} is still {Status}.");
        }

        public override string ToString() => Name;
    }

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
        public static IReadOnlyList<Service> Find(PSCmdlet caller, string[]? hosts, string[]? patterns)
        {
            var services = new List<Service>();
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
                        select new Service(host, one.Name, one.DisplayName)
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
