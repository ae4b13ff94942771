// What happens when the modules are imported. As a script it would take several times as long.
#nullable enable
using System;
using System.Collections.Generic;
using System.Globalization;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Reflection;
using System.Runtime.InteropServices;

namespace Wsfcsim
{
    public static class ModuleStart
    {
        private static readonly object Lock = new();
        private static bool _hasLibrary;

        /// <summary>Whether jobs and new runspaces must have the module Wsfcsim before their first line.</summary>
        internal static bool IsNeededInJobs => StandInFile.Name != "" || Library.IsRehearsal || WslGuard.IsOn;

        /// <summary>What the import of each module begins with. `modules` is their folder.</summary>
        public static void Begin(EngineIntrinsics context, string modules)
        {
            UserModules.Watch(context.InvokeCommand);
            DisplayedErrors.RememberDisplay(context.Host.UI);
            lock (Lock)
            {
                if (!_hasLibrary)
                    OpenLibrary(modules);
                _hasLibrary = true;
            }
        }

        /// <summary>Imports the module Wsfcsim: gives a runspace the commands and drives of a simulated host.</summary>
        public static void SimulateHost(EngineIntrinsics context)
        {
            SessionState state = context.SessionState;
            ModuleCommands.Define(state);
            PutOurProgramsFirst();
            if (!RuntimeInformation.IsOSPlatform(OSPlatform.Windows))
                ImitateWindows(state);
            if (StandInFile.Name != "")
                StandInFile.Run(state);
            if (Library.IsRehearsal || WslGuard.IsOn)
                RunningScript.InGlobalScope(StandInFile.PrepareJobs);
        }

        private static void ImitateWindows(SessionState state)
        {
            if (Library.IsRehearsal || Environment.GetEnvironmentVariable("OS") == "Windows_NT")
                HostVariables.SetPlatform();
            Windows.TypeNames.Replace();
            HostFolders.AddDrives(state.Drive, state.Provider.GetOne("FileSystem"), null);
            WindowsPaths.FindScripts(state.InvokeCommand);
            WSManProvider.AddDrive(state.Drive, state.Provider);
            RegistryProvider.AddDrive(state.Drive, state.Provider);
            WindowsPaths.Install();
            UpdateTypes(PlaceholderProperties.Types());
            if (Library.IsRehearsal && Question.AreAnswered)
            {
                UpdateTypes(QuestioningHost.KeyReading());
                Question.LookAtCluster();
            }
        }

        // Jobs and other runspaces have PowerShell's own Restart-Computer, which runs the program shutdown. Put a
        // harmless one first in PATH. This does not stop the versions of PowerShell that run /sbin/shutdown directly.
        private static void PutOurProgramsFirst()
        {
            string programs = Path.GetFullPath(Path.Combine(Library.Modules, "programs")),
                path = Environment.GetEnvironmentVariable("PATH") ?? "";
            if (!path.StartsWith(programs, StringComparison.Ordinal))
                path = programs + Path.PathSeparator + path;
            // PowerShell has put its own folder first, so a script that starts another pwsh would get one without the
            // modules.
            if (!string.IsNullOrEmpty(Environment.GetEnvironmentVariable("WSFCSIM_REHEARSAL")))
                path = Path.Combine(programs, "rehearsal") + Path.PathSeparator + path;
            Environment.SetEnvironmentVariable("PATH", path);
        }

        // Calling Update-TypeData by its name would import its module.
        internal static void UpdateTypes(object types)
        {
            Type? cmdlet = Assembly
                .Load("Microsoft.PowerShell.Commands.Utility")
                .GetType("Microsoft.PowerShell.Commands.UpdateTypeDataCommand", true);
            using var shell = PowerShell.Create(RunspaceMode.CurrentRunspace);
            shell
                .AddCommand(new CmdletInfo("Update-TypeData", cmdlet))
                .AddParameter("TypeData", types)
                .AddParameter("Force")
                .AddParameter("ErrorAction", ActionPreference.Stop)
                .Invoke();
        }

        // Opens libclusapi from a checkout's build folders, or else from the installation.
        private static void OpenLibrary(string modules)
        {
            string root = Path.GetFullPath(Path.Combine(modules, "..", "..")),
                installed = Path.GetFullPath(Path.Combine(root, "..", "lib"));
            IEnumerable<string> Folders()
            {
                yield return Path.Combine(root, "build", "release");
                yield return Path.Combine(root, "build", "profiled");
                yield return installed;
                if (Directory.Exists(installed))
                    foreach (
                        string folder in Directory.GetDirectories(installed).OrderBy(one => one, StringComparer.Ordinal)
                    )
                        yield return folder;
            }
            WindowsLineEnds.InstallIfWanted();
            SandboxNetwork.Watch();
            Library.Locate(modules, Folders().Select(folder => Path.Combine(folder, Library.Installed)));
            OpenCluster();
            if (HostFolders.IsBorrowed)
                AppDomain.CurrentDomain.ProcessExit += (sender, e) => HostDrives.Try(ReportAtExit);
            if (Environment.GetEnvironmentVariable("WSFCSIM_PROGRAM") != null || IsNeededInJobs)
                NewRunspaces.Watch();
            if (Library.IsRehearsal)
                Rehearsal.Begin();
        }

        // A script can hide the errors of its cmdlets, so wsfcsim does not let it start without a cluster. The
        // script's own child processes may need none, and cannot open a database that this process holds.
        private static void OpenCluster()
        {
            const string Variable = "WSFCSIM_NEEDS_CLUSTER";
            if (Library.BeginEarly() is string error && Environment.GetEnvironmentVariable(Variable) == "1")
            {
                Console.Error.WriteLine("wsfcsim: " + error);
                Environment.Exit(2);
            }
            Environment.SetEnvironmentVariable(Variable, null);
        }

        // Linux keeps only 8 bits of an exit code, so `wsfcsim remote` reads it from a file.
        internal static void ReportAtExit()
        {
            if (Environment.GetEnvironmentVariable("WSFCSIM_EXIT_FILE") is string file && File.Exists(file))
                File.WriteAllText(file, Environment.ExitCode.ToString(CultureInfo.InvariantCulture));
            HostDrives.ImportAtExit();
        }
    }
}
