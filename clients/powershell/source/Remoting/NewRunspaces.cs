// Imports the module Wsfcsim into every runspace that a script opens, as Ansible does for each of its modules. Such a
// runspace would otherwise have no drive C:, and the Restart-Computer of the real computer.
#nullable enable
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Wsfcsim
{
    internal static class NewRunspaces
    {
        private static readonly ConditionalWeakTable<Runspace, object> Known = new();

        /// <summary>
        /// PowerShell has no event for a new runspace. But every default session state shares the entries of its
        /// built-in variables, and a runspace validates them while it opens. If a later version lacks the members that
        /// this needs, new runspaces stay as they are.
        /// </summary>
        internal static void Watch()
        {
            var builtIn =
                typeof(InitialSessionState)
                    .GetField("BuiltInVariables", BindingFlags.NonPublic | BindingFlags.Static)
                    ?.GetValue(null) as IEnumerable<SessionStateVariableEntry>;
            builtIn
                ?.FirstOrDefault(one => one.Name == "FormatEnumerationLimit")
                ?.Attributes.Add(new OpeningAttribute());
        }

        /// <summary>For a runspace that gets the simulated commands in another way.</summary>
        internal static void Exempt(Runspace runspace) => Known.Add(runspace, runspace);

        /// <summary>The runspaces of this process.</summary>
        internal static IEnumerable<Runspace> All =>
            typeof(Runspace).GetProperty("RunspaceList", BindingFlags.NonPublic | BindingFlags.Static)?.GetValue(null)
                as IEnumerable<Runspace>
            ?? [];

        private sealed class OpeningAttribute : ValidateArgumentsAttribute
        {
            protected override void Validate(object arguments, EngineIntrinsics engineIntrinsics)
            {
                foreach (Runspace runspace in All)
                {
                    object mark = new();
                    if (
                        runspace.RunspaceStateInfo.State == RunspaceState.Opening
                        && runspace.ConnectionInfo == null
                        && Known.GetValue(runspace, _ => mark) == mark
                    )
                        runspace.StateChanged += AddModule;
                }
            }
        }

        // A runspace imports the modules of its session state after it has reported that it is open. A restricted
        // one could not run the module's script.
        private static void AddModule(object? sender, RunspaceStateEventArgs change)
        {
            InitialSessionState? state = (sender as Runspace)?.InitialSessionState;
            string module = Path.Combine(Library.Modules, "Wsfcsim", "Wsfcsim.psd1");
            if (
                change.RunspaceStateInfo.State != RunspaceState.Opened
                || state?.LanguageMode != PSLanguageMode.FullLanguage
                || state.Commands["Import-Module"].Count == 0
            )
                return;
            lock (Known)
                if (!state.Modules.Any(one => one.Name == module))
                    state.ImportPSModule(new[] { module });
        }
    }
}
