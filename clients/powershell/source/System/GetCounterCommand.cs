// Get-Counter.  The scenario language has its values.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    public sealed class PerformanceCounterSample
    {
        internal PerformanceCounterSample(Record row, DateTime time)
        {
            Path = row.Text("Path");
            InstanceName = row.Get<string?>("InstanceName");
            CookedValue = row.Get<double>("CookedValue");
            Timestamp = time;
            PropertyGaps.AddLacking(new PSObject(this));
        }

        public string Path { get; }
        public string? InstanceName { get; }
        public double CookedValue { get; }
        public DateTime Timestamp { get; }
        public uint Status { get; }

        public override string ToString() => Path;
    }

    public sealed class PerformanceCounterSampleSet
    {
        internal PerformanceCounterSampleSet(IEnumerable<Record> rows)
        {
            Timestamp = HostClock.Now();
            CounterSamples = rows.Select(row => new PerformanceCounterSample(row, Timestamp)).ToArray();
        }

        public DateTime Timestamp { get; }
        public PerformanceCounterSample[] CounterSamples { get; }

        public string Readings =>
            string.Concat(
                CounterSamples.Select(one => FormattableString.Invariant($"{one.Path} :\n{one.CookedValue}\n\n"))
            );
    }

    [OutputType(typeof(PerformanceCounterSampleSet))]
    public sealed partial class GetCounterCommand : WorldCmdlet
    {
        private readonly List<string> _paths = new List<string>();

        public GetCounterCommand() => (SampleInterval, MaxSamples) = (1, 1);

        // As on Windows, the paths of the whole pipeline make one set.
        protected override void ProcessRecord() => _paths.AddRange(Counter ?? Array.Empty<string>());

        protected override void EndProcessing() => base.ProcessRecord();

        protected override void Run()
        {
            if (_paths.Count == 0)
            {
                string what = ListSet != null ? "Get-Counter -ListSet" : "Get-Counter without -Counter";
                HostCommands.WriteNotModelled(this, GapKind.Parameter, what, what);
                return;
            }
            for (long taken = 0; !Stopping && (Continuous || taken < MaxSamples); taken++)
            {
                if (taken > 0)
                    Library.Run($"advance {SampleInterval}s");
                List<Record> rows = _paths.SelectMany(Sample).ToList();
                if (rows.Count == 0)
                    return;
                WriteObject(new PerformanceCounterSampleSet(rows));
            }
        }

        private IEnumerable<Record> Sample(string path)
        {
            bool namesComputer = path.StartsWith(@"\\", StringComparison.Ordinal);
            foreach (string name in namesComputer || !(ComputerName?.Length > 0) ? new[] { "." } : ComputerName)
            {
                string host = Lines.Quote(HostCommands.Resolve(name));
                Answer answer = Library.Run($"Get-Counter -Counter {Lines.Quote(path)} -ComputerName {host}");
                foreach (ClusterCmdletException error in answer.Errors)
                    WriteError(new ErrorRecord(error, error.Id, error.Category, path));
                foreach (Record row in answer.Values)
                    yield return row;
            }
        }
    }
}
