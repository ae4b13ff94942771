// The job that -AsJob returns. The work is done before the command returns, because all runspaces share one clock.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Runtime.CompilerServices;

namespace Wsfcsim
{
    public sealed class FinishedJob : Job
    {
        private static readonly ConditionalWeakTable<Cmdlet, FinishedJob> Running =
            new ConditionalWeakTable<Cmdlet, FinishedJob>();

        private readonly string _location;
        private readonly TimeSpan _began = OpenJobs.Now();

        private FinishedJob(string command, string? name, string location)
            : base(command, name)
        {
            _location = location;
        }

        private IEnumerable<FinishedJob> Children => ChildJobs.Cast<FinishedJob>();

        // The job that receives what is written.
        private FinishedJob Current => Children.LastOrDefault() ?? this;

        public override bool HasMoreData => Output.Count + Error.Count > 0 || Children.Any(one => one.HasMoreData);
        public override string Location =>
            ChildJobs.Count == 0 ? _location : string.Join(",", Children.Select(one => one.Location));
        public override string StatusMessage => "";

        /// <summary>PowerShell finds this property before that of Job, also for a job's State.</summary>
        public new JobStateInfo JobStateInfo
        {
            get
            {
                OpenJobs.HearLookAtState();
                return base.JobStateInfo;
            }
        }

        public override void StopJob() { }

        /// <summary>Until End is called, the job receives what is written through Write.</summary>
        public static void Begin(PSCmdlet caller, string? name, string command) =>
            Running.Add(caller, new FinishedJob(command, string.IsNullOrEmpty(name) ? null : name, Library.Computer));

        /// <summary>A remote job has a child for each computer. Does nothing unless a job has begun.</summary>
        internal static void BeginChild(Cmdlet caller, string computer)
        {
            if (!Running.TryGetValue(caller, out FinishedJob? job))
                return;
            job.PSJobTypeName = "RemoteJob";
            job.ChildJobs.Add(new FinishedJob(job.Command, null, computer));
        }

        private void Finish()
        {
            foreach (FinishedJob child in Children)
                child.Finish();
            bool failed =
                (Error.Count > 0 && Output.Count == 0)
                || Children.Any(one => ((Job)one).JobStateInfo.State == JobState.Failed);
            SetJobState(failed ? JobState.Failed : JobState.Completed);
        }

        /// <summary>Writes the job, if one has begun.</summary>
        public static void End(PSCmdlet caller)
        {
            if (!Running.TryGetValue(caller, out FinishedJob? job))
                return;
            Running.Remove(caller);
            job.Finish();
            OpenJobs.HearStart(caller, OpenJobs.Now() - job._began);
            caller.JobRepository.Add(job);
            caller.WriteObject(job);
        }

        internal static void Write(Cmdlet caller, object? value)
        {
            if (!Running.TryGetValue(caller, out FinishedJob? job))
                caller.WriteObject(value);
            else if (value != null)
                job.Current.Output.Add(PSObject.AsPSObject(value));
        }

        internal static void WriteError(Cmdlet caller, ErrorRecord error)
        {
            if (Running.TryGetValue(caller, out FinishedJob? job))
                job.Current.Error.Add(error);
            else
                caller.WriteError(error);
        }
    }
}
