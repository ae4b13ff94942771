// The folders and environment variables that scripts expect on every Windows host.
#nullable enable
using System.Collections.Generic;
using System.Linq;

namespace Wsfcsim
{
    internal static class WindowsFolders
    {
        private const string Profile = @"C:\Users\Administrator",
            Temporary = @"C:\Windows\Temp";

        private static readonly string[] Folders =
        {
            @"C:\Temp",
            @"C:\temp", // names are case-sensitive here, and scripts use both
            Temporary,
            Profile + @"\Desktop",
            Profile + @"\Documents",
        };

        /// <summary>Creates the folders, with those in which Hyper-V puts VMs, and returns their real paths.</summary>
        internal static IEnumerable<string?> Show() =>
            Library
                .Peek("Get-VMHost")
                .SelectMany(host => new[] { host.Text("VirtualMachinePath"), host.Text("VirtualHardDiskPath") })
                .Distinct()
                .Concat(Folders)
                .Select(folder => HostDrives.Show(folder, null, true))
                .ToList();

        /// <summary>Sets the variables that the process does not have.</summary>
        internal static void SetVariables()
        {
            // A real path, because scripts also pass it to .NET, which does not know the drive C:.
            if (HostDrives.Show(Temporary, null, true) is not string temporary)
                return;
            var variables = new[]
            {
                ("Temp", temporary),
                ("Tmp", temporary),
                ("UserProfile", Profile),
                ("UserName", "Administrator"),
                ("SystemDrive", "C:"),
                ("SystemRoot", @"C:\Windows"),
                ("WinDir", @"C:\Windows"),
                ("ProgramData", @"C:\ProgramData"),
                ("ProgramFiles", @"C:\Program Files"),
            };
            foreach ((string name, string value) in variables)
                HostVariables.SetMissing(name, value);
        }
    }
}
