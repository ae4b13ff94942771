// Outside Windows, .NET takes C:\Temp\a as the name of a file in the current folder. That cannot be changed.
#nullable enable
using System;
using System.IO;
using System.Linq;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    internal static class StrayPaths
    {
        private const string WindowsPath = @"(?<=/)([A-Za-z]:\\|\\\\)[^/']*";

        private static DateTime _start;

        internal static void Watch() => _start = DateTime.UtcNow;

        /// <summary>Records the path of a file that .NET could not open, if it is a Windows path.</summary>
        internal static void Examine(IOException failure) => Record(failure.Message);

        /// <summary>Records the files with such names that this process may have written.</summary>
        internal static void FindWritten()
        {
            try
            {
                // A FileSystemInfo for each entry would cost a system call, which is slow on an overlay.
                foreach (string path in Directory.EnumerateFileSystemEntries("."))
                    if (path.Contains('\\') && File.GetLastWriteTimeUtc(path) >= _start)
                        Record(Path.GetFullPath(path));
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                // The folder is gone, or cannot be listed.
            }
        }

        private static void Record(string text)
        {
            if (Regex.Match(text, WindowsPath) is { Success: true } path)
                Gaps.Record(GapKind.Path, path.Value + " in .NET");
        }
    }
}
