// Lets simulated time pass for a script that waits for its running jobs, polls them, or sleeps beside them.
#nullable enable
using System;
using System.Collections.Generic;
using System.Diagnostics;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using System.Runtime.CompilerServices;
using System.Threading;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class JobClock
    {
        // A script that only displays or tests a job's state must not make it end. A loop must.
        private const int ReadsBeforeTimePasses = 20,
            StepShare = 4;
        private static readonly TimeSpan ShortStep = TimeSpan.FromMilliseconds(100),
            LongStep = TimeSpan.FromHours(1),
            LeastRealWait = TimeSpan.FromSeconds(1);

        private static readonly ConditionalWeakTable<CommandJob, Polling> Polled = new();
        private static TimeSpan _ignoredSleep;

        /// <summary>The reads of a job's state since the script last let time pass by itself.</summary>
        private sealed class Polling
        {
            internal int Reads;
            internal TimeSpan Began,
                Last;
        }

        private static TimeSpan Now => Library.PeekTime() ?? TimeSpan.Zero;

        private static TimeSpan Max(TimeSpan one, TimeSpan other) => one > other ? one : other;

        private static TimeSpan Min(TimeSpan one, TimeSpan other) => one < other ? one : other;

        /// <summary>Brings the jobs up to date. Reading the time makes a clock count the real time first.</summary>
        internal static void CatchUp()
        {
            if (!JobSteps.AreAnyWaiting)
                return;
            _ = Library.PeekTime();
            JobSteps.ResumeAll();
        }

        /// <summary>Called when a script reads the state of these jobs.</summary>
        internal static void Poll(IReadOnlyCollection<CommandJob> jobs)
        {
            if (!JobSteps.AreAnyWaiting)
                return;
            TimeSpan now = Now;
            JobSteps.ResumeAll();
            List<CommandJob> running = jobs.Where(job => job.IsWaiting).ToList();
            if (running.Count == 0)
                return;
            TimeSpan step = Max(_ignoredSleep, running.Max(job => CountRead(Polled.GetOrCreateValue(job), now)));
            _ignoredSleep = TimeSpan.Zero;
            if (step == TimeSpan.Zero)
                return;
            var real = Stopwatch.StartNew(); // a server's clock may be slow, or paused
            Advance(step, LineWatch.EveryJump, () =>
                running.Exists(job => !job.IsWaiting) || (ClusApi.WsfcsimIsAttached() && real.Elapsed > LeastRealWait)
            );
            now = Now;
            JobSteps.WaitingJobs.ForEach(job => Polled.GetOrCreateValue(job).Last = now);
        }

        // The steps grow, so that a loop sees short states and still reaches the end of a long job.
        private static TimeSpan CountRead(Polling polling, TimeSpan now)
        {
            if (polling.Reads == 0 || now - polling.Last >= ShortStep || _ignoredSleep > TimeSpan.Zero)
                (polling.Reads, polling.Began) = (0, now);
            polling.Last = now;
            return ++polling.Reads <= ReadsBeforeTimePasses
                ? TimeSpan.Zero
                : Max(ShortStep, TimeSpan.FromTicks((now - polling.Began).Ticks / StepShare));
        }

        /// <summary>Advances the clock until `isOver`, or for `limit`. Returns how much of the limit is left.</summary>
        internal static TimeSpan Wait(Func<bool> isOver, TimeSpan limit)
        {
            TimeSpan began = Now;
            var real = Stopwatch.StartNew();
            JobSteps.ResumeAll();

            // The hosts' clock counts the longer of the simulated and the real time.
            bool IsDone() => isOver() || real.Elapsed > Max(limit, LeastRealWait);
            using (RunningJobs.Watch())
                for (TimeSpan left = limit; left > TimeSpan.Zero && !IsDone(); left = limit - (Now - began))
                    Advance(Min(left, LongStep), LineWatch.EveryWait, IsDone);
            return Max(TimeSpan.Zero, limit - Max(Now - began, real.Elapsed));
        }

        /// <summary>Sleeps in real time. Jobs go on meanwhile, as far as the clock follows the sleep.</summary>
        internal static void Sleep(TimeSpan duration)
        {
            PSCmdlet? sleep = RunningScript.Cmdlet;
            TimeSpan began = Now;
            var real = Stopwatch.StartNew();
            for (TimeSpan slept = TimeSpan.Zero; slept < duration && sleep?.Stopping != true; )
            {
                slept = Min(slept + ShortStep, duration);
                Thread.Sleep(Max(TimeSpan.Zero, slept - real.Elapsed));
                CatchUp();
            }
            // The clock "virtual" ignores the sleep. A loop that polls between such sleeps would take very long.
            TimeSpan passed = Now - began;
            _ignoredSleep = passed + passed < duration && JobSteps.AreAnyWaiting ? duration - passed : TimeSpan.Zero;
        }

        private static void Advance(TimeSpan duration, LineWatch watch, Func<bool> isOver)
        {
            string microseconds = Math.Max(1, duration.Ticks / 10).ToString(CultureInfo.InvariantCulture);
            bool GoesOn(string progress)
            {
                CimSubscription.Deliver();
                return !isOver();
            }

            try
            {
                Library.Run($"advance {microseconds}us", GoesOn, watch);
            }
            catch (ClusterCmdletException)
            {
                // An abandoned wait ends with an error. A job that has lost its server reports that itself.
                JobSteps.ResumeAll();
                if (!isOver())
                    throw;
            }
        }
    }
}
