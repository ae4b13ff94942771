// Tells a rehearsal how many jobs a script has while it sleeps, so that the sleep does not skip ahead of them.
#nullable enable
using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Management.Automation;

namespace Wsfcsim
{
    internal sealed class RunningJobs : IDisposable
    {
        private readonly List<Job> _jobs;

        private RunningJobs(List<Job> jobs)
        {
            _jobs = jobs;
            jobs.ForEach(job => job.StateChanged += Count);
            Count(null, null);
        }

        /// <summary>Null if there is none. Jobs of events never end, and those of -AsJob do not sleep.</summary>
        internal static RunningJobs? Watch()
        {
            if (!Library.IsRehearsal || RunningScript.Cmdlet is not PSCmdlet sleep)
                return null;
            List<Job> jobs = sleep.JobRepository.Jobs;
            if (HasThreadJobs) // PowerShell keeps those elsewhere
                jobs = sleep.InvokeCommand.InvokeScript("Get-Job").Select(job => (Job)job.BaseObject).ToList();
            jobs.RemoveAll(job => job is PSEventJob or CommandJob || job.JobStateInfo.State > JobState.Running);
            return jobs.Count > 0 ? new RunningJobs(jobs) : null;
        }

        internal static bool HasThreadJobs { get; set; }

        public void Dispose()
        {
            lock (_jobs)
            {
                _jobs.ForEach(job => job.StateChanged -= Count);
                _jobs.Clear();
                Rehearsal.Tell("jobs", "awake");
            }
        }

        // A job that has not started may be queued behind those that run.
        private void Count(object? sender, JobStateEventArgs? change)
        {
            lock (_jobs)
            {
                int count = _jobs.Count(job => job.JobStateInfo.State == JobState.Running);
                if (count == 0 && _jobs.Exists(job => job.JobStateInfo.State == JobState.NotStarted))
                    count = 1;
                Rehearsal.Tell("jobs", count.ToString(CultureInfo.InvariantCulture));
            }
        }
    }
}
