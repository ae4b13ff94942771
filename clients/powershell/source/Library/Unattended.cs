// Makes the confirmation of a simulated command fail if nobody can answer it. With redirected input, PowerShell would
// wait for ever on an open pipe, or take the next line of a piped script for the answer.
#nullable enable
using System;
using System.Management.Automation;
using System.Management.Automation.Host;

namespace Wsfcsim
{
    public static class Unattended
    {
        private const string NoTerminal = "PowerShell is in NonInteractive mode, or its standard input is redirected.";

        /// <summary>For the functions whose ConfirmImpact is High.</summary>
        public static bool ShouldProcess(PSCmdlet caller, string target, string action) =>
            Ask(caller, "-Confirm:$false", () => caller.ShouldProcess(target, action));

        /// <summary>Returns the answer. `remedy` is the argument with which the command does not ask.</summary>
        internal static bool Ask(PSCmdlet caller, string remedy, Func<bool> ask)
        {
            // A rehearsal answers the question, or ends the run when it sees the script read its input.
            // Start-Job has a ServerRemoteHost, whose question would block the job.
            bool lacksTerminal =
                Console.IsInputRedirected
                && caller.Host.Name is "ConsoleHost" or "ServerRemoteHost"
                && !Library.IsRehearsal;
            try
            {
                return lacksTerminal
                    ? QuestioningHost.WithoutChoices(caller.Host.UI, new PSInvalidOperationException(NoTerminal), ask)
                    : ask();
            }
            catch (Exception e) when (e is PSInvalidOperationException or HostException)
            {
                string advice = $"{caller.MyInvocation.MyCommand.Name} asks for confirmation unless you give {remedy}.";
                caller.ThrowTerminatingError(
                    new ErrorRecord(((IContainsErrorRecord)e).ErrorRecord, e)
                    {
                        ErrorDetails = new ErrorDetails($"{e.Message} {advice}"),
                    }
                );
                throw;
            }
        }
    }
}
