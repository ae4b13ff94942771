// Shows the simulator's folders and virtual disks in HostFolders, as small placeholder files, and tells the simulator
// when a script has copied, moved or deleted one.
#nullable enable
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text.RegularExpressions;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class HostDrives
    {
        private const string Mark = "wsfcsim placeholder ";
        private const int FilesPerRequest = 64;
        private static readonly Regex DiskName = new Regex(@"\.(a?vhdx?|iso)$", RegexOptions.IgnoreCase);
        private static readonly Regex ChangesFiles = new Regex(
            @"^(?!Get-)(\w+-(VMSnapshot|VMDvdDrive)|(Convert|Merge)-VHD|(Checkpoint|Remove|Move)-VM|Move-VMStorage"
                + "|(Add|Remove)-ClusterSharedVolume|New-Volume|Set-VMHost)$"
        );

        // For each placeholder: the simulated path, as \\HOST\D$\... if it is local, and when it was written.
        private static readonly Dictionary<string, (string Source, DateTime Written)> Files =
            new Dictionary<string, (string, DateTime)>();
        private static readonly HashSet<string> Folders = new HashSet<string>();
        private static readonly HashSet<string?> Left = new HashSet<string?>(); // the folders of removed VMs
        private static int _requestsToSkip;
        private static bool _importing;

        // The hosts, other than the session's, whose drives have the usual folders.
        private static readonly HashSet<string> Prepared = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        private static string? _exportedFor; // the session's host at the last Export; null before it

        // A placeholder that cannot be written must not fail a cmdlet that has succeeded.
        internal static void Try(Action work)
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

        private static void Change(Action work) => Try(() => PlaceholderList.Share(Files, work));

        // --- paths ---

        /// <summary>Null for other drives, and for a path that would lead out of the folder.</summary>
        private static string? RealPath(string path, string? host)
        {
            Match match = Regex.Match(path, @"^(?:([C-Fc-f]):|\\\\([^\\/]+))([\\/][^\0]*)$");
            if (!HostFolders.Enabled || !match.Success)
                return null;
            string rest = match.Groups[3].Value,
                real = match.Groups[2].Success ? HostFolders.Server(match.Groups[2].Value)
                : IsOnSharedVolume(path) ? HostFolders.VolumesDrive
                : HostFolders.Drive(host, path[0]);
            foreach (string part in HostFolders.MatchCase(real, rest).Split('\\', '/').Where(part => part.Length > 0))
            {
                real += "/" + part;
                if (part == ".." || HostFolders.IsLink(real))
                    return null;
            }
            return real;
        }

        private static bool IsOnSharedVolume(string path) =>
            Regex.IsMatch(path, $@"^C:[\\/]{HostFolders.SharedVolumes}([\\/]|$)", RegexOptions.IgnoreCase);

        private static string? WindowsPath(string real) =>
            HostFolders.WindowsPath(real, Library.Visited ?? Library.SessionHost);

        /// <summary>The Windows path of a placeholder, an ISO file or a folder for VMs, or else null.</summary>
        internal static string? SimulatedPath(FileSystemInfo item)
        {
            if (!HostFolders.Enabled || !HostFolders.IsIn(item.FullName, HostFolders.Root))
                return null;
            bool simulated =
                item is FileInfo
                    ? CimSchema.Same(item.Extension, ".iso")
                        || (DiskName.IsMatch(item.Name) && SourceOf(item.FullName) != null)
                    : HostFolders.IsOnSharedVolume(item.FullName);
            return simulated ? WindowsPath(item.FullName) : null;
        }

        /// <summary>The disk of a placeholder, which a script may just have copied or moved.</summary>
        internal static string? CurrentSource(string real)
        {
            Try(() =>
            {
                if (Files.ContainsKey(HostFolders.WithoutLink(real)))
                    return;
                _requestsToSkip = 0;
                Import();
            });
            return SourceOf(real);
        }

        private static string OnHost(string path, string? host) =>
            host == null || path[0] == '\\' || IsOnSharedVolume(path)
                ? path
                : $@"\\{host}\{path[0]}${path.Substring(2)}";

        /// <summary>The simulated path for a file's FullName, or for a relative path on one of the drives.</summary>
        internal static string Translate(ClusterCmdlet cmdlet, string path)
        {
            if (!HostFolders.Enabled || path.Length == 0)
                return path;
            string? here = WindowsPath(cmdlet.SessionState.Path.CurrentFileSystemLocation.ProviderPath);
            path = WindowsPath(path)
                ?? (here == null || Regex.IsMatch(path, @"^(.:|[\\/])") ? path : $@"{here}\{path}");
            Try(() =>
            {
                if (RealPath(path, Library.Visited) is string real && File.Exists(real) != Files.ContainsKey(real))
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
                file.Exists && file.Length > 0 && file.Length < 4096 && !HostFolders.IsLink(real)
                    ? File.ReadAllText(real)
                    : "";
            return text.StartsWith(Mark, StringComparison.Ordinal) ? text.Substring(Mark.Length).Split('\0')[0] : null;
        }

        /// <summary>Creates a folder or a placeholder and returns its real path. Keeps a script's own file.</summary>
        internal static string? Show(string path, string? host, bool isFolder)
        {
            string? real = null;
            Action<Action> run = isFolder ? Try : Change;
            run(() =>
            {
                if ((real = RealPath(path, host)) == null)
                    return;
                string source = OnHost(path, host);
                if (Files.TryGetValue(real, out var known) && known.Source == source)
                    return;
                MakeFolder(isFolder ? real : Path.GetDirectoryName(real)!);
                if (isFolder || (File.Exists(real) && SourceOf(real) == null))
                    return;
                // A disk that is made again under its old name gets another hash, by which tools notice that.
                File.WriteAllText(real, Mark + source + (HostFolders.AreLasting ? $"\0{Guid.NewGuid()}" : ""));
                File.SetLastWriteTimeUtc(real, DateTime.UtcNow); // finer than the file system's clock
                Files[real] = (source, File.GetLastWriteTimeUtc(real));
            });
            return real;
        }

        /// <summary>Shows a folder until the script deletes it, or another cluster is opened.</summary>
        internal static void Leave(string path, string host) => Try(() => Left.Add(Show(path, host, true)));

        private static void Keep(HashSet<string?> wanted)
        {
            wanted.UnionWith(Left);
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
            if (!HostFolders.Enabled)
                return;
            Change(() =>
            {
                _exportedFor = Library.SessionHost ?? "";
                IEnumerable<string?> items = Library
                    .Peek("Get-ChildItem")
                    .Select(item => Show(item.Text("FullName"), (string?)item["ComputerName"], item["Length"] == null));
                Keep(new HashSet<string?>(items.Concat(Prepared.Prepend(null).SelectMany(WindowsFolders.Show))));
                HostFolders.MakeDrives(null); // there may be a first Cluster Shared Volume to link to
                VolumeFolders.Remember();
            });
        }

        /// <summary>Runs before a path is used.  The placeholders wait until then, and follow COMPUTERNAME.</summary>
        internal static void FollowSession()
        {
            if (_exportedFor != (Library.SessionHost ?? ""))
                Synchronize();
        }

        /// <summary>Creates the drives of a host with their usual folders.  Null is the session's host.</summary>
        internal static void Prepare(string? host) =>
            Try(() =>
            {
                if (host != null)
                    FollowSession();
                HostFolders.MakeDrives(host);
                if (host != null && Prepared.Add(host))
                    WindowsFolders.Show(host);
            });

        // New-VM and New-VHD call Show instead, so that their cost does not grow with the number of files.
        internal static void ExportAfter(string cmdlet)
        {
            if (ChangesFiles.IsMatch(cmdlet))
                Synchronize();
        }

        internal static void ExportAfterLine(string line)
        {
            if (HasPlaceholders || Regex.IsMatch(line, @"-(VHD|VM|Item|\w*Volume)", RegexOptions.IgnoreCase))
                Synchronize();
        }

        internal static void Synchronize()
        {
            _requestsToSkip = 0;
            Import();
            Export();
        }

        private static bool HasPlaceholders => Files.Count > 0 || PlaceholderList.HasEntries;

        internal static void DeletePlaceholders() =>
            Change(() =>
            {
                if (Files.Count > 0)
                    foreach (FileInfo file in Disks(new DirectoryInfo(HostFolders.Root)))
                        Files[file.FullName] = default;
                Left.Clear();
                Keep(new HashSet<string?>());
            });

        /// <summary>Forgets the files of the earlier cluster when another one has been opened.</summary>
        internal static void Reset()
        {
            if (!HostFolders.Enabled)
                return;
            Try(() =>
            {
                if (!HostFolders.IsBorrowed)
                    DeletePlaceholders();
                Prepared.Clear();
                VolumeFolders.Forget();
                _exportedFor = null;
                HostFolders.MakeDrives(null);
            });
            WindowsFolders.SetVariables();
            if (!HostFolders.AreLasting)
                Environment.SetEnvironmentVariable(
                    "WSFCSIM_SESSION_DRIVES", // for the program powershell
                    PlaceholderList.IsShared ? Path.GetDirectoryName(HostFolders.Drive(null, 'C')) : null
                );
        }

        // --- from the drives to the simulator ---

        private static IEnumerable<FileInfo> Disks(DirectoryInfo folder) =>
            folder
                .EnumerateFiles()
                .Where(file => DiskName.IsMatch(file.Name))
                .Concat(
                    folder.EnumerateDirectories().Where(inner => !HostFolders.IsLink(inner.FullName)).SelectMany(Disks)
                );

        internal static bool Request(string line)
        {
            try
            {
                Library.Run($"{line} -ComputerName {Lines.Quote(Library.Computer)}").OrThrow();
                return true;
            }
            catch (ClusterCmdletException e)
            {
                Library.Warn($"An earlier {line.Split(' ')[0]} was undone. {e.Message}");
                return false;
            }
        }

        /// <summary>Moves a script's own files with a folder that the simulator has renamed.</summary>
        internal static void MoveFolder(string from, string to) =>
            Change(() =>
            {
                foreach (string real in Files.Keys.Where(real => HostFolders.IsIn(real, from)).ToList())
                    if (Files.Remove(real) && SourceOf(real) != null)
                        File.Delete(real);
                Directory.Move(from, to);
                Folders.Add(to);
                Export();
            });

        private static void ImportChanges()
        {
            List<FileInfo> found = Disks(new DirectoryInfo(HostFolders.Root)).ToList();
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
                if (HostFolders.WindowsPath(real, null) is string target)
                    Request($"{(moved ? "Move" : "Copy")}-Item {Lines.Quote(source!)} {Lines.Quote(target)} -Force");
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
                VolumeFolders.ImportRename();
                if (!HasPlaceholders || _importing || _requestsToSkip-- > 0)
                    return;
                _requestsToSkip = Files.Count / FilesPerRequest;
                _importing = true;
                try
                {
                    PlaceholderList.Share(Files, ImportChanges);
                }
                finally
                {
                    _importing = false;
                }
            });

        /// <summary>A server's cluster outlasts this process, so it must learn what the last statements did.</summary>
        internal static void ImportAtExit()
        {
            VolumeFolders.ImportRename(); // it may be a gap
            if (!HasPlaceholders || !ClusApi.WsfcsimIsAttached())
                return;
            _ = Library.TakeWarning();
            _requestsToSkip = 0;
            Import();
            if (Library.TakeWarning() is string warning)
                Console.Error.WriteLine("WARNING: " + warning);
        }
    }
}
