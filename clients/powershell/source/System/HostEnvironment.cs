// [Environment] in scripts: the simulated host's name and version, and otherwise System.Environment.
#nullable enable
using System;
using System.Collections;

namespace Wsfcsim.Windows
{
    public sealed class HostOperatingSystem
    {
        public Version Version { get; } = new Version(HostFacts.Here.Version + ".0");
        public string VersionString => "Microsoft Windows NT " + Version;
        public string ServicePack { get; } = "";

        /// <summary>The real platform, because modules choose paths and native libraries by it.</summary>
        public PlatformID Platform { get; } = Environment.OSVersion.Platform;

        public override string ToString() => VersionString;
    }

    public static class HostEnvironment
    {
        public static string MachineName => Library.Computer;
        public static string UserDomainName => HostFacts.Here.NetBiosDomain;
        public static HostOperatingSystem OSVersion => new HostOperatingSystem();

        public static string CommandLine => Environment.CommandLine;
        public static Environment.ProcessCpuUsage CpuUsage => Environment.CpuUsage;
        public static int CurrentManagedThreadId => Environment.CurrentManagedThreadId;
        public static bool HasShutdownStarted => Environment.HasShutdownStarted;
        public static bool Is64BitOperatingSystem => Environment.Is64BitOperatingSystem;
        public static bool Is64BitProcess => Environment.Is64BitProcess;
        public static bool IsPrivilegedProcess => Environment.IsPrivilegedProcess;
        public static string NewLine => Environment.NewLine;
        public static int ProcessId => Environment.ProcessId;
        public static string? ProcessPath => Environment.ProcessPath;
        public static int ProcessorCount => Environment.ProcessorCount;
        public static string StackTrace => Environment.StackTrace;
        public static string SystemDirectory => @"C:\Windows\system32";
        public static int SystemPageSize => Environment.SystemPageSize;
        public static int TickCount => unchecked((int)TickCount64);
        public static long TickCount64 => (long)HostStopwatch.Now.TotalMilliseconds;
        public static bool UserInteractive => Environment.UserInteractive;
        public static string UserName => Environment.UserName;
        public static Version Version => Environment.Version;
        public static long WorkingSet => Environment.WorkingSet;
        public static string CurrentDirectory
        {
            get => Environment.CurrentDirectory;
            set => Environment.CurrentDirectory = value;
        }
        public static int ExitCode
        {
            get => Environment.ExitCode;
            set => Environment.ExitCode = value;
        }

        public static void Exit(int code) => Environment.Exit(code);

        public static void FailFast(string message, Exception? cause = null) => Environment.FailFast(message, cause);

        public static string ExpandEnvironmentVariables(string text) => Environment.ExpandEnvironmentVariables(text);

        public static string[] GetCommandLineArgs() => Environment.GetCommandLineArgs();

        public static string[] GetLogicalDrives() => Environment.GetLogicalDrives();

        public static string? GetEnvironmentVariable(string name, EnvironmentVariableTarget target = default) =>
            Environment.GetEnvironmentVariable(name, target);

        public static IDictionary GetEnvironmentVariables(EnvironmentVariableTarget target = default) =>
            Environment.GetEnvironmentVariables(target);

        public static void SetEnvironmentVariable(
            string name,
            string? value,
            EnvironmentVariableTarget target = default
        ) => Environment.SetEnvironmentVariable(name, value, target);

        public static string GetFolderPath(
            Environment.SpecialFolder folder,
            Environment.SpecialFolderOption option = default
        )
        {
            string path = Environment.GetFolderPath(folder, option);
            if (path == "")
                Gaps.Record(GapKind.Path, "special folder " + folder);
            return path;
        }
    }
}
