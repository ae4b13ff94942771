// What PowerShell is running on this thread.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Language;
using System.Management.Automation.Runspaces;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    internal static class RunningScript
    {
        internal const BindingFlags AnyMember = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

        private static readonly ConditionalWeakTable<string, Ast> Scripts = new();
        private static readonly ConditionalWeakTable<IScriptExtent, string> Statements = new();

        /// <summary>The call stack, from the innermost frame.</summary>
        internal static IEnumerable<CallStackFrame> Frames => FramesOf(Runspace.DefaultRunspace);

        internal static IEnumerable<CallStackFrame> FramesOf(Runspace? runspace) =>
            runspace?.Debugger?.GetCallStack() ?? Array.Empty<CallStackFrame>();

        /// <summary>The running command, if it is a cmdlet or an advanced function.</summary>
        internal static PSCmdlet? Cmdlet => Internal(Processor, "Command") as PSCmdlet;

        internal static CommandInfo? Command => Internal(Processor, "CommandInfo") as CommandInfo;

        internal static SessionState? Session => Internal(Context, "SessionState") as SessionState;

        internal static object? Context => Internal(Runspace.DefaultRunspace, "ExecutionContext");

        private static object? Processor => Internal(Context, "CurrentCommandProcessor");

        /// <summary>
        /// The text of the statement at a frame's position. The position stays inside $( ), @( ) or @{ } while the
        /// expression around it is evaluated, as in @(Get-VM)[0].Name, so that expression is included.
        /// </summary>
        internal static string WholeStatement(IScriptExtent position) => Statements.GetValue(position, Widen);

        /// <summary>Whether this statement waits for one of its own cmdlets, so that no script code runs.</summary>
        internal static bool RunsOwnCmdlet(IScriptExtent position)
        {
            if (Command is not CmdletInfo || Cmdlet?.MyInvocation is not { } call)
                return false;
            (int, int) start = (call.ScriptLineNumber, call.OffsetInLine);
            return call.ScriptName == (position.File ?? "")
                && position.Text.Contains(call.InvocationName)
                && start.CompareTo((position.StartLineNumber, position.StartColumnNumber)) >= 0
                && start.CompareTo((position.EndLineNumber, position.EndColumnNumber)) < 0;
        }

        /// <summary>Whether the position is in a loop over all properties of an object, whatever their names.</summary>
        internal static bool IsInLoopOverProperties(IScriptExtent position)
        {
            for (Ast? outer = AstAt(position); outer != null; outer = outer.Parent)
            {
                Ast? source = outer switch
                {
                    ForEachStatementAst loop => loop.Condition,
                    CommandAst { Parent: PipelineAst line } when line.PipelineElements[0] != outer => line,
                    _ => null,
                };
                if (source != null && ListsProperties(source, outer))
                    return true;
            }
            return false;
        }

        // The list may also be a variable that was assigned before.
        private static bool ListsProperties(Ast source, Ast loop)
        {
            int length =
                Math.Min(
                    source.Extent.EndOffset,
                    source is PipelineAst { Parent: not ForEachStatementAst } ? loop.Extent.StartOffset : int.MaxValue
                ) - source.Extent.StartOffset;
            string text = source.Extent.Text.Substring(0, length),
                variable = Regex.Escape(Regex.Match(text, @"^\$\w+").Value),
                before = source.Extent.StartScriptPosition.GetFullScript().Substring(0, source.Extent.StartOffset);
            if (variable != "")
                text += Regex.Matches(before, "(?i)" + variable + @"\s*=.*").Cast<Match>().LastOrDefault();
            return Regex.IsMatch(text, @"(?i)\.psobject\.Properties(?!\s*\[)|\b(Get-Member|gm)\b");
        }

        /// <summary>The whole script that has this position.</summary>
        internal static Ast ScriptAt(IScriptExtent position) =>
            Scripts.GetValue(position.StartScriptPosition.GetFullScript() ?? "", text =>
                Parser.ParseInput(text, out _, out _)
            );

        private static Ast? AstAt(IScriptExtent position)
        {
            bool IsThere(Ast one) =>
                one.Extent.StartOffset == position.StartOffset && one.Extent.EndOffset == position.EndOffset;
            return ScriptAt(position).Find(IsThere, true);
        }

        private static string Widen(IScriptExtent position)
        {
            IScriptExtent whole = position;
            for (Ast? outer = AstAt(position); outer is not (null or ScriptBlockAst); outer = outer.Parent)
                if (outer is PipelineAst or CommandExpressionAst)
                    whole = outer.Extent;
            return whole.Text;
        }

        /// <summary>Runs an action as if at the prompt, although a module or a function may be running.</summary>
        internal static void InGlobalScope(Action action)
        {
            object? top = Internal(Context, "TopLevelSessionState"),
                state = Internal(Context, "EngineSessionState"),
                scope = Internal(top, "CurrentScope");
            SetInternal(Context, "EngineSessionState", top);
            SetInternal(top, "CurrentScope", Internal(top, "GlobalScope"));
            try
            {
                action();
            }
            finally
            {
                SetInternal(top, "CurrentScope", scope);
                SetInternal(Context, "EngineSessionState", state);
            }
        }

        internal static void SetInternal(object? owner, string property, object? value) =>
            owner?.GetType().GetProperty(property, AnyMember)?.SetValue(owner, value);

        /// <summary>Reads a property that PowerShell does not publish. Null if this version lacks it.</summary>
        internal static object? Internal(object? owner, string property)
        {
            for (Type? type = owner?.GetType(); type != null; type = type.BaseType)
                if (type.GetProperty(property, AnyMember | BindingFlags.DeclaredOnly) is PropertyInfo found)
                    return found.GetValue(owner);
            return null;
        }
    }
}
