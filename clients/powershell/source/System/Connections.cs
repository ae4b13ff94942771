// Test-Connection and Test-NetConnection. Nothing here uses the real network or DNS.
#nullable enable
using System;
using System.Linq;
using System.Management.Automation;
using System.Net;
using System.Net.NetworkInformation;

namespace Wsfcsim
{
    public static class Connections
    {
        internal const int DefaultTimeoutSeconds = 5;

        // RPC, SMB, VM consoles, Remote Desktop, WinRM and live migration
        private static readonly int[] OpenPorts = { 135, 445, 2179, 3389, 5985, 6600 };
        private const int ClusterPort = 3343;
        private static readonly string[] Unmodelled = { "Traceroute", "MtuSize", "Repeat", "IPv6", "Detailed" };

        /// <summary>Whether the simulation answers for this name, even if no host has it.</summary>
        public static bool IsSimulated(string name) =>
            HostCommands.IsRemote
            || HostFacts.Find(name) != null
            || GuestFacts.Find(name) != null
            || name.TrimEnd('.').EndsWith("." + HostFacts.Here.Domain, StringComparison.OrdinalIgnoreCase);

        internal static IPAddress? AddressOf(string name, HostFacts? host) =>
            IPAddress.TryParse(name, out IPAddress? address)
                ? address
                : (host?.Addresses.Select(one => one.Address) ?? GuestFacts.Find(name)?.Addresses)
                    ?.Select(IPAddress.Parse)
                    .FirstOrDefault();

        /// <summary>A guest answers a ping while it reports an address.</summary>
        internal static bool AnswersPing(string name, HostFacts? host) =>
            host?.Answers ?? GuestFacts.Find(name)?.Addresses.Length > 0;

        /// <summary>Tries a port, or pings if it is 0. A failure takes time, so that waiting loops end.</summary>
        internal static bool Probe(string name, HostFacts? host, int port, int timeoutSeconds)
        {
            bool answers = AnswersPing(name, host);
            if (answers && port != 0 && host == null)
                Gaps.Record(GapKind.Feature, "the TCP ports of a guest");
            else if (answers && (port == 0 || IsOpen(host!, port)))
                return true;
            Library.Run($"advance {timeoutSeconds}s");
            return false;
        }

        private static bool IsOpen(HostFacts host, int port) =>
            port == ClusterPort ? HostServices.RunsClusterService(host.Name) : OpenPorts.Contains(port);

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
            HostFacts? host = HostFacts.Find(name);
            bool answers = Probe(name, host, Number("TcpPort", 0), Number("TimeoutSeconds", DefaultTimeoutSeconds));
            if (IsOn("Quiet") || given.ContainsKey("TcpPort"))
                caller.WriteObject(answers);
            else if (answers)
                caller.WriteObject(
                    Enumerable.Range(1, Number("Count", 4)).Select(ping => Reply(ping, name, AddressOf(name, host))),
                    true
                );
            else
                caller.WriteError(
                    new ErrorRecord(
                        new PingException($"Testing connection to computer '{name}' failed: it does not answer."),
                        "TestConnectionException",
                        ErrorCategory.ResourceUnavailable,
                        name
                    )
                );
        }

        // The last three properties are those of Windows PowerShell.
        private static PSObject Reply(int ping, string name, IPAddress? address) =>
            CustomObject.From(
                "Wsfcsim.PingStatus",
                new
                {
                    Ping = ping,
                    Source = Library.Computer,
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
            if (HostCommands.Targets(this, new[] { ComputerName }).Count > 0)
                WriteObject(
                    CustomObject.From(
                        "Wsfcsim.IdentifyResponse",
                        new { ProductVendor = "Microsoft Corporation", ProductVersion = "OS: 0.0.0 SP: 0.0 Stack: 3.0" }
                    )
                );
            else
                Connections.Probe("", null, 0, Connections.DefaultTimeoutSeconds);
        }
    }

    [Cmdlet(VerbsDiagnostic.Test, "NetConnection", DefaultParameterSetName = "ICMP")]
    [Alias("tnc")]
    public sealed class TestNetConnectionCommand : PSCmdlet
    {
        public enum CommonPort
        {
            HTTP = 80,
            SMB = 445,
            RDP = 3389,
            WINRM = 5985,
        }

        [Parameter(Position = 0, Mandatory = true, ValueFromPipeline = true, ValueFromPipelineByPropertyName = true)]
        [Alias("RemoteAddress", "cn")]
        public string ComputerName { get; set; } = "";

        [Parameter(Position = 1, Mandatory = true, ParameterSetName = "CommonTCPPort")]
        public CommonPort? CommonTCPPort { get; set; }

        [Parameter(Mandatory = true, ParameterSetName = "RemotePort")]
        [Alias("RemotePort")]
        [ValidateRange(1, 65535)]
        public int Port { get; set; }

        [Parameter]
        [ValidateSet("Quiet", "Detailed")]
        public string? InformationLevel { get; set; }

        protected override void ProcessRecord()
        {
            HostFacts? host = HostFacts.Find(ComputerName);
            IPAddress? address = Connections.AddressOf(ComputerName, host);
            int port = (int?)CommonTCPPort ?? Port;
            bool answers = Connections.Probe(ComputerName, host, port, Connections.DefaultTimeoutSeconds);
            if (!answers)
                WriteWarning(
                    host == null && address == null ? $"Name resolution of {ComputerName} failed"
                    : port == 0 ? $"Ping to {ComputerName} failed with status: TimedOut"
                    : $"TCP connect to ({ComputerName} : {port}) failed"
                );
            if (CimSchema.Same(InformationLevel, "Quiet"))
                WriteObject(answers);
            else
                WriteObject(
                    CustomObject.From(
                        "TestNetConnectionResult",
                        new
                        {
                            ComputerName,
                            RemoteAddress = address,
                            RemotePort = port,
                            NameResolutionSucceeded = host != null || address != null,
                            PingSucceeded = Connections.AnswersPing(ComputerName, host),
                            TcpTestSucceeded = answers && port != 0,
                        }
                    )
                );
        }
    }
}
