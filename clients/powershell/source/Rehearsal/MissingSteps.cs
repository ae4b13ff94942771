// Tells a rehearsal of the commands, modules and files that a script needs and does not find
// (sim/rehearsal/rehearsal_steps.h).
#nullable enable
using System;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Language;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    internal static class MissingSteps
    {
        private const string Silenced = @"\s-(ErrorAction|EA)[:\s]+['""]?(SilentlyContinue|Ignore|0)\b|[2*]>\s*\$null";

        /// <summary>A script that hides the error, or has a `try` just for it, can do without the command.</summary>
        internal static void HearCommand(string name)
        {
            HearPath(name);
            if (!MissingNames.StatementHas(Silenced) && !StandsAloneInTry())
                Tell("lacks-command", name);
        }

        /// <summary>Import-Module throws nothing, so a missing module is known only from its displayed error.</summary>
        internal static void HearDisplayed(ErrorRecord error)
        {
            if (!error.FullyQualifiedErrorId.StartsWith("Modules_ModuleNotFound", StringComparison.Ordinal))
                return;
            HearPath($"{error.TargetObject}");
            Tell("lacks-module", $"{error.TargetObject}");
        }

        /// <summary>The sandbox may have hidden the file that such an exception names.</summary>
        internal static void HearException(Exception exception)
        {
            if (exception is ItemNotFoundException item)
                HearPath(item.ItemName);
            else if (exception is FileNotFoundException or DirectoryNotFoundException)
                HearPath(Regex.Match(exception.Message, "(?<=').+(?=')").Value);
        }

        private static void HearPath(string? name)
        {
            string path = (name ?? "").Replace('\\', '/');
            if (path.Contains('/') && !path.Contains('\0') && ScriptPlace.Current() != "")
                Rehearsal.Tell("absent", Path.GetFullPath(path));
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
