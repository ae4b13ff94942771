// Cmdlets of the Wsfcsim module that control the simulation: open a cluster, inject faults and advance time.
using System;
using System.Collections.Concurrent;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    public abstract class WorldCmdlet : PSCmdlet
    {
        protected abstract void Run();

        protected override void ProcessRecord()
        {
            try
            {
                JobClock.CatchUp();
                Run();
            }
            catch (ClusterCmdletException e)
            {
                WriteError(new ErrorRecord(e, e.Id ?? MyInvocation.MyCommand.Name, e.Category, null));
            }
            catch (WildcardPatternException e)
            {
                var error = new ClusterCmdletException(e.Message);
                WriteError(new ErrorRecord(error, MyInvocation.MyCommand.Name, ErrorCategory.InvalidArgument, null));
            }
            CimSubscription.Deliver();
            if (Library.TakeWarning() is string warning)
                WriteWarning(warning);
        }

        protected void Warn(Answer answer)
        {
            foreach (string warning in answer.Warnings)
                WriteWarning(warning);
        }

        private static readonly ConcurrentDictionary<string, bool> PrintedNotes = new();

        // A note is in none of PowerShell's streams, so that no preference turns it into a failure.
        private protected static void PrintNote(string line, Answer answer)
        {
            if (answer.Note != null && PrintedNotes.TryAdd(answer.Note, true))
                Console.Error.WriteLine($"wsfcsim: {line}: note: {answer.Note}");
        }
    }

    /// <summary>Replaces the simulated cluster of this process.</summary>
    [Cmdlet(VerbsLifecycle.Start, "SimulatedCluster")]
    [OutputType(typeof(Cluster))]
    public sealed class StartSimulatedClusterCommand : WorldCmdlet
    {
        /// <summary>The scenario that sets up the cluster. Without it or -Database, the default is used.</summary>
        [Parameter(Position = 0)]
        public string Scenario { get; set; }

        /// <summary>The database that stores the cluster. An existing one continues, and takes no scenario.</summary>
        [Parameter]
        public string Database { get; set; }

        /// <summary>slept, virtual, real, or 20x.</summary>
        [Parameter]
        public string Clock { get; set; }

        /// <summary>Makes Start-Sleep pass simulated time without waiting.</summary>
        [Parameter]
        public SwitchParameter SkipSleep { get; set; }

        private const int NoClusterYet = 5932;

        public StartSimulatedClusterCommand() => DisplayedErrors.Watch();

        private string Whole(string file) => string.IsNullOrEmpty(file) ? null : WindowsPaths.Resolve(this, file);

        protected override void Run()
        {
            ParallelTests.ClaimCluster(this);
            Warn(Library.Open(Whole(Scenario), Whole(Database), Clock));
            using var own = new OwnRequests();
            SkippedSleep.Chosen = MyInvocation.BoundParameters.ContainsKey(nameof(SkipSleep))
                ? SkipSleep.IsPresent
                : null;
            try
            {
                WriteObject(new Cluster(null));
            }
            catch (ClusterCmdletException e) when (e.ErrorCode == NoClusterYet)
            {
                WriteVerbose("The hosts are not clustered yet. New-Cluster creates a cluster.");
            }
        }
    }

    /// <summary>Runs a line of the scenario language, such as: fault host NODE1 crash</summary>
    [Cmdlet(VerbsLifecycle.Invoke, "Wsfcsim")]
    [OutputType(typeof(string))]
    public sealed class InvokeWsfcsimCommand : WorldCmdlet
    {
        [Parameter(Mandatory = true, Position = 0, ValueFromPipeline = true, ValueFromRemainingArguments = true)]
        [LineWords]
        public string[] Command { get; set; }

        public InvokeWsfcsimCommand() => DisplayedErrors.Watch();

        protected override void Run()
        {
            string text = string.Join(" ", Command);
            foreach (string line in LineWordsAttribute.HasComment(text) ? text.Split('\n') : new[] { text })
                RunLine(line);
        }

        private void RunLine(string line)
        {
            Answer answer = Library.Run(line);
            HostDrives.ExportAfterLine(line);
            Warn(answer);
            PrintNote(line, answer);
            foreach (ClusterCmdletException refusal in answer.Errors)
                WriteError(new ErrorRecord(refusal, "Refused", ErrorCategory.NotSpecified, null));
            if (answer.Output.Length > 0 && !answer.Refused)
                WriteObject(answer.Output.TrimEnd('\n').Split('\n'), true);
            if (answer.Failed && !ResultUse.IsUsed(MyInvocation))
                WriteError(AssertWsfcsimCommand.ErrorOf(line, answer));
        }
    }

    /// <summary>Advances simulated time without waiting, by a TimeSpan or a duration such as 5min.</summary>
    [Cmdlet(VerbsCommon.Step, "SimulatedTime")]
    public sealed class StepSimulatedTimeCommand : WorldCmdlet
    {
        // A string, because PowerShell parses 30s as a number and keeps the suffix only for string parameters.
        [Parameter(Mandatory = true, Position = 0)]
        public string Duration { get; set; }

        public StepSimulatedTimeCommand() => DisplayedErrors.Watch();

        protected override void Run()
        {
            TimeSpan time = default;
            bool isSpan = Duration.Contains(':') && TimeSpan.TryParse(Duration, CultureInfo.InvariantCulture, out time);
            Warn(
                Library.Run(
                    "advance " + (isSpan ? (time.Ticks / 10).ToString(CultureInfo.InvariantCulture) + "us" : Duration)
                )
            );
        }
    }
}
