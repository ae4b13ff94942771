// The job that -AsJob returns. One of Hyper-V runs until the cluster has done its work (JobSteps.cs). Any other is
// finished before its command returns, because all runspaces share one clock.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Threading;

namespace Wsfcsim
{
    public sealed class CommandJob : Job
    {
        private static readonly ConditionalWeakTable<Cmdlet, CommandJob> Running =
            new ConditionalWeakTable<Cmdlet, CommandJob>();

        private static readonly MethodInfo? SetInvocationInfo = typeof(ErrorRecord).GetMethod(
            nameof(SetInvocationInfo),
            RunningScript.AnyMember
        );

        private readonly string _location;
        private readonly TimeSpan _began = OpenJobs.Now();
        private JobSteps? _steps;
        private bool _isReturned,
            _hasWaited;

        // Receive-Job can empty the streams before the job ends.
        private bool _hadOutput,
            _hadError;

        private Exception? _failure; // what has ended a remote block, or has kept it from running

        private CommandJob(string command, string? name, string location)
            : base(command, name)
        {
            _location = location;
            PSBeginTime = HostClock.Now(); // SetJobState stamps the real time only where there is none
        }

        private IEnumerable<CommandJob> Children => ChildJobs.Cast<CommandJob>();

        // The job that receives what is written.
        private CommandJob Current => Children.LastOrDefault() ?? this;

        /// <summary>Whether the job waits for the cluster. Unlike its state, this lets no time pass.</summary>
        internal bool IsWaiting => _steps?.IsWaiting == true;

        public override bool HasMoreData
        {
            get
            {
                JobClock.Poll([this]);
                return IsWaiting
                    || Output.Count + Error.Count + Warning.Count > 0
                    || Children.Any(one => one.HasMoreData);
            }
        }

        public override string Location =>
            ChildJobs.Count == 0 ? _location : string.Join(",", Children.Select(one => one.Location));
        public override string StatusMessage => "";

        /// <summary>PowerShell finds this property before that of Job, also for a job's State.</summary>
        public new JobStateInfo JobStateInfo
        {
            get
            {
                OpenJobs.HearLookAtState();
                JobClock.Poll([this]);
                // Receive-Job must not see the reason, or it would repeat the error under another ID.
                return _failure == null ? base.JobStateInfo : new JobStateInfo(base.JobStateInfo.State, _failure);
            }
        }

        public new PSDataCollection<ProgressRecord> Progress
        {
            get
            {
                PropertyGaps.Read(new PropertyGap(nameof(CommandJob), nameof(Progress)));
                return base.Progress;
            }
        }

        /// <summary>Nothing would advance the clock while a script waits for this handle.</summary>
        public new WaitHandle Finished => IsWaiting ? new JobWaitHandle(this) : base.Finished;

        public override void StopJob()
        {
            JobClock.CatchUp();
            if (_steps?.Abandon() != true)
                return;
            Gaps.Record(GapKind.Behaviour, "stopping a running job of Hyper-V");
            EndAs(JobState.Stopped);
        }

        /// <summary>Null unless the cmdlet has begun a job.</summary>
        internal static JobSteps? StepsOf(ClusterCmdlet caller) =>
            Running.TryGetValue(caller, out CommandJob? job) ? job._steps ??= new JobSteps(caller, job) : null;

        private static CommandJob? Of(Cmdlet caller) =>
            JobSteps.Current ?? (Running.TryGetValue(caller, out CommandJob? job) ? job : null);

        /// <summary>Until End is called, the job receives what is written through Write.</summary>
        public static void Begin(PSCmdlet caller, string? name, string command) =>
            Running.Add(caller, new CommandJob(command, string.IsNullOrEmpty(name) ? null : name, Library.Computer));

        /// <summary>A remote job has a child for each computer. Does nothing unless a job has begun.</summary>
        internal static void BeginChild(Cmdlet caller, string computer)
        {
            if (!Running.TryGetValue(caller, out CommandJob? job))
                return;
            job.PSJobTypeName = "RemoteJob";
            job.Children.LastOrDefault()?.EndChild();
            job.ChildJobs.Add(new CommandJob(job.Command, null, computer));
        }

        /// <summary>Called when no step is left. Until End is called, the cmdlet may add more.</summary>
        internal void Finish()
        {
            if (_isReturned)
                SetFinalState();
        }

        /// <summary>
        /// Raises StateChanged again for a job that had ended when its command returned. On Windows it would still
        /// have been running when the script subscribed to that event.
        /// </summary>
        internal void RepeatEarlyEnd()
        {
            if (!_hasWaited)
                SetJobState(base.JobStateInfo.State);
        }

        private void SetFinalState()
        {
            Children.LastOrDefault()?.EndChild();
            bool failed = (_hadError && !_hadOutput) || Children.Any(one => one._failure != null);
            EndAs(failed ? JobState.Failed : JobState.Completed);
        }

        private void EndChild() => EndAs(_failure != null ? JobState.Failed : JobState.Completed);

        private void EndAs(JobState state)
        {
            PSEndTime = HostClock.Now();
            SetJobState(state);
        }

        /// <summary>Writes the job, if one has begun.</summary>
        public static void End(PSCmdlet caller)
        {
            if (!Running.TryGetValue(caller, out CommandJob? job))
                return;
            Running.Remove(caller);
            lock (Library.Lock)
            {
                job._isReturned = true;
                job._hasWaited = job.IsWaiting;
                if (job.IsWaiting)
                    job.SetJobState(JobState.Running);
                else
                    job.SetFinalState();
            }
            if (!job.IsWaiting)
                OpenJobs.HearStart(caller, OpenJobs.Now() - job._began);
            caller.JobRepository.Add(job);
            caller.WriteObject(job);
        }

        internal static void Write(Cmdlet caller, object? value)
        {
            if (Of(caller) is not CommandJob job)
                caller.WriteObject(value);
            else if (value != null)
            {
                job.Current._hadOutput = true;
                job.Current.Output.Add(PSObject.AsPSObject(value));
            }
        }

        /// <summary>The error fails a remote job, unless its block has gone on.</summary>
        internal static void WriteError(Cmdlet caller, ErrorRecord error, bool blockGoesOn = false)
        {
            if (Of(caller) is not CommandJob job)
            {
                caller.WriteError(error);
                return;
            }
            // This gives the error the ID and the position that it has without -AsJob.
            if (caller is ClusterCmdlet cmdlet)
                SetInvocationInfo?.Invoke(error, [cmdlet.MyInvocation]);
            if (job.Current != job && !blockGoesOn)
                job.Current._failure ??= new RuntimeException($"{error}", error.Exception, error);
            job.Current._hadError = true;
            job.Current.Error.Add(error);
        }

        internal static void WriteWarning(Cmdlet caller, string text)
        {
            if (JobSteps.Current is CommandJob job)
                job.Warning.Add(new WarningRecord(text));
            else
                caller.WriteWarning(text);
        }

        private sealed class JobWaitHandle(CommandJob job) : WaitHandle
        {
            public override bool WaitOne() => WaitOne(Timeout.Infinite);

            public override bool WaitOne(int millisecondsTimeout) =>
                WaitOne(TimeSpan.FromMilliseconds(millisecondsTimeout));

            public override bool WaitOne(TimeSpan timeout)
            {
                JobClock.Poll([job]);
                JobClock.Wait(() => !job.IsWaiting, timeout < TimeSpan.Zero ? TimeSpan.MaxValue : timeout);
                return !job.IsWaiting;
            }
        }
    }
}
