// Lets a user's function, module or mock win over the modules of replaceable_module.ps1. By PowerShell's own rules, an
// alias hides a function, an import overwrites one, and two modules of one name are both loaded.
#nullable enable
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    public static class ReplaceableModules
    {
        private const string OwnFunctionsVariable = "wsfcsimFunctions";
        private static readonly string[] Names = { "PSWindowsUpdate", "ScheduledTasks", "WsfcsimEventLog" };

        /// <summary>Whether any runspace has imported one of the modules. Until then, look-ups cost nothing.</summary>
        public static bool WasImported { get; set; }

        private static bool IsOurs(PSModuleInfo? module) =>
            module != null
            && Names.Contains(module.Name)
            && Path.GetDirectoryName(module.ModuleBase) == Library.Modules;

        private static IEnumerable<CommandInfo> Visible(SessionState state, string drive) =>
            state.InvokeProvider.ChildItem.Get(drive, false).Select(item => (CommandInfo)item.BaseObject);

        private static CommandInfo[] OwnFunctions(PSModuleInfo module) =>
            module.SessionState.PSVariable.GetValue(OwnFunctionsVariable) as CommandInfo[]
            ?? Array.Empty<CommandInfo>();

        private static void Define(SessionState state, string path, object? value) =>
            state.InvokeProvider.Item.Set(new[] { path }, value, force: true, literalPath: true);

        private static CommandInfo? UsersCommand(string name, CommandTypes type) =>
            RunningScript
                .Session?.InvokeCommand.GetCommands(name, type, false)
                .FirstOrDefault(one => !IsOurs(one.Module));

        // In a module that has imported ours, our function hides a global one.
        private static CommandInfo? UsersFunction(string name) =>
            UsersCommand(name, CommandTypes.Function | CommandTypes.Filter)
            ?? UsersCommand("global:" + name, CommandTypes.Function | CommandTypes.Filter);

        private static List<PSModuleInfo> Loaded(params string[] names) =>
            UserModules.Run("Get-Module", new() { ["Name"] = names, ["All"] = true });

        private static void Unload(PSModuleInfo module) =>
            UserModules.Run(
                "Remove-Module",
                new()
                {
                    ["ModuleInfo"] = module,
                    ["Force"] = true,
                    ["WhatIf"] = false,
                    ["Confirm"] = false,
                    ["Verbose"] = false,
                }
            );

        // --- imports ---

        /// <summary>Defines an alias of a module's function, and a copy of the function with that name.</summary>
        public static void AddAlias(SessionState module, string alias, string function)
        {
            Define(module, "Function::script:" + alias, module.PSVariable.GetValue("function:" + function));
            Define(module, "Alias::" + alias, function);
        }

        /// <summary>Notes the functions of a module during its import, and returns the names to export.</summary>
        public static string[] Register(SessionState module)
        {
            module.PSVariable.Set(
                OwnFunctionsVariable,
                Visible(module, "Function:")
                    .Where(one => one.Module == module.Module && one.Name.Contains('-'))
                    .ToArray()
            );
            return FreeNames(module.Module);
        }

        // A command with a stand-in is exported too, so that the stand-in can call MODULE\NAME.
        private static string[] FreeNames(PSModuleInfo module)
        {
            var global = new List<CommandInfo>();
            SessionState state = module.SessionState;
            RunningScript.InGlobalScope(() =>
                global.AddRange(Visible(state, "Function:").Concat(Visible(state, "Alias:")))
            );
            IEnumerable<string> taken = global
                .Where(one => !IsOurs(one.Module) && !StandIn.All(StandInKind.Command, one.Name).Any())
                .Select(one => one.Name);
            return OwnFunctions(module).Select(one => one.Name).Except(taken, StandIn.AnyCase).ToArray();
        }

        internal static void WatchImports(CmdletInfo importModule) =>
            MissingNames.AddAttribute<ArgumentTransformationAttribute>(
                importModule,
                "Name",
                "ArgumentTransformation",
                new UsersFirstAttribute()
            );

        private sealed class UsersFirstAttribute : ArgumentTransformationAttribute
        {
            public override object? Transform(EngineIntrinsics engineIntrinsics, object? inputData) =>
                StandIn.Bare(inputData) is object[] names
                    ? names.Select(PrepareImport).ToArray()
                    : PrepareImport(inputData);
        }

        // Returns what to import for a name or path, so that -Force and -PassThru apply to the user's module.
        private static object? PrepareImport(object? given)
        {
            string name = Path.GetFileNameWithoutExtension($"{given}");
            if (!Names.Contains(name, StandIn.AnyCase))
                return given;
            // A loaded module would export the same commands again, whatever the user has defined or removed since.
            if (
                WasImported
                && Loaded(name).Find(IsOurs) is PSModuleInfo ours
                && !new HashSet<string>(FreeNames(ours)).SetEquals(ours.ExportedCommands.Keys)
            )
                Unload(ours);
            return name == $"{given}" ? UserModules.Namesake(name) ?? given : given;
        }

        // --- look-ups ---

        /// <summary>Called whenever PowerShell has found a command.</summary>
        internal static void GiveWay(CommandLookupEventArgs lookup)
        {
            CommandInfo command = lookup.Command;
            string name = command is AliasInfo ? command.Definition : command.Name;
            if (name is "Get-Module" or "Get-Command" or "InModuleScope" or "Mock")
                RemoveDuplicates();
            // MODULE\NAME is always the original.
            else if (IsOurs(command.Module) && name.Contains('-') && !lookup.CommandName.Contains('\\'))
                PreferUsers(lookup);
        }

        // Removes our modules and aliases that have the name of a user's. PowerShell imports them again when needed.
        private static void RemoveDuplicates()
        {
            List<PSModuleInfo> loaded = Loaded(Names);
            foreach (PSModuleInfo ours in loaded.Where(IsOurs))
                if (loaded.Any(one => !IsOurs(one) && StandIn.AnyCase.Equals(one.Name, ours.Name)))
                    Unload(ours);
                else
                    foreach (string alias in ours.ExportedAliases.Keys)
                        if (UsersFunction(alias) != null && UsersCommand(alias, CommandTypes.Alias) == null)
                            Define(RunningScript.Session!, "Alias::" + alias, null);
        }

        private static void PreferUsers(CommandLookupEventArgs lookup)
        {
            string name = lookup.Command.Name;
            if (UsersFunction(name) == null && StandIn.Find(StandInKind.Command, name, StandIn.Here) is StandIn standIn)
                Define(RunningScript.Session!, "Function::global:" + name, standIn.Value); // our import has replaced it
            if ((UsersFunction(name) ?? UserModules.Replacement(name)) is CommandInfo users)
                lookup.Command = users;
            else if (lookup.Command is AliasInfo alias && NeedsOwnMock(alias))
                lookup.Command = OwnFunctions(lookup.Command.Module).First(one => one.Name == name);
        }

        // Pester mocks the target of an alias, as with the real module. But a test that was written for stubs mocks
        // both Get-WindowsUpdate and Install-WindowsUpdate, perhaps in a loop, and expects two answers.
        private static bool NeedsOwnMock(AliasInfo alias)
        {
            CallStackFrame? test = RunningScript
                .Frames.SkipWhile(frame => frame.FunctionName != "Mock")
                .ElementAtOrDefault(1);
            if (test?.Position?.StartScriptPosition.GetFullScript() is not string file)
                return false;
            bool IsMocked(string name) => Regex.IsMatch(file, $@"(?i)\bMock\s[^{{;\n]*\b{name}\b");
            return !IsMocked(alias.Name)
                || IsMocked(alias.Definition)
                || alias.Module.ExportedAliases.Values.Any(other =>
                    other.Name != alias.Name && other.Definition == alias.Definition && IsMocked(other.Name)
                );
        }
    }
}
