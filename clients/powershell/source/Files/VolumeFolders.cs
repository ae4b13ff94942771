// The folders of Cluster Shared Volumes. The simulator learns when a script has renamed one. This looks before each
// request and before each use of a path, so it finds one rename at a time.
#nullable enable
using System;
using System.IO;
using System.Linq;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    internal static class VolumeFolders
    {
        private const string VolumeFolder = $@"(?i)^C:\\{HostFolders.SharedVolumes}\\[^\\*?\[]+(?=\\|$)";

        private static string[] _known = Array.Empty<string>();

        /// <summary>Takes the present folders as the ones to compare with.</summary>
        internal static void Remember()
        {
            string parent = $"{HostFolders.VolumesDrive}/{HostFolders.SharedVolumes}";
            _known = Directory.Exists(parent) ? Directory.GetDirectories(parent) : Array.Empty<string>();
        }

        internal static void Forget() => _known = Array.Empty<string>();

        internal static void ImportRename() =>
            HostDrives.Try(() =>
            {
                string[] before = _known;
                if (before.Length == 0)
                    return;
                Remember();
                string[] gone = before.Except(_known).ToArray(),
                    added = _known.Except(before).ToArray();
                if (gone.Length == 1 && added.Length == 1)
                    Rename(gone[0], added[0]);
            });

        private static bool IsVolume(string path) =>
            Library.Peek("Get-ChildItem").Any(item => CimSchema.Same(item.Text("FullName"), path));

        /// <summary>The real folder stays while its volume is away, because a script's own files are in it.</summary>
        internal static void RecordIfUnavailable(string real, string? host)
        {
            string path = Regex.Match(HostFolders.WindowsPath(real, host) ?? "", VolumeFolder).Value;
            if (path == "")
                return;
            string line =
                $"Test-Path {Lines.Quote(path)}" + (host == null ? "" : $" -ComputerName {Lines.Quote(host)}");
            if (Library.Peek(line).Any(answer => answer["Value"] is false) && IsVolume(path))
                Gaps.Record(GapKind.Behaviour, "the folder of a volume that is not available");
        }

        private static void Rename(string from, string to)
        {
            string path = $@"C:\{HostFolders.SharedVolumes}\{Path.GetFileName(from)}";
            if (!IsVolume(path))
                return; // it is no volume, or another process has reported it
            Directory.Move(to, from); // earlier changes of its files have the old path
            Forget();
            HostDrives.Synchronize();
            if (HostDrives.Request($"Rename-Item {Lines.Quote(path)} -NewName {Lines.Quote(Path.GetFileName(to))}"))
                HostDrives.MoveFolder(from, to);
        }
    }
}
