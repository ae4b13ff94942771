// PowerShell's cmdlets for jobs. Its own Wait-Job and Receive-Job -Wait would wait for ever, because no thread moves
// the clock. These subclasses first advance it until the simulated jobs have ended, and then do as usual.
#nullable enable
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using Microsoft.PowerShell.Commands;

namespace Wsfcsim
{
    internal static class JobCmdlets
    {
        /// <summary>Called whenever a command has been found.</summary>
        internal static void Prepare(CommandLookupEventArgs lookup)
        {
            if (((lookup.Command as AliasInfo)?.ResolvedCommand ?? lookup.Command) is not CmdletInfo cmdlet)
                return;
            Type? type = cmdlet.ImplementingType;
            bool takesJobs = type?.IsSubclassOf(typeof(JobCmdletBase)) == true;
            Type? replacement =
                type == typeof(WaitJobCommand) ? typeof(WaitJob)
                : type == typeof(ReceiveJobCommand) ? typeof(ReceiveJob)
                : type?.FullName == WaitEvent.RealClass ? typeof(WaitEvent)
                : null;
            if ((!takesJobs && replacement == null) || !MissingNames.WasToRun())
                return;
            if (takesJobs)
                JobClock.Poll(JobSteps.WaitingJobs);
            if (replacement == null)
                return;
            // A pipeline's commands are looked up before its first one has started a job, so they are always replaced.
            lookup.Command = new CmdletInfo(cmdlet.Name, replacement);
            RunningScript.SetInternal(lookup.Command, "Context", RunningScript.Context);
        }

        /// <summary>The jobs that the parameters of the present input select.</summary>
        internal static IEnumerable<Job> Selected(PSCmdlet cmdlet)
        {
            var selection = new Hashtable();
            foreach (var given in cmdlet.MyInvocation.BoundParameters)
                if (given.Key == "Job")
                    return Lines.Items(given.Value).OfType<Job>();
                else if (given.Key is "Id" or "Name" or "InstanceId" or "State")
                    selection[given.Key] = given.Value;
            if (selection.Count == 0 || !JobSteps.AreAnyWaiting)
                return [];
            using var shell = PowerShell.Create(RunspaceMode.CurrentRunspace);
            return shell
                .AddCommand(new CmdletInfo("Get-Job", typeof(GetJobCommand)))
                .AddParameters(selection)
                .AddParameter("ErrorAction", ActionPreference.Ignore) // the cmdlet reports a missing job itself
                .Invoke<Job>();
        }

        internal static bool IsWaiting(Job job) => job is CommandJob { IsWaiting: true };
    }

    [Cmdlet(VerbsLifecycle.Wait, "Job", DefaultParameterSetName = "SessionIdParameterSet")]
    internal sealed class WaitJob : WaitJobCommand
    {
        private readonly List<Job> _jobs = new();

        // The base class would start its timer here, with the whole of -Timeout in real time.
        protected override void BeginProcessing() { }

        protected override void ProcessRecord()
        {
            _jobs.AddRange(JobCmdlets.Selected(this));
            base.ProcessRecord();
        }

        protected override void EndProcessing()
        {
            if (!IsLeftToPowerShell())
            {
                TimeSpan limit = Timeout < 0 ? TimeSpan.MaxValue : TimeSpan.FromSeconds(Timeout);
                TimeSpan left = JobClock.Wait(() => Stopping || IsLeftToPowerShell(), limit);
                if (Timeout > 0) // with 0, the base class does not even return jobs that have ended
                    Timeout = Math.Max((int)Math.Ceiling(left.TotalSeconds), IsLeftToPowerShell() ? 1 : 0);
            }
            base.BeginProcessing();
            base.EndProcessing();
        }

        private bool IsLeftToPowerShell() =>
            !_jobs.Exists(JobCmdlets.IsWaiting)
            || (
                Any
                && _jobs.Exists(job =>
                    job.JobStateInfo.State is JobState.Completed or JobState.Failed or JobState.Stopped
                )
            );
    }

    [Cmdlet(VerbsCommunications.Receive, "Job", DefaultParameterSetName = "Location")]
    internal sealed class ReceiveJob : ReceiveJobCommand
    {
        private readonly List<Job> _jobs = new();

        protected override void ProcessRecord()
        {
            if (Wait)
                _jobs.AddRange(JobCmdlets.Selected(this));
            base.ProcessRecord();
        }

        protected override void EndProcessing()
        {
            if (_jobs.Exists(JobCmdlets.IsWaiting))
                JobClock.Wait(() => Stopping || !_jobs.Exists(JobCmdlets.IsWaiting), TimeSpan.MaxValue);
            base.EndProcessing();
        }
    }
}
