// Shows the simulator's folders and virtual disks on the PowerShell drives C: to F:, as small placeholder files, and
// tells the simulator when a script has copied, moved or deleted one.  Windows has real drives, which are left alone.
#nullable enable
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    public static class HostDrives
    {
        private const string Mark = "wsfcsim placeholder ";
        private const int FilesPerRequest = 64;
        private static readonly bool Enabled = !RuntimeInformation.IsOSPlatform(OSPlatform.Windows);
        private static readonly Lazy<string> Root = new Lazy<string>(MakeRoot);
        private static readonly Regex DiskName = new Regex(@"\.(a?vhdx?|iso)$", RegexOptions.IgnoreCase);
        private static readonly Regex ChangesFiles = new Regex(
            @"^(?!Get-)(\w+-(VMSnapshot|VMDvdDrive)|(Convert|Merge)-VHD|(Checkpoint|Remove|Move)-VM|Move-VMStorage"
                + "|(Add|Remove)-ClusterSharedVolume|Set-VMHost)$"
        );

        // For each placeholder: the simulated path, as \\HOST\D$\... if it is local, and when it was written.
        private static readonly Dictionary<string, (string Source, DateTime Written)> Files =
            new Dictionary<string, (string, DateTime)>();
        private static readonly HashSet<string> Folders = new HashSet<string>();
        private static int _requestsToSkip;
        private static bool _importing;

        public const string DataDrives = "DEF";

        /// <summary>Creates the folder that stands for one of DataDrives.</summary>
        public static string MakeDataDrive(char letter) => Directory.CreateDirectory(RootOf(letter)).FullName;

        private static string RootOf(char letter) => letter == 'C' ? Root.Value : $"{Root.Value}/.{letter}";

        private static string MakeRoot()
        {
            AppDomain.CurrentDomain.ProcessExit += (sender, e) =>
                Try(() =>
                {
                    Folders.UnionWith(("C" + DataDrives).Select(RootOf));
                    Keep(new HashSet<string?>());
                });
            return Library.MakeDrive();
        }

        // A placeholder that cannot be written must not fail a cmdlet that has succeeded.
        private static void Try(Action work)
        {
            try
            {
                lock (Library.Lock)
                    work();
            }
            catch (Exception e) when (e is IOException || e is UnauthorizedAccessException)
            {
                Library.Warn("The drives C: to F: do not show all simulated files: " + e.Message);
            }
        }

        // --- paths ---

        private static bool IsIn(string path, string folder) =>
            (path + "/").StartsWith(folder + "/", StringComparison.Ordinal);

        private static bool IsLink(FileSystemInfo item) =>
            (int)item.Attributes != -1 && item.Attributes.HasFlag(FileAttributes.ReparsePoint);

        /// <summary>Null for other drives, and for a path that would lead out of the folder.</summary>
        private static string? RealPath(string path)
        {
            if (!Enabled || !Regex.IsMatch(path, @"^[C-Fc-f]:[\\/][^\0]*$"))
                return null;
            string real = RootOf(char.ToUpperInvariant(path[0]));
            // Names are case-sensitive here, so give the folders of shared volumes one spelling.
            path = Regex.Replace(
                path.Substring(3),
                @"^ClusterStorage[\\/]Volume",
                "ClusterStorage/Volume",
                RegexOptions.IgnoreCase
            );
            foreach (string part in path.Split('\\', '/').Where(part => part.Length > 0))
            {
                real += "/" + part;
                if (part == ".." || IsLink(new FileInfo(real)))
                    return null;
            }
            return real;
        }

        private static string? WindowsPath(string real) =>
            (DataDrives + "C")
                .Where(letter => IsIn(real, RootOf(letter)))
                .Select(letter => letter + ":" + real.Substring(RootOf(letter).Length).Replace('/', '\\'))
                .FirstOrDefault();

        /// <summary>The Windows path of a placeholder, or of a folder for VMs. Null for anything else.</summary>
        internal static string? SimulatedPath(FileSystemInfo item)
        {
            if (!Enabled || !item.FullName.StartsWith(Root.Value, StringComparison.Ordinal))
                return null;
            bool simulated =
                item is FileInfo
                    ? DiskName.IsMatch(item.Name) && SourceOf(item.FullName) != null
                    : IsIn(item.FullName, Root.Value + "/ClusterStorage");
            return simulated ? WindowsPath(item.FullName) : null;
        }

        /// <summary>The disk of a placeholder, which a script may just have copied or moved.</summary>
        internal static string? CurrentSource(string real)
        {
            Try(() =>
            {
                if (Files.ContainsKey(real))
                    return;
                _requestsToSkip = 0;
                Import();
            });
            return SourceOf(real);
        }

        private static string OnHost(string path, string? host) =>
            host == null ? path : $@"\\{host}\{path[0]}${path.Substring(2)}";

        /// <summary>The simulated path for a file's FullName, or for a relative path on one of the drives.</summary>
        internal static string Translate(ClusterCmdlet cmdlet, string path)
        {
            if (!Enabled || path.Length == 0)
                return path;
            string? here = WindowsPath(cmdlet.SessionState.Path.CurrentFileSystemLocation.ProviderPath);
            path = WindowsPath(path)
                ?? (here == null || Regex.IsMatch(path, @"^(.:|[\\/])") ? path : $@"{here}\{path}");
            Try(() =>
            {
                if (RealPath(path) is string real && File.Exists(real) != Files.ContainsKey(real))
                    _requestsToSkip = 0;
            });
            return path;
        }

        // --- from the simulator to the drives ---

        private static void MakeFolder(string real)
        {
            for (string at = real; !Directory.Exists(at); at = Path.GetDirectoryName(at)!)
                Folders.Add(at);
            Directory.CreateDirectory(real);
        }

        private static string? SourceOf(string real)
        {
            var file = new FileInfo(real);
            string text =
                file.Exists && file.Length > 0 && file.Length < 4096 && !IsLink(file) ? File.ReadAllText(real) : "";
            return text.StartsWith(Mark, StringComparison.Ordinal) ? text.Substring(Mark.Length) : null;
        }

        /// <summary>Creates a folder or a placeholder and returns its real path. Keeps a script's own file.</summary>
        internal static string? Show(string path, string? host, bool isFolder)
        {
            string? real = null;
            Try(() =>
            {
                if ((real = RealPath(path)) == null)
                    return;
                string source = OnHost(
                    path,
                    path.StartsWith(@"C:\ClusterStorage\", StringComparison.OrdinalIgnoreCase) ? null : host
                );
                if (Files.TryGetValue(real, out var known) && known.Source == source)
                    return;
                MakeFolder(isFolder ? real : Path.GetDirectoryName(real)!);
                if (isFolder || (File.Exists(real) && SourceOf(real) == null))
                    return;
                File.WriteAllText(real, Mark + source);
                File.SetLastWriteTimeUtc(real, DateTime.UtcNow); // finer than the file system's clock
                Files[real] = (source, File.GetLastWriteTimeUtc(real));
            });
            return real;
        }

        private static void Keep(HashSet<string?> wanted)
        {
            foreach (string real in Files.Keys.Where(real => !wanted.Contains(real)).ToList())
                if (Files.Remove(real) && SourceOf(real) != null)
                    File.Delete(real);
            foreach (
                string real in Folders
                    .Where(real => !wanted.Contains(real))
                    .OrderByDescending(real => real.Length)
                    .ToList()
            )
                if (Directory.Exists(real) && !Directory.EnumerateFileSystemEntries(real).Any() && Folders.Remove(real))
                    Directory.Delete(real);
        }

        private static void Export()
        {
            if (Enabled)
                Try(() =>
                    Keep(
                        new HashSet<string?>(
                            Library
                                .Peek("Get-ChildItem")
                                .Select(item =>
                                    Show(item.Text("FullName"), (string?)item["ComputerName"], item["Length"] == null)
                                )
                                .Concat(WindowsFolders.Show())
                        )
                    )
                );
        }

        // New-VM and New-VHD call Show instead, so that their cost does not grow with the number of files.
        internal static void ExportAfter(string cmdlet)
        {
            if (ChangesFiles.IsMatch(cmdlet))
                Synchronize();
        }

        internal static void ExportAfterLine(string line)
        {
            if (Files.Count > 0 || Regex.IsMatch(line, "-(VHD|VM|Item|ClusterSharedVolume)", RegexOptions.IgnoreCase))
                Synchronize();
        }

        private static void Synchronize()
        {
            _requestsToSkip = 0;
            Import();
            Export();
        }

        /// <summary>Replaces the placeholders by those of a newly opened cluster.</summary>
        internal static void Reset()
        {
            if (Files.Count > 0)
                Try(() =>
                {
                    foreach (FileInfo file in Disks(new DirectoryInfo(Root.Value)))
                        Files[file.FullName] = default;
                    Keep(new HashSet<string?>());
                });
            Export();
            WindowsFolders.SetVariables();
        }

        // --- from the drives to the simulator ---

        private static IEnumerable<FileInfo> Disks(DirectoryInfo folder) =>
            folder
                .EnumerateFiles()
                .Where(file => DiskName.IsMatch(file.Name))
                .Concat(folder.EnumerateDirectories().Where(inner => !IsLink(inner)).SelectMany(Disks));

        private static void Request(string line)
        {
            try
            {
                Library.Run($"{line} -ComputerName {Lines.Quote(Library.Computer)}").OrThrow();
            }
            catch (ClusterCmdletException e)
            {
                Library.Warn($"An earlier {line.Split(' ')[0]} was undone. {e.Message}");
            }
        }

        private static void ImportChanges()
        {
            List<FileInfo> found = Disks(new DirectoryInfo(Root.Value)).ToList();
            List<string> gone = Files.Keys.Except(found.Select(file => file.FullName)).ToList();
            var deleted = new SortedSet<string>(gone.Select(real => Files[real].Source), StringComparer.Ordinal);
            var copies = found
                .Where(file =>
                    !Files.TryGetValue(file.FullName, out var known) || known.Written != file.LastWriteTimeUtc
                )
                .Select(file => (Real: file.FullName, Source: SourceOf(file.FullName)))
                .Where(copy =>
                    copy.Source != null && !(Files.TryGetValue(copy.Real, out var known) && known.Source == copy.Source)
                )
                .OrderBy(copy => copy.Real, StringComparer.Ordinal)
                .ToList();
            foreach (var (real, source) in copies)
            {
                bool moved =
                    deleted.Contains(source!)
                    && copies.FindLast(copy => copy.Source == source).Real == real
                    && deleted.Remove(source!);
                Request(
                    $"{(moved ? "Move" : "Copy")}-Item {Lines.Quote(source!)} {Lines.Quote(WindowsPath(real)!)} -Force"
                );
                Files[real] = default;
            }
            foreach (string source in deleted)
                Request("Remove-Item " + Lines.Quote(source));
            gone.ForEach(real => Files.Remove(real));
            if (gone.Count + copies.Count > 0)
                Export();
        }

        /// <summary>Runs before requests.  With many files it skips some, to bound their average cost.</summary>
        internal static void Import() =>
            Try(() =>
            {
                if (Files.Count == 0 || _importing || _requestsToSkip-- > 0)
                    return;
                _requestsToSkip = Files.Count / FilesPerRequest;
                _importing = true;
                try
                {
                    ImportChanges();
                }
                finally
                {
                    _importing = false;
                }
            });
    }
}
