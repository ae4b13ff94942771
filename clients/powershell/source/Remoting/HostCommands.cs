// What the functions of the module Wsfcsim call. They have no private functions, because sessions on simulated
// hosts get them without their module.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    public static class HostCommands
    {
        /// <summary>Whether this runspace runs a block on a simulated host.</summary>
        public static bool IsRemote => Library.Visited != null;

        private static readonly (string Parameter, string Variable)[] Preferences =
        {
            ("ErrorAction", "ErrorActionPreference"),
            ("WarningAction", "WarningPreference"),
            ("InformationAction", "InformationPreference"),
            ("WhatIf", "WhatIfPreference"),
        };

        /// <summary>Gives a function its caller's preferences. A module sees only the global ones.</summary>
        public static void InheritPreferences(PSCmdlet caller, EngineIntrinsics function)
        {
            foreach ((string parameter, string variable) in Preferences)
                if (!caller.MyInvocation.BoundParameters.ContainsKey(parameter))
                    function.SessionState.PSVariable.Set(variable, caller.SessionState.PSVariable.GetValue(variable));
        }

        /// <summary>Replaces the names for "this computer" by the host that the session stands for.</summary>
        internal static string Resolve(string? name) =>
            name is null or "" or "." || ClusterObject.Same(name, "localhost") ? Library.Computer : name;

        public static bool IsAnySimulated(string[]? names) =>
            names != null && names.Any(name => HostFacts.Resolve(name) != null);

        /// <summary>
        /// Whether the simulation answers a remote command. Outside Windows, PowerShell's own cmdlets reach a computer
        /// only with the module PSWSMan, and their error would blame WSMan for a mistyped name.
        /// </summary>
        public static bool TakesRemoteCommand(PSCmdlet caller, string[]? names)
        {
            if (names == null)
                return false;
            try
            {
                Library.Begin();
            }
            catch (ClusterCmdletException e)
            {
                caller.ThrowTerminatingError(new ErrorRecord(e, "NoSimulatedCluster", ErrorCategory.OpenError, null));
            }
            return IsRemote
                || IsAnySimulated(names)
                || (
                    HostFolders.Enabled
                    && caller.InvokeCommand.InvokeScript("Get-Module -ListAvailable PSWSMan").Count == 0
                );
        }

        /// <summary>Writes an error and returns true if the caller is asked to connect to a guest.</summary>
        public static bool RefusesGuest(PSCmdlet caller)
        {
            string? parameter = caller.MyInvocation.BoundParameters.Keys.FirstOrDefault(key =>
                key is "VMName" or "VMId"
            );
            if (parameter != null)
                RefuseParameter(caller, parameter);
            return parameter != null;
        }

        public static void RefuseCommand(PSCmdlet caller)
        {
            string command = caller.MyInvocation.MyCommand.Name;
            WriteNotModelled(caller, GapKind.Command, command, command);
        }

        public static void RefuseParameter(PSCmdlet caller, string parameter)
        {
            string command = caller.MyInvocation.MyCommand.Name;
            WriteNotModelled(
                caller,
                GapKind.Parameter,
                $"{command} -{parameter}",
                $"The parameter -{parameter} of {command}"
            );
        }

        /// <summary>The named hosts, or this one. Writes an error for each that is unknown or off.</summary>
        public static IReadOnlyList<string> Targets(PSCmdlet caller, string[]? names)
        {
            var hosts = new List<string>();
            foreach (string name in (names?.Length > 0 ? names : new[] { "." }).Select(Resolve))
            {
                HostFacts? host = HostFacts.Connect(name);
                if (host == null)
                    WriteMissing(caller, $"There is no simulated host '{name}'.", "NoSimulatedHost", name);
                else if (host.Powered)
                    hosts.Add(host.Name);
                else
                    WriteSilent(caller, name);
            }
            return hosts;
        }

        internal static void WriteSilent(Cmdlet caller, string name) =>
            CommandJob.WriteError(
                caller,
                new ErrorRecord(
                    new TimeoutException($"The host '{name}' does not answer."),
                    "HostIsOff",
                    ErrorCategory.ConnectionError,
                    name
                )
            );

        internal static void WriteMissing(Cmdlet caller, string message, string id, string? name) =>
            CommandJob.WriteError(
                caller,
                new ErrorRecord(new ItemNotFoundException(message), id, ErrorCategory.ObjectNotFound, name)
            );

        /// <summary>Runs a scenario line in which {0} lists the hosts, and returns the lines that it prints.</summary>
        public static string[] Send(PSCmdlet caller, string line, params string[] hosts)
        {
            IEnumerable<ClusterCmdletException> errors;
            try
            {
                Answer answer = Library.Run(line.Replace("{0}", string.Join(",", hosts.Select(Lines.Quote))));
                CimSubscription.Deliver();
                foreach (string warning in answer.Warnings)
                    caller.WriteWarning(warning);
                errors = answer.Errors;
                if (!errors.Any())
                    return answer.Output.Split('\n').Where(printed => printed.Length > 0).ToArray();
            }
            catch (ClusterCmdletException e)
            {
                errors = new[] { e };
            }
            foreach (ClusterCmdletException error in errors)
            {
                Exception thrown =
                    error.Id == "RestartComputerTimeout"
                        ? new Windows.RestartComputerTimeoutException(error.Message)
                        : error;
                caller.WriteError(
                    new ErrorRecord(thrown, error.Id ?? "Refused", error.Category, string.Join(",", hosts))
                );
            }
            return Array.Empty<string>();
        }

        /// <summary>Records a gap, and writes an error about `subject`.</summary>
        internal static void WriteNotModelled(Cmdlet caller, GapKind kind, string name, string subject)
        {
            Gaps.Record(kind, name);
            caller.WriteError(
                new ErrorRecord(
                    new NotSupportedException(subject + " is not modelled."),
                    "NotModelled",
                    ErrorCategory.NotImplemented,
                    null
                )
            );
        }

        /// <summary>Runs a block on each host, in a session that ends with the block.</summary>
        public static void Invoke(
            PSCmdlet caller,
            string[] hosts,
            ScriptBlock block,
            object?[]? arguments,
            object?[] input,
            bool hide
        )
        {
            var script = new RemoteScript(block, caller);
            foreach (string name in hosts)
            {
                CommandJob.BeginChild(caller, name);
                foreach (string host in Targets(caller, new[] { name }))
                {
                    using var session = new HostSession(host, caller);
                    session.Invoke(
                        caller,
                        script,
                        arguments ?? Array.Empty<object?>(),
                        input,
                        hide ? null
                            : name == "." ? "localhost"
                            : name
                    );
                }
            }
        }
    }
}
