// Tells a session at which a person types from one that runs a script and ends.
#nullable enable
using System;
using System.Reflection;

namespace Wsfcsim
{
    internal static class ConsolePrompt
    {
        /// <summary>It is false if PowerShell lacks the private members, so that a gap then fails the run.</summary>
        internal static readonly bool IsShown = !Console.IsInputRedirected && StaysOpen();

        private static bool StaysOpen()
        {
            object? arguments = Type.GetType("Microsoft.PowerShell.ConsoleHost, Microsoft.PowerShell.ConsoleHost")
                ?.GetField("s_cpp", BindingFlags.Static | BindingFlags.NonPublic)
                ?.GetValue(null);
            return arguments?.GetType().GetProperty("NoExit", RunningScript.AnyMember)?.GetValue(arguments) is true;
        }
    }
}
