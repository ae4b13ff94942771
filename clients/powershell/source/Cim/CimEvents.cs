// Register-CimIndicationEvent. The library has no thread that could deliver events, so they are collected after each
// cmdlet, and by a timer while the script sleeps or waits.
using System;
using System.Collections.Concurrent;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Threading;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    public sealed class CimIndicationEventInstanceEventArgs : EventArgs
    {
        public PSObject NewEvent { get; internal set; }
    }

    internal sealed class CimSubscription
    {
        private const int PauseMilliseconds = 100;
        private static readonly List<CimSubscription> All = new List<CimSubscription>();
        private static readonly ConcurrentQueue<Action> Due = new ConcurrentQueue<Action>();
        private static readonly Timer Clock = new Timer(_ => Deliver());

        private readonly CimPlace _place;
        private readonly CimQuery _query;
        private IEventSource _source;
        private Action<CimInstance> _raise;
        private Func<bool> _wanted;

        internal CimSubscription(CimPlace place, CimQuery query)
        {
            _place = place;
            _query = query;
            _source = Open();
        }

        private IEventSource Open() =>
            _query.Target != null ? new InstanceEvents(_place, _query) : (IEventSource)new ClusterEvents(_place);

        /// <summary>
        /// Starts delivery. `wanted` is polled, because PowerShell does not report the removal of a subscriber that has
        /// no .NET event.
        /// </summary>
        internal void Begin(Func<bool> wanted, Action<CimInstance> raise)
        {
            _wanted = wanted;
            _raise = raise;
            lock (Library.Lock)
                All.Add(this);
            Deliver();
        }

        /// <summary>Called when the cluster is replaced. Subscriptions reopen their ports on the new one.</summary>
        internal static void Forget()
        {
            lock (Library.Lock)
                All.ForEach(one => one._source = null);
        }

        private void Collect()
        {
            try
            {
                _source = _source ?? Open();
                foreach (CimInstance found in _source.Take().Select(_query.Match).Where(one => one != null))
                    Due.Enqueue(() =>
                    {
                        if (_wanted())
                            _raise(found);
                    });
            }
            catch (ClusterCmdletException)
            {
                // The cluster is unreachable. The next delivery tries again.
            }
        }

        internal static void Deliver()
        {
            lock (Library.Lock)
            {
                foreach (CimSubscription ended in All.FindAll(one => !one._wanted()))
                {
                    All.Remove(ended);
                    ended._source?.Dispose();
                }
                if (All.Count == 0)
                    return;
                All.ForEach(one => one.Collect());
                Clock.Change(PauseMilliseconds, Timeout.Infinite);
            }
            // Only one thread raises events, to keep their order. Waiting for that thread could deadlock, because it
            // may be waiting for an -Action block that calls a cmdlet.
            if (!Monitor.TryEnter(Due))
                return;
            try
            {
                while (Due.TryDequeue(out Action raise))
                    raise();
            }
            finally
            {
                Monitor.Exit(Due);
            }
        }
    }
}

namespace Microsoft.Management.Infrastructure.CimCmdlets
{
    [Cmdlet(VerbsLifecycle.Register, "CimIndicationEvent", DefaultParameterSetName = OfClass)]
    [Alias("rcie")]
    public sealed class RegisterCimIndicationCommand : Wsfcsim.CimCommand
    {
        private const string OfClass = "ClassNameComputerSet",
            OfQuery = "QueryExpressionComputerSet";

        [Parameter(Mandatory = true, Position = 0, ParameterSetName = OfClass)]
        public string ClassName { get; set; }

        [Parameter(Mandatory = true, Position = 0, ParameterSetName = OfQuery)]
        public string Query { get; set; }

        [Parameter(ParameterSetName = OfQuery)]
        [ValidateSet("WQL")]
        public string QueryDialect { get; set; }

        [Parameter]
        public string Namespace { get; set; }

        [Parameter]
        [Alias("CN", "ServerName")]
        public string ComputerName { get; set; }

        [Parameter]
        public Wsfcsim.CimSession CimSession { get; set; }

        [Parameter]
        [Alias("OT")]
        public uint OperationTimeoutSec { get; set; }

        [Parameter(Position = 100)]
        [ValidateNotNullOrEmpty]
        public string SourceIdentifier { get; set; } = Guid.NewGuid().ToString();

        [Parameter(Position = 101)]
        public ScriptBlock Action { get; set; }

        [Parameter]
        public PSObject MessageData { get; set; }

        [Parameter]
        public SwitchParameter SupportEvent { get; set; }

        [Parameter]
        public SwitchParameter Forward { get; set; }

        [Parameter]
        public int MaxTriggerCount { get; set; }

        protected override void Run()
        {
            PSEventManager events = Events;
            if (events.GetEventSubscribers(SourceIdentifier).Any())
                throw Wsfcsim.CimError.Wrong(
                    $"There is a subscriber with the source identifier '{SourceIdentifier}' already."
                );
            Wsfcsim.CimQuery query = Wsfcsim.CimQuery.OfEvents(Namespace, Query ?? "SELECT * FROM " + ClassName);
            var subscription = new Wsfcsim.CimSubscription(
                Wsfcsim.CimPlace.Of(CimSession?.ComputerName ?? ComputerName),
                query
            );
            PSEventSubscriber subscriber = events.SubscribeEvent(
                null,
                null,
                SourceIdentifier,
                MessageData,
                Action,
                SupportEvent,
                Forward,
                Math.Max(0, MaxTriggerCount)
            );
            subscription.Begin(
                () => events.Subscribers.Contains(subscriber),
                found =>
                    events.GenerateEvent(
                        SourceIdentifier,
                        null,
                        new object[]
                        {
                            null,
                            new Wsfcsim.CimIndicationEventInstanceEventArgs { NewEvent = found.Shown },
                        },
                        MessageData,
                        true,
                        false
                    )
            );
            if (Action != null && !SupportEvent)
                WriteObject(subscriber.Action);
        }
    }
}
