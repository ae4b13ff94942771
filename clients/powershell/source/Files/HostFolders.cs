// The folders of this computer that stand for the drives of simulated hosts and for shares.  All are in one private
// folder:  local/C for the session's host, host-NODE2/C for another host, and share-FILES/VMs.
// Under `wsfcsim remote` that folder is the server's, every host has its name, and local has only C/ClusterStorage.
#nullable enable
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    public static class HostFolders
    {
        public const string Letters = "CDEF";
        internal const string SharedVolumes = "ClusterStorage";
        private const string Local = "local",
            HostPrefix = "host-",
            SharePrefix = "share-";

        /// <summary>Windows has real drives, which are left alone.</summary>
        internal static readonly bool Enabled = !RuntimeInformation.IsOSPlatform(OSPlatform.Windows);

        // The drives of the session's host, if another process owns the folder that they are in.
        private static readonly string? Borrowed = Environment.GetEnvironmentVariable("WSFCSIM_DRIVES")
            is { Length: > 0 } drives
            ? drives
            : null;
        private static readonly string? BorrowingHost =
            Borrowed == null ? null : Environment.GetEnvironmentVariable("WSFCSIM_NODE");
        private static readonly string Home = Path.GetFileName(Borrowed) ?? Local;

        private static readonly Lazy<string> Private = new Lazy<string>(MakePrivateFolder);

        internal static string Root => Path.GetDirectoryName(Borrowed) ?? Private.Value;

        internal static bool IsBorrowed => Borrowed != null;

        /// <summary>Whether the folder is the server's, as it is under `wsfcsim remote`.</summary>
        internal static bool AreLasting => Home != Local;

        /// <summary>The drive that really contains C:\ClusterStorage.</summary>
        internal static string VolumesDrive => $"{Root}/{Local}/C";

        private static string? HomeHost => BorrowingHost ?? Library.SessionHost;

        [DllImport("libc", EntryPoint = "symlink")]
        private static extern int MakeLink(byte[] target, byte[] path);

        // CreateTempSubdirectory is mkdtemp(): a random name, mode 0700, and never a folder that exists.
        private static string MakePrivateFolder()
        {
            // The sandbox knows the folder by this name (tools/command/sandbox/drive_litter.h).
            DirectoryInfo root = Directory.CreateTempSubdirectory("wsfcsim-drives-");
            // A rehearsal removes our files if this process is killed (tools/command/rehearse/rehearsal_litter.c).
            if (Rehearsal.Setting("LINKS") is { Length: > 0 } register)
                _ = MakeLink(Utf8(root.FullName), Utf8($"{register}/process-{Environment.ProcessId}"));
            AppDomain.CurrentDomain.ProcessExit += (sender, e) =>
                HostDrives.Try(() =>
                {
                    HostDrives.ImportAtExit();
                    if (Library.IsRehearsal && HostTasks.AnyRuns)
                        return;
                    HostDrives.DeletePlaceholders();
                    HostStore.Clear();
                    IEnumerable<string> links = root.GetDirectories(HostPrefix + "*")
                        .Select(host => $"{host.FullName}/C/{SharedVolumes}")
                        .Where(IsLink);
                    foreach (string own in links.Append(NotFoundFile).Append(PlaceholderList.File))
                        File.Delete(own);
                    DeleteEmptyFolders(root);
                });
            return root.FullName;
        }

        private static void DeleteEmptyFolders(DirectoryInfo folder)
        {
            foreach (DirectoryInfo inner in folder.GetDirectories().Where(one => !IsLink(one.FullName)))
                DeleteEmptyFolders(inner);
            if (!folder.EnumerateFileSystemInfos().Any())
                folder.Delete();
        }

        internal static bool IsLink(string real)
        {
            FileAttributes attributes = new FileInfo(real).Attributes;
            return (int)attributes != -1 && attributes.HasFlag(FileAttributes.ReparsePoint);
        }

        internal static bool IsIn(string path, string folder) =>
            (path + "/").StartsWith(folder + "/", StringComparison.Ordinal);

        private static string FolderName(string prefix, string name) =>
            prefix + Uri.EscapeDataString(name.ToUpperInvariant());

        // `wsfcsim remote` names these folders too, and changes the case of ASCII letters only.
        private static string HostFolder(string host) =>
            AreLasting
                ? HostPrefix
                    + Uri.EscapeDataString(string.Concat(host.Select(c => c < 128 ? char.ToUpperInvariant(c) : c)))
                : FolderName(HostPrefix, host);

        /// <summary>The folder of a drive.  A null host is the session's.</summary>
        internal static string Drive(string? host, char letter)
        {
            bool isLocal = host == null || CimSchema.Same(host, HomeHost);
            return $"{Root}/{(isLocal ? Home : HostFolder(host!))}/{char.ToUpperInvariant(letter)}";
        }

        /// <summary>The folder that contains the shares of a server.</summary>
        internal static string Server(string name) => $"{Root}/{FolderName(SharePrefix, name)}";

        private static string NotFoundFile => Root + "/network path not found";

        /// <summary>A path that does not exist and cannot be created, because it is below a file.</summary>
        internal static string NotFound(string path)
        {
            HostDrives.Try(() => File.AppendAllText(NotFoundFile, ""));
            return $"{NotFoundFile}/{path.Replace('\\', '/').Replace("..", "").TrimStart('/')}";
        }

        /// <summary>Creates the drives of a host.  Its C:\ClusterStorage is a link to that of all hosts.</summary>
        internal static void MakeDrives(string? host)
        {
            foreach (char letter in Letters)
                Directory.CreateDirectory(Drive(host, letter));
            string link = $"{Drive(host, 'C')}/{SharedVolumes}",
                target = $"{VolumesDrive}/{SharedVolumes}";
            if (link != target && !IsLink(link) && (!AreLasting || Directory.Exists(target)))
                _ = MakeLink(Utf8(target), Utf8(link));
        }

        private static byte[] Utf8(string text) => Encoding.UTF8.GetBytes(text + "\0");

        /// <summary>Gives a session the drives of a host, except for letters that it has already.</summary>
        public static void AddDrives(DriveManagementIntrinsics drives, ProviderInfo fileSystem, string? host)
        {
            if (!Enabled)
                return;
            HostDrives.Prepare(host);
            var taken = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
            if (host == null) // listing the drives is slow, and the runspace of a host is new
                foreach (PSDriveInfo drive in drives.GetAll())
                    taken.Add(drive.Name);
            foreach (char letter in Letters)
                if (!taken.Contains($"{letter}"))
                    drives.New(new PSDriveInfo($"{letter}", fileSystem, Drive(host, letter), "", null), "global");
        }

        /// <summary>The same file, not reached through another host's link to C:\ClusterStorage.</summary>
        internal static string WithoutLink(string real) =>
            real.StartsWith($"{Root}/{HostPrefix}", StringComparison.Ordinal)
                ? Root + Regex.Replace(real.Substring(Root.Length), $"^/[^/]+(?=/C/{SharedVolumes}(/|$))", "/" + Local)
                : real;

        /// <summary>
        /// The path by which `viewer` reaches a real path: C:\... on its own drives, otherwise \\HOST\C$\... or
        /// \\SERVER\SHARE\...  A null viewer is no host.  Returns null outside the private folder.
        /// </summary>
        internal static string? WindowsPath(string real, string? viewer)
        {
            if (!Enabled || !IsIn(real, Root))
                return null;
            string[] parts = WithoutLink(real).Substring(Root.Length).Split('/');
            if (parts.Length < 3)
                return null;
            string owner = parts[1],
                name = Uri.UnescapeDataString(owner.AsSpan(owner.IndexOf('-') + 1)),
                rest = string.Concat(parts.Skip(3).Select(part => '\\' + part));
            if (owner.StartsWith(SharePrefix, StringComparison.Ordinal))
                return $@"\\{name}\{parts[2]}{rest}";
            if (parts[2].Length != 1 || (owner != Local && !owner.StartsWith(HostPrefix, StringComparison.Ordinal)))
                return null;
            string? host = owner == Local ? HomeHost : name;
            bool isOwn = host == null || CimSchema.Same(host, viewer) || IsOnSharedVolume(real);
            return isOwn ? $"{parts[2]}:{rest}" : $@"\\{host}\{parts[2]}${rest}";
        }

        internal static bool IsOnSharedVolume(string real) =>
            IsIn(WithoutLink(real), $"{VolumesDrive}/{SharedVolumes}");

        /// <summary>Gives each name in `path`, which is relative to `folder`, the spelling that exists.</summary>
        internal static string MatchCase(string folder, string path)
        {
            string[] parts = Regex.Split(path, @"([\\/]+)"); // names, with the separators between them
            for (int i = 0; i < parts.Length && Directory.Exists(folder); i += 2)
            {
                string name = parts[i];
                if (!File.Exists($"{folder}/{name}") && !Directory.Exists($"{folder}/{name}"))
                    parts[i] = Directory
                        .EnumerateFileSystemEntries(folder)
                        .Select(entry => Path.GetFileName(entry))
                        .FirstOrDefault(entry => CimSchema.Same(entry, name))
                        ?? name;
                folder += "/" + parts[i];
            }
            return string.Concat(parts);
        }
    }
}
