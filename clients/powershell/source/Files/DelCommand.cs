// The command del of cmd.exe, for the lines of `wsfcsim remote`.
#nullable enable
using System;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    internal static class DelCommand
    {
        private const int Failed = 1;

        /// <summary>Returns the exit code. As on Windows, it is 0 even if a file is missing or in use.</summary>
        internal static int Run(string[] arguments, TextWriter errors)
        {
            string options = string.Concat(arguments.Where(one => one.StartsWith('/'))).ToUpperInvariant();
            string[] paths = arguments.Where(one => !one.StartsWith('/')).ToArray();
            if (Regex.Match(options, "/(?![FQS](/|$))[^/]*") is { Success: true } unknown)
            {
                Gaps.Record(GapKind.Parameter, "del " + unknown.Value);
                errors.WriteLine($"'del {unknown.Value}' is not modelled.");
                return Failed;
            }
            if (paths.Length == 0)
            {
                errors.WriteLine("The syntax of the command is incorrect.");
                return Failed;
            }
            HostDrives.FollowSession();
            int code = paths.Max(path => Delete(path, options, errors));
            HostDrives.Synchronize();
            if (Library.TakeWarning() is string warning)
                errors.WriteLine(warning);
            return code;
        }

        private static int Delete(string path, string options, TextWriter errors)
        {
            string real = Path.GetFullPath(
                WindowsPaths.ForDotNet(Regex.IsMatch(path, @"^\\(?!\\)") ? "C:" + path : path)!
            );
            bool isFolder = Directory.Exists(real);
            string folder = isFolder ? real : Path.GetDirectoryName(real)!,
                name = isFolder || real.EndsWith("/*.*", StringComparison.Ordinal) ? "*" : Path.GetFileName(real);
            if (!HostFolders.IsIn(folder, HostFolders.Root) || !Directory.Exists(folder))
            {
                errors.WriteLine("The system cannot find the path specified.");
                return Failed;
            }
            if (name == "*" && !options.Contains("/Q"))
            {
                errors.WriteLine($"{path}: del asks before it deletes all files of a folder. Give /Q.");
                return Failed;
            }
            var pattern = new WildcardPattern(Regex.Replace(name, @"[\[\]`]", "`$0"), WildcardOptions.IgnoreCase);
            if (DeleteIn(folder, pattern, options.Contains("/S")) == 0 && name != "*")
                errors.WriteLine($"Could Not Find {path}");
            return 0;
        }

        private static int DeleteIn(string folder, WildcardPattern pattern, bool recurses)
        {
            string[] files = Directory.GetFiles(folder).Where(one => pattern.IsMatch(Path.GetFileName(one))).ToArray();
            Array.ForEach(files, File.Delete);
            return files.Length
                + Directory
                    .GetDirectories(folder)
                    .Where(inner => recurses && !HostFolders.IsLink(inner))
                    .Sum(inner => DeleteIn(inner, pattern, true));
        }
    }
}
