// Get-SimulatedTimeline: what happened, as all nodes have logged it.
using System;
using System.Globalization;
using System.Linq;
using System.Management.Automation;

namespace Wsfcsim
{
    /// <summary>An event of the cluster, once for all nodes that logged it.  Its time is on the clock of Get-Date.</summary>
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
        /// <summary>Only what happened since then.</summary>
        [Parameter(Position = 0)]
        public DateTime After { get; set; }

        protected override void Run()
        {
            Answer answer = Library.Run("show events");
            DateTime began = DateTime.Now - answer.Time;
            WriteObject(answer.Objects.Select(row => new TimelineEvent
            {
                Time = began + TimeSpan.FromTicks((long)(decimal.Parse(row["Time"], CultureInfo.InvariantCulture) * TimeSpan.TicksPerSecond)),
                Nodes = row["Nodes"].Split(new[] { ", " }, StringSplitOptions.RemoveEmptyEntries),
                Id = int.Parse(row["Id"], CultureInfo.InvariantCulture), Level = row["Level"], Message = row["Message"],
                LogName = row["LogName"], ProviderName = row["ProviderName"]
            }).Where(entry => entry.Time >= After), true);
        }
    }
}
