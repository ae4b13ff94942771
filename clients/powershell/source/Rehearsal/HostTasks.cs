// Scheduled tasks that run. The rehearsal owns their processes (tools/command/rehearse/rehearsal_tasks.h), so that they
// outlive the block that has started them.
#nullable enable
using System;
using System.Collections.Concurrent;
using System.Globalization;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    /// <summary>The values of MSFT_ScheduledTask.State.</summary>
    public enum ScheduledTaskState
    {
        Unknown,
        Disabled,
        Queued,
        Ready,
        Running,
    }

    public static class HostTasks
    {
        private const uint IsRunning = 0x41301, // SCHED_S_TASK_RUNNING
            HasNotRun = 0x41303; // SCHED_S_TASK_HAS_NOT_RUN

        private static readonly ConcurrentBag<string> Started = new();

        /// <summary>Only a rehearsal has the processes for tasks.</summary>
        public static bool MayRun => Library.IsRehearsal;

        /// <summary>In a task's process, the place at which the script has started it. Otherwise null.</summary>
        internal static string? Origin { get; } =
            Rehearsal.Setting("TASK_PLACE") is { Length: > 0 } place ? place : null;

        /// <summary>Whether a task that this process has started still needs the hosts' drives.</summary>
        internal static bool AnyRuns => Started.Any(run => ResultOf(run) == IsRunning);

        /// <summary>If this process is a task, tells the rehearsal which one. Linux would cut its exit code.</summary>
        internal static void Introduce()
        {
            if (Rehearsal.Setting("TASK") is not { Length: > 0 } run)
                return;
            Environment.SetEnvironmentVariable("WSFCSIM_REHEARSAL_TASK", null); // its children are no tasks
            Rehearsal.Tell("task-begins", run);
            AppDomain.CurrentDomain.ProcessExit += (sender, e) =>
                Rehearsal.Tell("task-exits", $"{unchecked((uint)Environment.ExitCode)}");
        }

        /// <summary>Unless tasks may run, writes the error of a command that is not modelled.</summary>
        public static bool Refuses(PSCmdlet caller)
        {
            if (MayRun)
                return false;
            HostCommands.RefuseCommand(caller);
            return true;
        }

        /// <summary>Records that a task does not run although it would on Windows.</summary>
        public static void Skip(string name, string reason)
        {
            Gaps.Record(GapKind.Behaviour, "a scheduled task that never runs");
            Rehearsal.Tell("task-problem", $"The task {name}{Rehearsal.Place} {reason}.");
        }

        public static bool IsPowerShell(string program) =>
            Regex.IsMatch(program.Trim('"', ' '), @"(?i)(^|[\\/])(powershell|pwsh)(\.exe)?$");

        /// <summary>Returns when the task waits or has ended. `run` is a new word that identifies this run.</summary>
        public static void Start(string run, string host, string arguments, string folder)
        {
            if (Library.IsJob && !HostFolders.IsBorrowed) // it has drives and tasks of its own
                Gaps.Record(GapKind.Feature, "seeing the task of a job from outside that job");
            HostDrives.Prepare(host);
            string drives = Path.GetDirectoryName(HostFolders.Drive(host, 'C'))!;
            folder = Environment.ExpandEnvironmentVariables(folder != "" ? folder : @"C:\Windows\System32");
            folder = WindowsPaths.ForDotNet(Regex.Replace(folder, "^(.):", drive => $@"\\{host}\{drive.Groups[1]}$"))!;
            string[] words = { run, host, drives, folder, Path.GetFileName(ScriptPlace.Current()) };
            string quoted = string.Concat(words.Select(word => $"\"{word.Replace("\"", "\\\"")}\" "));
            Started.Add(run);
            Library.Run($"#task-start {quoted}{Environment.ExpandEnvironmentVariables(arguments)}");
            LetTasksWork();
        }

        public static void Stop(string run)
        {
            Library.Run("#task-stop " + run);
            LetTasksWork();
        }

        // Time passes only while every task waits. The odd microsecond also keeps the sleeps of the script and of the
        // task from ending together, after which the faster process would decide what the other one sees.
        private static void LetTasksWork() => Library.Run("advance 1us");

        /// <summary>The LastTaskResult of a run. An empty `run` is a task that was never started.</summary>
        public static uint ResultOf(string run) =>
            uint.TryParse(Rehearsal.Ask("task-result", run), NumberStyles.None, null, out uint code) ? code : HasNotRun;

        public static ScheduledTaskState StateOf(string run) =>
            ResultOf(run) == IsRunning ? ScheduledTaskState.Running : ScheduledTaskState.Ready;

        /// <summary>Whether another process, such as a task, is installing updates on the host.</summary>
        public static bool IsInstalling(string host) => Rehearsal.Ask("is-installing", host) == "yes";
    }
}
