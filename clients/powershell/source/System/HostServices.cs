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

        private Record _row;

        internal Service(Record row)
        {
            _row = row;
            PropertyGaps.AddLacking(new PSObject(this));
        }

        // These enumerations come with PowerShell on every system, but its compiler has no reference to them.
        private Enum ValueOf(string member, string type) =>
            (Enum)
                Enum.Parse(
                    Type.GetType($"System.ServiceProcess.{type}, System.ServiceProcess.ServiceController", true)!,
                    _row.Text(member),
                    true
                );

        public Enum Status => ValueOf("Status", "ServiceControllerStatus");
        public string Name => _row.Text("Name");
        public string ServiceName => Name;
        public string DisplayName => _row.Text("DisplayName");
        public string MachineName => _row.Text("MachineName");
        public Enum StartType => ValueOf("StartType", "ServiceStartMode");
        public string StartupType => $"{StartType}";
        public bool CanStop => $"{Status}" == "Running";

        public void Refresh() =>
            _row = (StandInServices.Read(MachineName, Name) ?? HostServices.Read(MachineName, Name).OrThrow().Values)[
                0
            ];

        public void Start() => Control("Start");

        public void Stop() => Control("Stop");

        private void Control(string verb)
        {
            if (!StandInServices.Control(this, verb, ""))
                Library.Run($"{verb}-Service {Name} -ComputerName {Lines.Quote(MachineName)}").OrThrow();
        }

        public void WaitForStatus(string status) => WaitForStatus(status, LongestWait);

        public void WaitForStatus(string status, TimeSpan timeout)
        {
            TimeSpan end = Library.Time + timeout;
            for (Refresh(); !CimSchema.Same(_row.Text("Status"), status); Refresh())
                if (Library.Run("advance 1s").Time > end)
                    throw new TimeoutException($"The service {Name} on {MachineName} is still {Status}.");
        }

        public override string ToString() => Name;
    }

    public static class HostServices
    {
        internal static Answer Read(string host, string pattern) =>
            Library.Run($"Get-Service -Name {Lines.Quote(pattern)} -ComputerName {Lines.Quote(host)}");

        /// <summary>The services whose name or display name matches a pattern.</summary>
        public static IReadOnlyList<Service> Find(PSCmdlet caller, string[]? hosts, string[]? patterns)
        {
            var services = new List<Service>();
            foreach (string pattern in patterns ?? Array.Empty<string>())
            foreach (string host in HostCommands.Targets(caller, hosts))
            {
                if (StandInServices.Read(host, pattern) is List<Record> rows)
                {
                    services.AddRange(rows.Select(row => new Service(row)));
                    if (rows.Count == 0 && !WildcardPattern.ContainsWildcardCharacters(pattern))
                        HostCommands.WriteMissing(
                            caller,
                            $"{host} has no service '{pattern}'.",
                            "NoServiceFoundForGivenName",
                            pattern
                        );
                    continue;
                }
                Answer answer = Read(host, pattern);
                services.AddRange(answer.Values.Select(row => new Service(row)));
                foreach (var error in answer.Errors)
                    caller.WriteError(new ErrorRecord(error, error.Id, error.Category, pattern));
            }
            return services;
        }

        /// <summary>The services to act on. Each item is a name, or a service, which knows its host.</summary>
        public static IEnumerable<Service> Select(PSCmdlet caller, object? items, string[]? hosts) =>
            Lines
                .Items(items)
                .SelectMany(item => Find(caller, HostOf(item) ?? hosts, new[] { Lines.NameOf(item) }))
                .Where(service => caller.ShouldProcess($"{service.Name} on {service.MachineName}"))
                .ToList();

        private static string[]? HostOf(object item) =>
            PSObject.AsPSObject(item).Properties is var properties
            && (properties["MachineName"] ?? properties["ComputerName"])?.Value is object host
                ? Lines.Items(host).Select(Lines.NameOf).ToArray()
                : null;

        /// <summary>Runs Start-, Stop- or Set-Service of the scenario language.</summary>
        public static void Control(PSCmdlet caller, string verb, Service service, string arguments)
        {
            if (!StandInServices.Control(service, verb, arguments))
                HostCommands.Send(
                    caller,
                    $"{verb}-Service {service.Name} -ComputerName {{0}} {arguments}",
                    service.MachineName
                );
            service.Refresh();
        }
    }
}
