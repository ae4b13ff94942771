// Tells a rehearsal whether a script has waited for those jobs of -AsJob that are finished at once here. That hides
// the mistake of a script that does not wait (sim/testing/rehearsal/rehearsal_steps.h).
#nullable enable
using System;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    internal static class OpenJobs
    {
        private const string Waits = @"(?i)\b(Wait-Job|Receive-Job|wjb|rcjb)\b";

        private static bool _isAnyOpen;
        private static TimeSpan _longest; // of the open jobs, in simulated time

        internal static TimeSpan Now()
        {
            lock (Library.Lock)
                return (Library.IsRehearsal ? Library.PeekTime() : null) ?? TimeSpan.Zero;
        }

        /// <summary>A pipeline's commands are looked up before it runs, so only its text shows a wait.</summary>
        internal static void HearStart(PSCmdlet caller, TimeSpan duration)
        {
            if (!Library.IsRehearsal || (IsRunning(Waits) && !TimesOut(duration)))
                return;
            _longest = _isAnyOpen && _longest > duration ? _longest : duration;
            _isAnyOpen = true;
            Rehearsal.Tell("at", ScriptPlace.Current());
            Rehearsal.Tell("open-job", caller.MyInvocation.MyCommand.Name);
        }

        /// <summary>Called whenever a command has been found.</summary>
        internal static void HearCommand(string name)
        {
            if (
                _isAnyOpen
                && (
                    (Regex.IsMatch(name, Waits) && !TimesOut(_longest))
                    || (name is "Get-Job" or "gjb" && MissingNames.StatementHas(@"\bState\b"))
                )
            )
                Close();
        }

        /// <summary>A script may poll a job's state. PowerShell also reads it, through $this, for display.</summary>
        internal static void HearLookAtState()
        {
            if (_isAnyOpen && IsRunning(@"(?is)^(?!.*\$this\b).*State") && !IsRunning(@"(?i)\s-AsJob\b"))
                Close();
        }

        // On Windows, such a Wait-Job returns while the job still runs.
        private static bool TimesOut(TimeSpan duration)
        {
            string statement = string.Join("|", RunningScript.Frames.Select(frame => frame.Position?.Text));
            Match limit = Regex.Match(
                statement,
                @"(?i)\b(Wait-Job|wjb)\b[^|]*\s-Timeout(Sec)?[:\s]+(?<value>\d+|\$\w+)(?![\w.:\[])"
            );
            return limit.Success
                && LanguagePrimitives.TryConvertTo(
                    ScriptBlock.Create(limit.Groups["value"].Value).Invoke().FirstOrDefault(),
                    out int seconds
                )
                && seconds >= 0
                && seconds < duration.TotalSeconds;
        }

        private static bool IsRunning(string statement) =>
            RunningScript.Frames.Any(frame => Regex.IsMatch(frame.Position?.Text ?? "", statement));

        private static void Close()
        {
            _isAnyOpen = false;
            Rehearsal.Tell("open-job", "");
        }
    }
}
