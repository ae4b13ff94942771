// Lets a module in PSModulePath replace a cmdlet that is not modelled. PowerShell would not look for one, because a
// command of that name is already loaded.
#nullable enable
using System;
using System.Collections.Concurrent;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    /// <summary>A cmdlet that has Windows' parameters and nothing behind them.</summary>
    internal interface IUnmodelledCommand
    {
        /// <summary>Whether its parameters were bound, and its gap is recorded.</summary>
        bool HasBegun { get; }
    }

    public static class UserModules
    {
        private static readonly ConcurrentDictionary<string, ((DateTime, long) Version, string Text)> Texts = new();

        /// <summary>Whether a script has used Update-TypeData. Looking for its members is slow.</summary>
        internal static bool MayHaveTypeData { get; private set; }

        /// <summary>Takes effect in the runspace of `commands`.</summary>
        public static void Watch(CommandInvocationIntrinsics commands)
        {
            commands.PostCommandLookupAction -= Replace;
            commands.PostCommandLookupAction += Replace;
        }

        private static void Replace(object? sender, CommandLookupEventArgs lookup)
        {
            RealFolderGuard.NoteCommand(lookup.Command);
            if (ReplaceableModules.WasImported)
                ReplaceableModules.GiveWay(lookup);
            if (WslGuard.IsOn)
                WslGuard.Examine(lookup);
            if (StandIn.Exist)
                StandInFile.Redirect(lookup);
            if (Library.IsRehearsal)
                Rehearsal.Prepare(lookup);
            if (lookup.Command is ExternalScriptInfo script)
                ScriptExitCode.Keep(script);
            JobCmdlets.Prepare(lookup);
            if (AnsibleModules.StandIn(lookup.Command) is ScriptBlock standIn)
                lookup.CommandScriptBlock = standIn;
            if (
                lookup.Command
                    is AliasInfo
                    {
                        ModuleName: "FailoverClusters" or "Hyper-V" or "Wsfcsim.PowerShell",
                        ResolvedCommand: CmdletInfo meant
                    }
                && typeof(IUnmodelledCommand).IsAssignableFrom(meant.ImplementingType)
            )
                lookup.Command = Replacement(meant.Name) ?? lookup.Command;
            if (lookup.Command is not CmdletInfo cmdlet)
                return;
            if (cmdlet.Name == "Update-TypeData")
                MayHaveTypeData = true;
            if (ModuleStart.IsNeededInJobs || (cmdlet.Name == "Start-Job" && NewComObjectCommand.IsNeeded))
                StandInFile.Watch(cmdlet);
            if (cmdlet.ImplementingType == typeof(Microsoft.PowerShell.Commands.ImportModuleCommand))
            {
                MissingNames.WatchImports(cmdlet);
                ReplaceableModules.WatchImports(cmdlet);
            }
            else if (typeof(IUnmodelledCommand).IsAssignableFrom(cmdlet.ImplementingType))
                lookup.Command = Replacement(cmdlet.Name) ?? cmdlet;
            else if (cmdlet.ImplementingType?.FullName == "Microsoft.PowerShell.Commands.NewObjectCommand")
                lookup.Command = NewComObjectCommand.Choose(cmdlet);
            else
                MissingNames.NoteLocalAnswer(cmdlet);
        }

        /// <summary>The folder of a user's module that has the name of one of ours, or null.</summary>
        public static string? Namesake(string ours) =>
            Folders()
                .FirstOrDefault(one =>
                    StandIn.AnyCase.Equals(Path.GetFileName(one), Path.GetFileName(ours)) && IsUsers(one)
                );

        /// <summary>The folder of every module in PSModulePath.</summary>
        internal static IEnumerable<string> Folders() =>
            (Environment.GetEnvironmentVariable("PSModulePath") ?? "")
                .Split(Path.PathSeparator)
                .SelectMany(root => Readable(() => Directory.GetDirectories(root)) ?? Array.Empty<string>());

        internal static T? Readable<T>(Func<T> read)
            where T : class
        {
            try
            {
                return read();
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
            {
                return null;
            }
        }

        // The real modules of a Windows computer must never answer for a simulated host.
        private static bool IsUsers(string folder) =>
            Path.GetFileName(folder).ToUpperInvariant() is not ("HYPER-V" or "FAILOVERCLUSTERS" or "WSFCSIM")
            && !File.Exists($"{folder}/../windows_module.ps1") // ours, or those of another installation
            && folder.IndexOf(@"\System32\", StringComparison.OrdinalIgnoreCase) < 0;

        // Users can install further modules in PowerShell's own folder, so the name counts too.
        private static bool ComesWithPowerShell(string folder) =>
            Path.GetDirectoryName(folder) == $"{Path.GetDirectoryName(typeof(PSObject).Assembly.Location)}/Modules"
            && Regex.IsMatch(Path.GetFileName(folder), @"^(Microsoft\.PowerShell\.|PackageManagement$|PowerShellGet$)");

        private static string TextOf(string path)
        {
            var file = new FileInfo(path);
            var version = (file.LastWriteTimeUtc, file.Exists ? file.Length : 0);
            if (!Texts.TryGetValue(path, out var known) || known.Version != version)
                Texts[path] = known = (version, Readable(() => File.ReadAllText(path)) ?? "");
            return known.Text;
        }

        // A manifest that lists its functions and aliases without wildcards makes the module's code irrelevant.
        private static IEnumerable<string> FilesWithNames(string place, string module)
        {
            string manifest = $"{place}/{module}.psd1";
            bool Lists(string kind) => Regex.IsMatch(TextOf(manifest), $@"(?im)^\s*{kind}ToExport\s*=[^=*?[$]*(=|\z)");
            return Lists("Functions") && Lists("Aliases")
                ? new[] { manifest }
                : Readable(() => Directory.GetFiles(place, "*.ps?1")) ?? Array.Empty<string>();
        }

        // Listing a module's commands is slow, so only those are asked whose files contain the name.
        private static bool Mentions(string folder, string name) =>
            !ComesWithPowerShell(folder)
            && (Readable(() => Directory.GetDirectories(folder)) ?? Array.Empty<string>())
                .Append(folder)
                .SelectMany(place => FilesWithNames(place, Path.GetFileName(folder)))
                .Any(file => TextOf(file).Contains(name, StringComparison.OrdinalIgnoreCase));

        internal static List<PSModuleInfo> Run(string command, Dictionary<string, object> parameters)
        {
            using PowerShell shell = PowerShell.Create(RunspaceMode.CurrentRunspace);
            return shell
                .AddCommand(@"Microsoft.PowerShell.Core\" + command)
                .AddParameters(parameters)
                .Invoke<PSModuleInfo>()
                .ToList();
        }

        internal static CommandInfo? Replacement(string name)
        {
            string[] callers = RunningScript.Frames.Select(frame => frame.ScriptName ?? "").ToArray();
            foreach (string folder in Folders().Where(one => IsUsers(one) && Mentions(one, name)))
            {
                PSModuleInfo? module = Run(
                        "Get-Module",
                        new() { ["Name"] = Path.GetFileName(folder), ["ListAvailable"] = true }
                    )
                    .Find(one => one.ExportedCommands.ContainsKey(name));
                // The module's own function may call the cmdlet that it replaces.
                if (
                    module == null
                    || callers.Any(file =>
                        file.StartsWith(module.ModuleBase + Path.DirectorySeparatorChar, StringComparison.Ordinal)
                    )
                )
                    continue;
                // Only this command is imported, so that the module's others hide no cmdlet that works.
                PSModuleInfo imported = Run(
                        "Import-Module",
                        new()
                        {
                            ["Name"] = module.Path,
                            ["Function"] = name,
                            ["Cmdlet"] = name,
                            ["Global"] = true,
                            ["PassThru"] = true,
                            ["DisableNameChecking"] = true,
                            ["ErrorAction"] = ActionPreference.Stop,
                        }
                    )
                    .Last();
                if (imported.ExportedCommands.TryGetValue(name, out CommandInfo? command))
                    // Outside its module, an alias could lead to our command.
                    return
                        command is AliasInfo
                        && imported.ExportedCommands.TryGetValue(command.Definition, out CommandInfo? meant)
                        ? meant
                        : command;
            }
            return null;
        }
    }
}
