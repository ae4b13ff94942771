// Get-SimulatedTimeline: the events of all nodes, merged into one list.
using System;
using System.Linq;
using System.Management.Automation;

namespace Wsfcsim
{
    /// <summary>An event, with all the nodes that logged it. Time uses the same clock as Get-Date.</summary>
    public sealed class TimelineEvent
    {
        public DateTime Time { get; internal set; }
        public string[] Nodes { get; internal set; }
        public int Id { get; internal set; }
        public string Level { get; internal set; }
        public string Message { get; internal set; }
        public string LogName { get; internal set; }
        public string ProviderName { get; internal set; }
    }

    [Cmdlet(VerbsCommon.Get, "SimulatedTimeline")]
    [OutputType(typeof(TimelineEvent))]
    public sealed class GetSimulatedTimelineCommand : WorldCmdlet
    {
        /// <summary>Omits events before this time.</summary>
        [Parameter(Position = 0)]
        public DateTime After { get; set; }

        protected override void Run()
        {
            WriteObject(
                Library
                    .Run("show events")
                    .Values.Select(row => new TimelineEvent
                    {
                        Time = HostClock.At(row.Get<TimeSpan>("Time")),
                        Nodes = row.Get<string[]>("Nodes"),
                        Id = row.Get<int>("Id"),
                        Level = row.Text("Level"),
                        Message = row.Text("Message"),
                        LogName = row.Text("LogName"),
                        ProviderName = row.Text("ProviderName"),
                    })
                    .Where(entry => entry.Time.ToUniversalTime() >= After.ToUniversalTime()),
                true
            );
        }
    }
}
