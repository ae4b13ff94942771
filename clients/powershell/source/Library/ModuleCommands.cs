// The functions and aliases of the module Wsfcsim. compile.ps1 adds what Wsfcsim/Commands.ps1 returned when the
// assembly was compiled.
#nullable enable
using System.Collections;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Reflection;
using System.Runtime.InteropServices;

namespace Wsfcsim
{
    internal static partial class ModuleCommands
    {
        private static readonly object Lock = new();

        // PowerShell defines its own functions so, and parses each when it is first used.
        private static readonly MethodInfo? CreateUnparsed = typeof(ScriptBlock).GetMethod(
            "CreateDelayParsedScriptBlock",
            BindingFlags.NonPublic | BindingFlags.Static,
            null,
            new[] { typeof(string), typeof(bool) },
            null
        );

        // Every runspace imports the module again, and Ansible opens several for each task.
        private static Command[]? _commands;

        private sealed class Command
        {
            internal Command(CommandTypes type, string name, string definition)
            {
                Path = (type == CommandTypes.Alias ? "Alias::" : "Function::") + name;
                Value =
                    type == CommandTypes.Alias
                        ? definition
                        : CreateUnparsed?.Invoke(null, new object[] { definition, false })
                            ?? ScriptBlock.Create(definition);
            }

            internal string Path { get; }

            internal object Value { get; }
        }

        /// <summary>Defines them in the module that is being imported.</summary>
        internal static void Define(SessionState state, string scope = "script:")
        {
            lock (Lock)
                _commands ??= IsCompiledFor(state) ? Compiled() : Generate(state);
            foreach (Command command in _commands)
            {
                object value = command.Value is ScriptBlock body
                    ? state.Module.NewBoundScriptBlock(body)
                    : command.Value;
                state.InvokeProvider.Item.Set(
                    new[] { command.Path.Replace("Function::", "Function::" + scope) },
                    value,
                    force: true,
                    literalPath: true
                );
            }
        }

        // The parameters of PowerShell's cmdlets depend on its platform and version, but not on its patch level.
        private static bool IsCompiledFor(SessionState state)
        {
            string version = $"{((IDictionary)state.PSVariable.GetValue("PSVersionTable"))["PSVersion"]}";
            return CompiledOnWindows == RuntimeInformation.IsOSPlatform(OSPlatform.Windows)
                && WithoutPatch(version) == WithoutPatch(CompiledVersion);
        }

        // Previews, such as 7.7.0-preview.2, differ from one another.
        private static string WithoutPatch(string version) =>
            version.Contains('-') ? version : version.Substring(0, version.LastIndexOf('.'));

        private static Command[] Generate(SessionState state) =>
            state
                .InvokeCommand.InvokeScript(
                    state,
                    ScriptBlock.Create("& $args[0]"),
                    Path.Combine(Library.Modules, "Wsfcsim", "Commands.ps1")
                )
                .Select(result => (CommandInfo)result.BaseObject)
                .Select(command => new Command(command.CommandType, command.Name, command.Definition))
                .ToArray();
    }
}
