// Test-Connection and Test-NetConnection. Nothing here uses the real network or DNS.
#nullable enable
using System;
using System.Linq;
using System.Management.Automation;
using System.Net;
using System.Net.NetworkInformation;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    public static class Connections
    {
        internal const int DefaultTimeoutSeconds = 5;
        private const int LongestTimeout = 3600;

        private static readonly string[] Unmodelled = { "Traceroute", "MtuSize", "Repeat", "IPv6", "Detailed" };

        /// <summary>Whether the simulation answers for this name, even if no host has it.</summary>
        public static bool IsSimulated(string name) =>
            HostCommands.IsRemote
            || HostFacts.Resolve(name) != null
            || GuestFacts.Find(name) != null
            || name.TrimEnd('.').EndsWith("." + HostFacts.Here.Domain, StringComparison.OrdinalIgnoreCase);

        /// <summary>Runs a cmdlet of the scenario language on the host `source`, or on the session's.</summary>
        internal static Answer Send(string line, string? source = null) =>
            Library.Run(
                source == null
                    ? $"{line} -From {Lines.Quote(HostFacts.Here.Name)}"
                    : $"{line} -Source {Lines.Quote(HostFacts.Connect(source)?.Name ?? source)}"
            );

        /// <summary>Test-Connection for one target, with the caller's parameters.</summary>
        public static void Test(PSCmdlet caller, string name)
        {
            var given = caller.MyInvocation.BoundParameters;
            int Number(string key, int absent) => given.TryGetValue(key, out object? value) ? (int)value : absent;
            bool IsOn(string key) => given.TryGetValue(key, out object? value) && LanguagePrimitives.IsTrue(value);
            if (Unmodelled.FirstOrDefault(IsOn) is string parameter)
            {
                HostCommands.RefuseParameter(caller, parameter);
                return;
            }
            string? source = given.TryGetValue("Source", out object? named) ? $"{named}" : null;
            Answer answer = Send(
                $"Test-Connection -TargetName {Lines.Quote(name)} -Count 1"
                    + $" -TimeoutSeconds {Math.Min(Number("TimeoutSeconds", DefaultTimeoutSeconds), LongestTimeout)}"
                    + (given.ContainsKey("TcpPort") ? $" -TcpPort {Number("TcpPort", 0)}" : "")
                    + (IsOn("Quiet") ? " -Quiet" : ""),
                source
            );
            foreach (ClusterCmdletException error in answer.Errors)
                caller.WriteError(new ErrorRecord(new PingException(error.Message), error.Id, error.Category, name));
            foreach (Record row in answer.Values)
                caller.WriteObject(
                    row["Value"]
                        ?? Enumerable
                            .Range(1, Number("Count", 4))
                            .Select(ping => Reply(ping, source ?? Library.Computer, name, AddressIn(row, "Address"))),
                    true
                );
        }

        internal static IPAddress? AddressIn(Record row, string member) =>
            IPAddress.TryParse(row.Text(member), out IPAddress? address) ? address : null;

        // The last three properties are those of Windows PowerShell.
        private static PSObject Reply(int ping, string source, string name, IPAddress? address) =>
            CustomObject.From(
                "Wsfcsim.PingStatus",
                new
                {
                    Ping = ping,
                    Source = source,
                    Destination = name,
                    Address = address,
                    Latency = 0L,
                    Status = IPStatus.Success,
                    IPV4Address = address,
                    ResponseTime = 0u,
                    StatusCode = 0u,
                }
            );
    }

    [Cmdlet(VerbsDiagnostic.Test, "WSMan")]
    public sealed class TestWSManCommand : PSCmdlet
    {
        [Parameter(Position = 0, ValueFromPipeline = true)]
        [Alias("cn")]
        public string ComputerName { get; set; } = ".";

        [Parameter]
        [Credential]
        public PSCredential? Credential { get; set; }

        [Parameter]
        public string? Authentication { get; set; }

        protected override void ProcessRecord()
        {
            if (HostFacts.Resolve(ComputerName) is { IsCutOff: true })
                HostCommands.WriteSilent(this, ComputerName);
            else if (HostCommands.Targets(this, new[] { ComputerName }).Count > 0)
            {
                WriteObject(
                    CustomObject.From(
                        "Wsfcsim.IdentifyResponse",
                        new { ProductVendor = "Microsoft Corporation", ProductVersion = "OS: 0.0.0 SP: 0.0 Stack: 3.0" }
                    )
                );
                return;
            }
            Library.Run($"advance {Connections.DefaultTimeoutSeconds}s");
        }
    }

    public sealed partial class TestNetConnectionCommand : PSCmdlet
    {
        public enum CommonPort
        {
            HTTP = 80,
            SMB = 445,
            RDP = 3389,
            WINRM = 5985,
        }

        protected override void ProcessRecord()
        {
            if (TraceRoute || DiagnoseRouting)
            {
                HostCommands.RefuseParameter(this, TraceRoute ? nameof(TraceRoute) : nameof(DiagnoseRouting));
                return;
            }
            int port = (int?)CommonTCPPort ?? Port;
            Answer answer = Connections
                .Send(
                    $"Test-NetConnection -ComputerName {Lines.Quote(ComputerName)}{(port == 0 ? "" : $" -Port {port}")}"
                )
                .OrThrow();
            foreach (string notice in answer.Notices)
                WriteWarning(notice);
            Record row = answer.Values[0];
            PSObject result = row.ToCustomObject(row.ClassName);
            result.Properties["RemoteAddress"].Value = Connections.AddressIn(row, "RemoteAddress");
            result.Properties["RemotePort"].Value = port;
            bool isQuiet = CimSchema.Same(InformationLevel, "Quiet");
            WriteObject(isQuiet ? row[port == 0 ? "PingSucceeded" : "TcpTestSucceeded"] : result);
        }
    }
}
