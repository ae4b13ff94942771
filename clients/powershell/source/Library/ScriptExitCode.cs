// `pwsh -File` lets the first script that starts set the exit code. With #Requires, that would be a module's script.
#nullable enable
using System;
using System.Management.Automation;
using System.Reflection;

namespace Wsfcsim
{
    internal static class ScriptExitCode
    {
        /// <summary>Called when a script has been found. Imports its required modules before it starts.</summary>
        internal static void Keep(ExternalScriptInfo script)
        {
            const string SetsExitCode = "ScriptCommandProcessorShouldRethrowExit";
            object? context = RunningScript.Context;
            if (RunningScript.Internal(context, SetsExitCode) is not true)
                return;
            RunningScript.SetInternal(context, SetsExitCode, false);
            try
            {
                MethodInfo? import = RunningScript
                    .Internal(context, "CommandDiscovery")
                    ?.GetType()
                    .GetMethod("VerifyRequiredModules", BindingFlags.NonPublic | BindingFlags.Static);
                object?[] arguments = { script, context };
                Array.Resize(ref arguments, import?.GetParameters().Length ?? 0); // later versions have options
                import?.Invoke(null, arguments);
            }
            catch (TargetInvocationException)
            {
                // PowerShell meets the error again, and reports it in its own way.
            }
            finally
            {
                RunningScript.SetInternal(context, SetsExitCode, true);
            }
        }
    }
}
