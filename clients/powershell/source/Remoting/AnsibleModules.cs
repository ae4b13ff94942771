// Replaces the parts of Ansible's modules that call Windows itself by the scripts in the folder "ansible".
#nullable enable
using System.Collections;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    public static class AnsibleModules
    {
        // Functions of Ansible's shared code. Each has a script of its name.
        private static readonly string[] Utilities =
        {
            "Add-CSharpType",
            "Get-WinPSModulePath",
            "Resolve-ExecutablePath",
            "Run-Command",
            "Start-AnsibleWindowsProcess",
        };

        // The module has checked its arguments when it first calls this function. Its script then takes over, and ends
        // the module.
        private static readonly (string Module, string Function)[] WholeModules =
        {
            ("setup", "Add-CSharpType"),
            ("win_service", "Get-ServiceFromName"),
            ("win_stat", "Load-LinkUtils"),
            ("win_stat", "Get-FileInfo"), // for versions that skip the other one outside Windows
        };

        private static readonly ConditionalWeakTable<Runspace, string> Names = new();

        /// <summary>The C# that this process has compiled for Ansible.</summary>
        public static ISet<string> Compiled { get; } = new HashSet<string>();

        /// <summary>The name of the module that this runspace runs, without its collection. Null if none.</summary>
        internal static string? Current =>
            Runspace.DefaultRunspace is Runspace runspace && Names.TryGetValue(runspace, out string? name)
                ? name
                : null;

        // A module removes its name from its arguments when it checks them. Its wrapper looks up commands before that.
        private static void NoteName()
        {
            if (
                Current == null
                && RunningScript.Session?.PSVariable.GetValue("global:complex_args") is object given
                && PSObject.AsPSObject(given).BaseObject is IDictionary arguments
                && arguments["_ansible_module_name"] is object name
            )
            {
                Names.Add(Runspace.DefaultRunspace, $"{name}".Split('.').Last());
                if (Current == "win_updates")
                    Gaps.Record(GapKind.Module, "Ansible's win_updates");
            }
        }

        /// <summary>Call it for every command that is looked up. Null if the command stays.</summary>
        internal static ScriptBlock? StandIn(CommandInfo? command)
        {
            if (!HostFolders.IsBorrowed)
                return null;
            NoteName();
            if (command is not FunctionInfo function)
                return null;
            bool isUtility =
                Utilities.Contains(function.Name)
                && Regex.IsMatch(
                    function.ModuleName,
                    @"^Ansible\.ModuleUtils\.|module_utils\.(Process|_PSModulePath)",
                    RegexOptions.IgnoreCase
                );
            string? name =
                WholeModules.Contains((Current ?? "", function.Name)) ? Current
                : isUtility ? function.Name
                : null;
            if (name == null)
                return null;
            string file = Path.Combine(Library.Modules, "ansible", name + ".ps1");
            CommandInfo? script = RunningScript.Session?.InvokeCommand.GetCommand(file, CommandTypes.ExternalScript);
            return (script as ExternalScriptInfo)?.ScriptBlock; // "exit" in a script file would end only that file
        }

        /// <summary>Records that an argument of the running module is not modelled, and returns a message.</summary>
        public static string RecordGap(string argument)
        {
            Gaps.Record(GapKind.Parameter, $"{argument} of Ansible's {Current}");
            return $"'{argument}' of {Current} is not modelled.";
        }

        /// <summary>The path that a file has for the host, from its real path or its PSPath.</summary>
        public static string WindowsPath(string path)
        {
            string real = Regex.Replace(path, "^.*::", "");
            return HostFolders.WindowsPath(real, Library.Computer) ?? real;
        }
    }
}
