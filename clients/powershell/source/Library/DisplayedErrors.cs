// Records the errors of the simulator's own cmdlets that PowerShell displays. They fail the run, because the
// script went on without its cluster, its fault or its check. $Error alone also has those that it catches or hides.
#nullable enable
using System.Collections;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Host;

namespace Wsfcsim
{
    internal static class DisplayedErrors
    {
        private static readonly string[] Cmdlets =
        {
            "Invoke-Wsfcsim",
            "Assert-Wsfcsim",
            "Start-SimulatedCluster",
            "Step-SimulatedTime",
        };

        private static PSHostUserInterface? _display;
        private static object? _last;

        /// <summary>The first runspace that imports the modules also displays the errors of later ones.</summary>
        internal static void RememberDisplay(PSHostUserInterface display) => _display ??= display;

        /// <summary>Call it before a cmdlet's parameters are bound, which can be an error too.</summary>
        internal static void Watch()
        {
            if (!Library.IsRehearsal) // a rehearsal watches from its start
                QuestioningHost.Install(_display);
        }

        /// <summary>Called for each line of an error that PowerShell displays.</summary>
        internal static void Hear()
        {
            if (RunningScript.Session?.PSVariable.GetValue("global:Error") is not IList { Count: > 0 } all)
                return;
            object? newest = StandIn.Bare(all[0]);
            ErrorRecord? error = newest as ErrorRecord ?? (newest as IContainsErrorRecord)?.ErrorRecord;
            if (newest == _last || error == null || !IsOfOurCmdlet(error))
                return;
            _last = newest;
            if (error.InvocationInfo != null && ResultUse.AreErrorsMerged(error.InvocationInfo))
                return; // the script has asked to see it among its output
            string file = error.InvocationInfo?.ScriptName ?? "";
            string place = file == "" ? "" : $"{Path.GetFileName(file)}:{error.InvocationInfo!.ScriptLineNumber}";
            Gaps.Note("displayed error", $"{error}".Split('\n')[0], place);
        }

        // The error of a job has lost its invocation, but not its activity.
        private static bool IsOfOurCmdlet(ErrorRecord error) =>
            Cmdlets.Contains(error.InvocationInfo?.MyCommand?.Name) || Cmdlets.Contains(error.CategoryInfo.Activity);
    }
}
