// The folders and environment variables that scripts expect on every Windows host.
#nullable enable
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    internal static class WindowsFolders
    {
        internal const string ConfigurationFiles = "the configuration files of VMs";
        internal const string Profile = @"C:\Users\Administrator";
        private const string Temporary = @"C:\Windows\Temp";

        private static readonly string[] Folders =
        {
            @"C:\Temp",
            @"C:\Program Files",
            @"C:\Program Files (x86)",
            @"C:\ProgramData",
            @"C:\Users\Public",
            @"C:\Windows\Cluster\Reports",
            @"C:\Windows\Logs",
            @"C:\Windows\System32",
            Temporary,
            Profile + @"\AppData\Local",
            Profile + @"\AppData\Roaming",
            Profile + @"\Desktop",
            Profile + @"\Documents",
        };

        /// <summary>Creates a host's folders, with those for its VMs, and returns their real paths.</summary>
        internal static IEnumerable<string?> Show(string? host) =>
            Library
                .Peek("Get-VMHost")
                .Where(one => CimSchema.Same(one.Text("Name"), host ?? Library.SessionHost))
                .SelectMany(one => new[] { one.Text("VirtualMachinePath"), one.Text("VirtualHardDiskPath") })
                .Concat(Folders)
                .Select(folder => HostDrives.Show(folder, host, true))
                .ToList();

        /// <summary>Windows' own files and those of VMs do not exist here, so asking for one is a gap.</summary>
        internal static void RecordSystemFile(string path, string real)
        {
            bool isOfVM = Regex.IsMatch(path, @"(?i)[\\/]Virtual Machines([\\/]\*?)?$|\.(vmcx|vmrs|vmgs)$");
            if (
                (
                    isOfVM
                        ? RunningScript.Command?.Name != "New-Item"
                        : Regex.IsMatch(path, @"(?i)^C:[\\/]Windows[\\/](?!Temp\b|Logs[\\/][^\\/]+\.\w+$)")
                )
                && !File.Exists(real)
                && !Directory.Exists(real)
            )
                Gaps.Record(isOfVM ? GapKind.Feature : GapKind.Path, isOfVM ? ConfigurationFiles : path);
        }

        /// <summary>
        /// The real path for the one registry key that exists, or null. Ansible's win_reboot deletes the key, and
        /// waits until Windows has made it again after the restart.
        /// </summary>
        internal static string? LogonKey(string path)
        {
            const string Key = @"HKLM:\SOFTWARE\Microsoft\Windows NT\CurrentVersion\Winlogon\AutoLogonChecked";
            if (!HostFolders.AreLasting || !CimSchema.Same(path, Key))
                return null;
            string boot = $"{HostFolders.Drive(Library.Visited, 'C')}-boot-{HostFacts.Here.BootTime.Ticks}",
                key = boot + "/AutoLogonChecked";
            if (!Directory.Exists(boot))
                HostDrives.Try(() => Directory.CreateDirectory(key));
            return key;
        }

        /// <summary>The real path of a host's folder for temporary files.  Null on Windows.</summary>
        internal static string? TemporaryOf(string? host) => HostDrives.Show(Temporary, host, true);

        /// <summary>Points the process's variables to a host's home and temporary folder, for a remote block.</summary>
        internal static void UseFoldersOf(string host)
        {
            if (TemporaryOf(host) is not string temporary)
                return;
            HostVariables.Set("Temp", temporary);
            HostVariables.Set("Tmp", temporary);
            Environment.SetEnvironmentVariable("TMPDIR", temporary); // .NET reads these two
            Environment.SetEnvironmentVariable("HOME", HostDrives.Show(Profile, host, true));
            // A job finds no cache in that home folder, and would compile the modules again (load.ps1).
            Environment.SetEnvironmentVariable("WSFCSIM_ASSEMBLY", typeof(Library).Assembly.Location);
        }

        /// <summary>The same for $HOME, ~ and Temp:, which a runspace has taken from the process.</summary>
        internal static void UseFoldersOf(string host, SessionStateProxy state)
        {
            if (TemporaryOf(host) is not string temporary)
                return;
            ProviderInfo files = state.Provider.GetOne("FileSystem");
            files.Home = HostDrives.Show(Profile, host, true);
            state.InvokeProvider.Item.Set(["Variable:HOME"], Profile, force: true, literalPath: true);
            state.Drive.Remove("Temp", true, "global");
            state.Drive.New(new PSDriveInfo("Temp", files, temporary, "", null), "global");
        }

        /// <summary>Sets the variables that the process does not have.</summary>
        internal static void SetVariables()
        {
            // A real path, because scripts also pass it to .NET, which does not know the drive C:.
            if (TemporaryOf(null) is not string temporary)
                return;
            if (HostFolders.AreLasting) // for [IO.Path]::GetTempPath()
                Environment.SetEnvironmentVariable("TMPDIR", temporary);
            var variables = new[]
            {
                ("Temp", temporary),
                ("Tmp", temporary),
                ("UserProfile", Profile),
                ("HomeDrive", "C:"),
                ("HomePath", Profile.Substring(2)),
                ("AppData", Profile + @"\AppData\Roaming"),
                ("LocalAppData", Profile + @"\AppData\Local"),
                ("Public", @"C:\Users\Public"),
                ("UserName", "Administrator"),
                ("SystemDrive", "C:"),
                ("SystemRoot", @"C:\Windows"),
                ("WinDir", @"C:\Windows"),
                ("ProgramData", @"C:\ProgramData"),
                ("AllUsersProfile", @"C:\ProgramData"),
                ("ProgramFiles", @"C:\Program Files"),
                ("ProgramW6432", @"C:\Program Files"),
                ("ProgramFiles(x86)", @"C:\Program Files (x86)"),
                ("CommonProgramFiles", @"C:\Program Files\Common Files"),
                ("CommonProgramW6432", @"C:\Program Files\Common Files"),
                ("CommonProgramFiles(x86)", @"C:\Program Files (x86)\Common Files"),
                ("ComSpec", @"C:\Windows\system32\cmd.exe"),
            };
            foreach ((string name, string value) in variables)
                HostVariables.SetMissing(name, value);
        }
    }
}
