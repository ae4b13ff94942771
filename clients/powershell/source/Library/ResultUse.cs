// Tells from a script's text whether it uses a cmdlet's output: whether it assigns, pipes or tests it.
#nullable enable
using System;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Language;

namespace Wsfcsim
{
    internal static class ResultUse
    {
        private enum Fate
        {
            Used,
            Unused,
            Returned, // to the caller of the function or script
        }

        private static readonly string[] Filters =  { "Where-Object", "where", "?" },
            BlockRunners =  { "ForEach-Object", "foreach", "%", "Invoke-Command", "icm" };

        /// <summary>False if the output is displayed or dropped, and if its way cannot be followed.</summary>
        internal static bool IsUsed(InvocationInfo call)
        {
            foreach (CallStackFrame frame in RunningScript.Frames)
            {
                if (frame.Position is not IScriptExtent position)
                    continue;
                if (!string.IsNullOrEmpty(position.File) && !ScriptPlace.IsUsers(position.File))
                    return false; // Pester drops what a test returns
                Ast? command = RunningScript.ScriptAt(position).Find(one => IsCall(one, call), true);
                Fate fate = command == null ? Fate.Unused : FateOf(command);
                if (fate != Fate.Returned)
                    return fate == Fate.Used;
                call = frame.InvocationInfo;
            }
            return false;
        }

        /// <summary>True if the running command, or one that has called it, has the redirection 2&gt;&amp;1.</summary>
        internal static bool AreErrorsMerged(InvocationInfo call)
        {
            foreach (CallStackFrame frame in RunningScript.Frames)
            {
                if (frame.Position is not IScriptExtent position)
                    continue;
                var command = RunningScript.ScriptAt(position).Find(one => IsCall(one, call), true) as CommandAst;
                if (command?.Redirections.Any(MergesErrors) == true)
                    return true;
                call = frame.InvocationInfo;
            }
            return false;
        }

        private static bool MergesErrors(RedirectionAst redirection) =>
            redirection is MergingRedirectionAst { FromStream: RedirectionStream.Error or RedirectionStream.All };

        private static bool IsCall(Ast ast, InvocationInfo call) =>
            ast is CommandAst
            && ast.Extent.StartLineNumber == call.ScriptLineNumber
            && ast.Extent.StartColumnNumber == call.OffsetInLine;

        private static bool IsNamed(Ast command, params string[] names) =>
            names.Contains((command as CommandAst)?.GetCommandName(), StringComparer.OrdinalIgnoreCase);

        private static bool IsWord(Ast name, params string[] words) =>
            words.Contains((name as StringConstantExpressionAst)?.Value, StringComparer.OrdinalIgnoreCase);

        private static bool IsCalculatedProperty(Ast value) =>
            value.Parent is HashtableAst table
            && table.KeyValuePairs.Any(pair =>
                pair.Item2 == value && IsWord(pair.Item1, "Expression", "Expr", "Exp", "Ex", "E")
            );

        private static bool IsInMethod(Ast part) =>
            part is ScriptBlockAst ? part.Parent?.Parent is FunctionMemberAst : IsInMethod(part.Parent);

        private static bool IsNull(Ast target) =>
            target is VariableExpressionAst variable
            && variable.VariablePath.UserPath.Equals("null", StringComparison.OrdinalIgnoreCase);

        private static Fate UsedUnless(bool isDropped) => isDropped ? Fate.Unused : Fate.Used;

        private static FileRedirectionAst? OutputFileOf(Ast ast) =>
            (ast as CommandBaseAst)
                ?.Redirections.OfType<FileRedirectionAst>()
                .FirstOrDefault(one => one.FromStream is RedirectionStream.Output or RedirectionStream.All);

        /// <summary>Follows the output of a part of the script outwards.</summary>
        private static Fate FateOf(Ast part)
        {
            if (OutputFileOf(part) is FileRedirectionAst redirection)
                return UsedUnless(IsNull(redirection.Location));
            return part.Parent switch
            {
                PipelineAst line when line.PipelineElements.Last() != part => UsedUnless(
                    IsNamed(line.PipelineElements[line.PipelineElements.IndexOf((CommandBaseAst)part) + 1], "Out-Null")
                ),
                AssignmentStatementAst assignment => UsedUnless(IsNull(assignment.Left)),
                ConvertExpressionAst cast => UsedUnless(cast.StaticType == typeof(void)),
                IfStatementAst or LabeledStatementAst when part is PipelineBaseAst => Fate.Used,
                ReturnStatementAst when IsInMethod(part) => Fate.Used, // a method drops all other output
                ScriptBlockAst block => FateOfBlock(block),
                ParenExpressionAst or SubExpressionAst or ArrayExpressionAst => FateOf(part.Parent),
                ExpressionAst or CommandAst or CommandParameterAst or ThrowStatementAst => Fate.Used,
                null => Fate.Unused,
                _ => FateOf(part.Parent),
            };
        }

        private static Fate FateOfBlock(ScriptBlockAst block) =>
            (block.Parent as ScriptBlockExpressionAst)?.Parent switch
            {
                CommandAst command when IsNamed(command, Filters) => Fate.Used,
                CommandAst command when IsNamed(command, BlockRunners) => FateOf(command),
                InvokeMemberExpressionAst call when IsWord(call.Member, "Where") => Fate.Used,
                InvokeMemberExpressionAst call when IsWord(call.Member, "ForEach") => FateOf(call),
                CommandExpressionAst value when IsCalculatedProperty(value.Parent) => Fate.Used,
                _ => Fate.Returned,
            };
    }
}
