// Wait-Event. PowerShell's own would wait for ever for the event of a simulated job, because no thread moves the clock.
// This cmdlet first advances it until the event has come, and then lets PowerShell's own return the event.
#nullable enable
using System;
using System.Collections.Generic;
using System.Collections.ObjectModel;
using System.Linq;
using System.Management.Automation;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Wsfcsim
{
    [Cmdlet(VerbsLifecycle.Wait, "Event")]
    internal sealed class WaitEvent : PSCmdlet
    {
        internal const string RealClass = "Microsoft.PowerShell.Commands.WaitEventCommand";

        // PowerShell queues a job's event on another thread, and runs an -Action only while its own cmdlet waits.
        private const int DeliverySeconds = 1;

        private static readonly ConditionalWeakTable<CommandJob, CommandJob> Delivered = new();

        [Parameter(Position = 0, ValueFromPipelineByPropertyName = true)]
        public string? SourceIdentifier { get; set; }

        [Parameter]
        [Alias("TimeoutSec")]
        [ValidateRange(-1, int.MaxValue)]
        public int Timeout { get; set; } = -1;

        protected override void ProcessRecord()
        {
            List<PSEventSubscriber> sources = Events.Subscribers.FindAll(CanEndWait);
            var jobs = sources.Select(one => StandIn.Bare(one.SourceObject)).OfType<CommandJob>().ToList();
            bool IsUndelivered(CommandJob job) => !job.IsWaiting && !Delivered.TryGetValue(job, out _);
            bool IsOver() => Stopping || sources.Count == 0 || !JobSteps.AreAnyWaiting || HasArrived();

            JobClock.Poll(jobs);
            TimeSpan left = Timeout < 0 ? TimeSpan.MaxValue : TimeSpan.FromSeconds(Timeout);
            for (Deliver(jobs); left > TimeSpan.Zero && !IsOver(); Deliver(jobs))
                left = JobClock.Wait(() => IsOver() || jobs.Exists(IsUndelivered), left);
            WriteObject(WaitInRealTime(Timeout < 0 ? Timeout : (int)Math.Ceiling(left.TotalSeconds)), true);
        }

        // A subscriber without an object may be one of CIM. A timer or a real job needs real time instead.
        private bool CanEndWait(PSEventSubscriber subscriber) =>
            subscriber.Action != null
                ? StandIn.Bare(subscriber.SourceObject) is CommandJob
                : StandIn.Bare(subscriber.SourceObject) is CommandJob or null && IsAwaited(subscriber.SourceIdentifier);

        private bool IsAwaited(string source) =>
            new WildcardPattern(SourceIdentifier ?? "*", WildcardOptions.IgnoreCase).IsMatch(source);

        private bool HasArrived()
        {
            lock (Events.ReceivedEvents.SyncRoot)
                return Events.ReceivedEvents.Any(one => IsAwaited(one.SourceIdentifier));
        }

        private void Deliver(List<CommandJob> jobs)
        {
            List<CommandJob> ended = jobs.FindAll(job => !job.IsWaiting && Delivered.TryAdd(job, job));
            ended.ForEach(job => job.RepeatEarlyEnd());
            if (ended.Count > 0)
                _ = WaitInRealTime(DeliverySeconds);
        }

        private Collection<PSObject> WaitInRealTime(int seconds)
        {
            Type real = Assembly.Load("Microsoft.PowerShell.Commands.Utility").GetType(RealClass, true)!;
            using var shell = PowerShell.Create(RunspaceMode.CurrentRunspace);
            return shell
                .AddCommand(new CmdletInfo("Wait-Event", real))
                .AddParameter(nameof(SourceIdentifier), SourceIdentifier ?? "*")
                .AddParameter(nameof(Timeout), seconds)
                .Invoke();
        }
    }
}
