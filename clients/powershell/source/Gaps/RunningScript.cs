// What PowerShell is running on this thread.
#nullable enable
using System;
using System.Collections.Generic;
using System.Management.Automation;
using System.Management.Automation.Language;
using System.Management.Automation.Runspaces;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Wsfcsim
{
    internal static class RunningScript
    {
        internal const BindingFlags AnyMember = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

        private static readonly ConditionalWeakTable<string, Ast> Scripts = new();
        private static readonly ConditionalWeakTable<IScriptExtent, string> Statements = new();

        /// <summary>The call stack, from the innermost frame.</summary>
        internal static IEnumerable<CallStackFrame> Frames =>
            Runspace.DefaultRunspace?.Debugger?.GetCallStack() ?? Array.Empty<CallStackFrame>();

        /// <summary>The running command, if it is a cmdlet or an advanced function.</summary>
        internal static PSCmdlet? Cmdlet => Internal(Processor, "Command") as PSCmdlet;

        internal static CommandInfo? Command => Internal(Processor, "CommandInfo") as CommandInfo;

        private static object? Processor =>
            Internal(Internal(Runspace.DefaultRunspace, "ExecutionContext"), "CurrentCommandProcessor");

        /// <summary>
        /// The text of the statement at a frame's position. The position stays inside $( ), @( ) or @{ } while the
        /// expression around it is evaluated, as in @(Get-VM)[0].Name, so that expression is included.
        /// </summary>
        internal static string WholeStatement(IScriptExtent position) => Statements.GetValue(position, Widen);

        private static string Widen(IScriptExtent position)
        {
            Ast script = Scripts.GetValue(position.StartScriptPosition.GetFullScript() ?? "", text =>
                Parser.ParseInput(text, out _, out _)
            );
            bool IsThere(Ast one) =>
                one.Extent.StartOffset == position.StartOffset && one.Extent.EndOffset == position.EndOffset;
            IScriptExtent whole = position;
            for (Ast? outer = script.Find(IsThere, true); outer is not (null or ScriptBlockAst); outer = outer.Parent)
                if (outer is PipelineAst or CommandExpressionAst)
                    whole = outer.Extent;
            return whole.Text;
        }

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
