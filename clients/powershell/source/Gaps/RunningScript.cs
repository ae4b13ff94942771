// What PowerShell is running on this thread.
#nullable enable
using System;
using System.Collections.Generic;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Reflection;

namespace Wsfcsim
{
    internal static class RunningScript
    {
        internal const BindingFlags AnyMember = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

        /// <summary>The call stack, from the innermost frame.</summary>
        internal static IEnumerable<CallStackFrame> Frames =>
            Runspace.DefaultRunspace?.Debugger?.GetCallStack() ?? Array.Empty<CallStackFrame>();

        /// <summary>The running command, if it is a cmdlet or an advanced function.</summary>
        internal static PSCmdlet? Cmdlet => Internal(Processor, "Command") as PSCmdlet;

        internal static CommandInfo? Command => Internal(Processor, "CommandInfo") as CommandInfo;

        private static object? Processor =>
            Internal(Internal(Runspace.DefaultRunspace, "ExecutionContext"), "CurrentCommandProcessor");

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
