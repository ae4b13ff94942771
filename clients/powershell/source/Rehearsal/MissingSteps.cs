// Tells a rehearsal of the commands and modules that a script needs and does not find
// (sim/rehearsal/rehearsal_steps.h).
#nullable enable
using System;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Language;

namespace Wsfcsim
{
    internal static class MissingSteps
    {
        private const string Silenced = @"\s-(ErrorAction|EA)[:\s]+['""]?(SilentlyContinue|Ignore|0)\b|[2*]>\s*\$null";

        /// <summary>A script that hides the error, or has a `try` just for it, can do without the command.</summary>
        internal static void HearCommand(string name)
        {
            if (!MissingNames.StatementHas(Silenced) && !StandsAloneInTry())
                Tell("lacks-command", name);
        }

        /// <summary>Import-Module throws nothing, so a missing module is known only from its displayed error.</summary>
        internal static void HearDisplayed(ErrorRecord error)
        {
            if (error.FullyQualifiedErrorId.StartsWith("Modules_ModuleNotFound", StringComparison.Ordinal))
                Tell("lacks-module", $"{error.TargetObject}");
        }

        private static void Tell(string word, string name)
        {
            Rehearsal.Tell("at", ScriptPlace.Current());
            Rehearsal.Tell(word, name);
        }

        private static bool StandsAloneInTry()
        {
            if (RunningScript.Frames.FirstOrDefault()?.Position is not IScriptExtent position)
                return false;
            return RunningScript
                    .ScriptAt(position)
                    .Find(
                        node =>
                            node is TryStatementAst { Body.Statements: { Count: 1 } statements }
                            && statements[0] is PipelineAst or AssignmentStatementAst
                            && statements[0].Extent is var only
                            && (only.StartOffset, only.EndOffset) == (position.StartOffset, position.EndOffset),
                        true
                    ) != null;
        }
    }
}
