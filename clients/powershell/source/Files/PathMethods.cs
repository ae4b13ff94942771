// The methods of [IO.Path] that differ on Windows, where a backslash separates names and C:\ is a root.
#nullable enable
using System;
using System.IO;
using System.Linq;
using System.Text.RegularExpressions;

namespace Wsfcsim.Windows
{
    public static class PathMethods
    {
        private static readonly char[] Separators = { '\\', '/' };
        private static readonly Regex WindowsRoot = new Regex(@"^([A-Za-z]:([\\/]|$)|\\\\[^\\/]+([\\/][^\\/]+)?)");

        private static bool IsWindows(string? path) => path != null && WindowsRoot.IsMatch(path);

        private static string RootOf(string path) =>
            WindowsRoot.Match(path) is { Success: true } root ? root.Value
            : path.IndexOfAny(Separators) == 0 ? path.Substring(0, 1)
            : "";

        private static int NameStart(string path) => Math.Max(RootOf(path).Length, path.LastIndexOfAny(Separators) + 1);

        public static string? GetFileName(string? path) => path?.Substring(NameStart(path));

        public static string? GetFileNameWithoutExtension(string? path) =>
            Path.GetFileNameWithoutExtension(GetFileName(path));

        public static string? GetExtension(string? path) => Path.GetExtension(GetFileName(path));

        public static bool HasExtension(string? path) => Path.HasExtension(GetFileName(path));

        public static string? ChangeExtension(string? path, string? extension) =>
            path == null ? null : path[..NameStart(path)] + Path.ChangeExtension(GetFileName(path), extension);

        public static string? GetDirectoryName(string? path)
        {
            if (path == null || (!IsWindows(path) && path.IndexOf('\\') < 0))
                return Path.GetDirectoryName(path);
            string root = RootOf(path),
                folder = root + path.Substring(root.Length, NameStart(path) - root.Length).TrimEnd(Separators);
            return root == path ? null
                : IsWindows(path) ? folder.Replace('/', '\\')
                : folder;
        }

        public static string? GetPathRoot(string? path) =>
            IsWindows(path) ? RootOf(path!).Replace('/', '\\') : Path.GetPathRoot(path);

        public static bool IsPathRooted(string? path) => path != null && RootOf(path) != "";

        public static bool IsPathFullyQualified(string path) =>
            IsWindows(path) ? path.Length > 2 : Path.IsPathRooted(path);

        public static string GetFullPath(string path)
        {
            if (WindowsPaths.IsOnCurrentDrive(path ?? ""))
                return GetFullPath("C:" + path);
            if (!IsWindows(path))
                return Path.GetFullPath(path?.Replace('\\', '/')!);
            string root = GetPathRoot(path)!;
            return root == path ? root : root.TrimEnd('\\') + WindowsPaths.WithoutDots(path!.Substring(root.Length));
        }

        public static bool EndsInDirectorySeparator(string? path) =>
            !string.IsNullOrEmpty(path) && Separators.Contains(path![path.Length - 1]);

        public static string TrimEndingDirectorySeparator(string path) =>
            EndsInDirectorySeparator(path) && RootOf(path) != path ? path.Substring(0, path.Length - 1) : path;

        public static string Combine(string path1, string path2) =>
            path2 != null && IsWindows(path2) ? path2
            : !IsWindows(path1) || string.IsNullOrEmpty(path2) ? Path.Combine(path1, path2!)
            : IsPathRooted(path2) ? path2!
            : path1 + (EndsInDirectorySeparator(path1) ? "" : @"\") + path2;

        public static string Combine(string path1, string path2, string path3) => Combine(Combine(path1, path2), path3);

        public static string Combine(string path1, string path2, string path3, string path4) =>
            Combine(Combine(path1, path2, path3), path4);

        public static string Combine(string[] paths) => paths.Aggregate("", Combine);

        public static bool Exists(string? path) =>
            WindowsPaths.ForDotNet(path) is string real && (File.Exists(real) || Directory.Exists(real));
    }
}
