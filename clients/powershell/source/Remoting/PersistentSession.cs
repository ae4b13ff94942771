// PSSessions to simulated hosts.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Runtime.CompilerServices;
using System.Threading;

namespace Wsfcsim
{
    public sealed class PersistentSession : IDisposable
    {
        private static readonly ConditionalWeakTable<PSSession, PersistentSession> ByHandle = new();
        private static readonly ConditionalWeakTable<Runspace, List<PersistentSession>> ByOwner = new();
        private static readonly string[] NoFilters = { "Credential", "IdleTimeoutSec", "OutputBufferingMode" };
        private static int _lastId = 1000; // above the IDs of PowerShell's own sessions

        private readonly List<PersistentSession> _list = ByOwner.GetOrCreateValue(Runspace.DefaultRunspace);
        private readonly HostFacts _host;
        private readonly DateTime _bootTime;
        private readonly PSObject _handle;
        private readonly string _computer;
        private HostSession? _session;
        private bool _disconnected;

        private PersistentSession(PSCmdlet caller, string computer, string? name)
        {
            _computer = computer;
            _host = HostFacts.Of(computer);
            _bootTime = _host.BootTime;
            _session = new HostSession(_host.Name, caller);
            int id = Interlocked.Increment(ref _lastId);
            PSSession handle = NewHandle();
            handle.Name = name ?? "WinRM" + id;
            _handle = CustomObject.Extend(
                new PSObject(handle),
                new
                {
                    Id = id,
                    InstanceId = Guid.NewGuid(),
                    ComputerName = computer,
                    ConfigurationName = "Microsoft.PowerShell",
                    Transport = "WSMan",
                }
            );
            _handle.TypeNames.Insert(0, "Wsfcsim.PSSession");
            PropertyGaps.AddGaps(_handle, nameof(PSSession), WindowsCatalog.Properties(nameof(PSSession)));
            foreach (string property in new[] { nameof(State), nameof(Availability) })
                _handle.Properties.Add(
                    new PSCodeProperty(property, typeof(PersistentSession).GetMethod(property)),
                    true
                );
            ByHandle.Add(handle, this);
            _list.Add(this);
        }

        // Parameters of scripts have the type PSSession, whose constructor needs a real connection. So the handle is
        // an empty PSSession, and added members hide its properties.
        private static PSSession NewHandle() => (PSSession)RuntimeHelpers.GetUninitializedObject(typeof(PSSession));

        /// <summary>Null for a session of PowerShell's own.</summary>
        public static PersistentSession? Of(PSSession? handle) =>
            handle != null && ByHandle.TryGetValue(handle, out PersistentSession? session) ? session : null;

        public static RunspaceState State(PSObject handle) => Of((PSSession)handle.BaseObject)!.CurrentState;

        public static RunspaceAvailability Availability(PSObject handle) =>
            State(handle) == RunspaceState.Opened ? RunspaceAvailability.Available : RunspaceAvailability.None;

        private RunspaceState CurrentState =>
            _session == null ? RunspaceState.Closed
            : HostFacts.Find(_host.Name) is not { Powered: true } host || host.BootTime != _bootTime
                ? RunspaceState.Broken
            : _disconnected ? RunspaceState.Disconnected
            : RunspaceState.Opened;

        /// <summary>Connect-PSSession and Disconnect-PSSession. A disconnected session keeps its state.</summary>
        public static void SetConnected(PSCmdlet caller, PSSession[]? handles, bool connected)
        {
            foreach (PSSession handle in handles ?? Array.ConvertAll(Select(caller), one => (PSSession)one.BaseObject))
                if (Of(handle) is not PersistentSession session)
                    HostCommands.WriteNotModelled(
                        caller,
                        GapKind.Feature,
                        "sessions to real computers",
                        "Disconnecting a session to a real computer"
                    );
                else if (session.CurrentState is not (RunspaceState.Opened or RunspaceState.Disconnected))
                    session.WriteStateError(caller);
                else if (caller.ShouldProcess(handle.Name))
                {
                    session._disconnected = !connected;
                    caller.WriteObject(session._handle);
                }
        }

        public static void Open(PSCmdlet caller, string[]? computers, string[]? names)
        {
            computers ??= new[] { "localhost" };
            for (int i = 0; i < computers.Length; i++)
                if (HostCommands.Targets(caller, new[] { computers[i] }).Count > 0)
                    caller.WriteObject(
                        new PersistentSession(caller, computers[i], names?.ElementAtOrDefault(i))._handle
                    );
        }

        /// <summary>The sessions of this runspace that match all of the caller's parameters.</summary>
        public static PSObject[] Select(PSCmdlet caller) =>
            ByOwner
                .GetOrCreateValue(Runspace.DefaultRunspace)
                .Select(session => session._handle)
                .Where(handle => caller.MyInvocation.BoundParameters.All(pair => Matches(handle, pair.Key, pair.Value)))
                .ToArray();

        private static bool Matches(PSObject handle, string parameter, object values) =>
            Cmdlet.CommonParameters.Concat(Cmdlet.OptionalCommonParameters).Concat(NoFilters).Contains(parameter)
            || (parameter == nameof(State) && $"{values}" == "All")
            || Lines
                .Items(values)
                .Any(value =>
                    new WildcardPattern($"{value}", WildcardOptions.IgnoreCase).IsMatch(
                        $"{handle.Properties[parameter]?.Value}"
                    )
                );

        void IDisposable.Dispose() => Close();

        public void Close()
        {
            _list.Remove(this);
            _session?.Dispose();
            _session = null;
        }

        public void Invoke(PSCmdlet caller, ScriptBlock block, object?[]? arguments, object?[] input, bool hide)
        {
            CommandJob.BeginChild(caller, _computer);
            HostFacts.Resolve(_host.Name)?.NoteCutLink();
            if (CurrentState == RunspaceState.Opened)
                _session!.Invoke(
                    caller,
                    new RemoteScript(block, caller),
                    arguments ?? Array.Empty<object?>(),
                    input,
                    hide ? null : _computer
                );
            else
                WriteStateError(caller);
        }

        private void WriteStateError(PSCmdlet caller) =>
            CommandJob.WriteError(
                caller,
                new ErrorRecord(
                    new InvalidRunspaceStateException(
                        $"The session to {_host.Name} cannot run a command: it is {CurrentState}."
                    ),
                    "InvokeCommandCommandInvalidSessionState",
                    ErrorCategory.InvalidOperation,
                    _handle
                )
            );
    }
}
