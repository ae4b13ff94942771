// The work of a Hyper-V cmdlet, as steps that run in order. Without -AsJob, each step runs at once. With it, a line
// that has to wait leaves the later steps in a queue, and the cmdlet returns its job.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal sealed class JobSteps(ClusterCmdlet cmdlet, CommandJob job)
    {
        // This list and the members of its items are protected by Library.Lock.
        private static readonly List<JobSteps> Waiting = new();
        private static bool _isResuming;

        [ThreadStatic]
        private static CommandJob? _current;

        private readonly string _place = ScriptPlace.Current();
        private readonly LinkedList<(object? Target, Action Run)> _queue = new();
        private JobLine? _line; // the line that waits; the first step of the queue takes its answer

        /// <summary>The job whose step runs on this thread. Its cmdlet may have begun other jobs meanwhile.</summary>
        internal static CommandJob? Current => _current;

        /// <summary>Whether the jobs need a call of ResumeAll after each event.</summary>
        internal static bool AreAnyWaiting => Waiting.Count > 0 && _current == null;

        internal static List<CommandJob> WaitingJobs
        {
            get
            {
                lock (Library.Lock)
                    return Waiting.ConvertAll(steps => steps.Job);
            }
        }

        internal bool IsWaiting => _line != null;

        private CommandJob Job => job;

        /// <summary>Runs an action after the cmdlet's earlier steps.</summary>
        internal static void Add(ClusterCmdlet cmdlet, Action action)
        {
            if (CommandJob.StepsOf(cmdlet) is JobSteps steps)
                steps.Add(cmdlet.Target, action);
            else
                action();
        }

        /// <summary>Like WaitingLine.Run. `use` gets a function that returns the answer, or throws.</summary>
        internal static void AddLine(ClusterCmdlet cmdlet, string line, bool followsClock, Action<Func<Answer>> use)
        {
            object? target = cmdlet.Target;
            if (CommandJob.StepsOf(cmdlet) is JobSteps steps)
                steps.Add(target, () => steps.Start(target, line, use));
            else
                use(() => WaitingLine.Run(cmdlet, line, followsClock));
        }

        /// <summary>Lets each job go on whose wait is over. No simulated time passes for the others.</summary>
        internal static void ResumeAll()
        {
            lock (Library.Lock)
            {
                if (!AreAnyWaiting || _isResuming)
                    return;
                _isResuming = true;
                try
                {
                    foreach (JobSteps steps in Waiting.ToList().Where(steps => steps.IsWaiting))
                        steps.Resume();
                }
                finally
                {
                    _isResuming = false;
                }
            }
        }

        /// <summary>Fails all jobs that wait, because their cluster ends.</summary>
        internal static void FailAll()
        {
            lock (Library.Lock)
                foreach (JobSteps steps in Waiting.ToList())
                    steps.FailForLostCluster();
        }

        /// <summary>Drops the remaining steps. Returns false if there were none.</summary>
        internal bool Abandon()
        {
            lock (Library.Lock)
            {
                _line?.Abandon();
                _line = null;
                _queue.Clear();
                return Waiting.Remove(this);
            }
        }

        private void FailForLostCluster()
        {
            object? target = _queue.First!.Value.Target;
            Abandon();
            Fail(new ClusterCmdletException("The simulated cluster was replaced before the job had ended."), target);
            job.Finish();
        }

        private void Add(object? target, Action step)
        {
            lock (Library.Lock)
                if (IsWaiting)
                    _queue.AddLast((target, step));
                else
                    RunStep(step);
        }

        private void RunStep(Action step)
        {
            CommandJob? outer = _current;
            _current = job;
            try
            {
                step();
            }
            finally
            {
                _current = outer;
            }
        }

        private void Start(object? target, string text, Action<Func<Answer>> use)
        {
            var line = new JobLine(text, _place);
            if (line.HasEnded)
            {
                use(line.TakeAnswer);
                return;
            }
            _line = line;
            _queue.AddFirst((target, () => use(line.TakeAnswer)));
            if (!Waiting.Contains(this))
                Waiting.Add(this);
        }

        private void Resume()
        {
            _line!.Resume();
            if (!_line.HasEnded)
                return;
            _line = null;
            while (!IsWaiting && _queue.Count > 0)
                RunFirstStep();
            RunStep(() => HostDrives.ExportAfter(cmdlet.CmdletName));
            if (IsWaiting)
                return;
            Waiting.Remove(this);
            job.Finish();
        }

        // As in ClusterCmdlet.Each, an error skips the rest of the work for its VM.
        private void RunFirstStep()
        {
            (object? target, Action step) = _queue.First!.Value;
            _queue.RemoveFirst();
            try
            {
                RunStep(step);
            }
            catch (ClusterCmdletException e)
            {
                Fail(e, target);
                while (_queue.Count > 0 && ReferenceEquals(_queue.First!.Value.Target, target))
                    _queue.RemoveFirst();
            }
        }

        private void Fail(ClusterCmdletException error, object? target) =>
            RunStep(() => CommandJob.WriteError(cmdlet, ErrorRecords.Of(cmdlet, error, target)));
    }
}
