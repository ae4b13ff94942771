// Exercises: a lab sets up a cluster and a task, gives hints, and grades what was done.
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Reflection;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    /// <summary>One of the lab's checks.</summary>
    public sealed class LabCheck
    {
        public string Check { get; internal set; }
        public bool Met { get; internal set; }

        /// <summary>The actual state, if the check is not met.</summary>
        public string Found { get; internal set; }
    }

    [Cmdlet(VerbsLifecycle.Start, "SimulatedLab")]
    [OutputType(typeof(string))]
    public sealed class StartSimulatedLabCommand : WorldCmdlet
    {
        /// <summary>A lab file or the name of a bundled lab. If it is omitted, the bundled labs are listed.</summary>
        [Parameter(Position = 0)]
        public string Name { get; set; }

        protected override void Run()
        {
            // The labs are in one place in a checkout and in another when installed.
            string home = Path.GetDirectoryName(Library.Modules);
            string folder = new[]
            {
                Path.Combine(home, "../scenarios/labs"),
                Path.Combine(home, "scenarios/labs"),
            }.FirstOrDefault(Directory.Exists);
            if (string.IsNullOrEmpty(Name))
            {
                if (folder != null)
                    WriteObject(
                        Directory
                            .GetFiles(folder, "*.scn")
                            .Select(Path.GetFileNameWithoutExtension)
                            .OrderBy(name => name),
                        true
                    );
                return;
            }
            string file = WindowsPaths.Resolve(this, Name);
            string own = folder == null ? null : Path.Combine(folder, Name + ".scn");
            if (!File.Exists(file) && own != null && File.Exists(own))
                file = Path.GetFullPath(own);
            ParallelTests.ClaimCluster(this);
            WriteObject(Library.OpenLab(file).Output.TrimEnd('\n').Split('\n'), true);
            SkippedSleep.BeginLab();
        }
    }

    [Cmdlet(VerbsCommon.Get, "SimulatedHint")]
    [OutputType(typeof(string))]
    public sealed class GetSimulatedHintCommand : WorldCmdlet
    {
        protected override void Run() => WriteObject(Library.RunOfLab("hint").Output.TrimEnd('\n'));
    }

    /// <summary>Grades the lab and returns one object for each check.</summary>
    [Cmdlet(VerbsDiagnostic.Test, "SimulatedLab")]
    [OutputType(typeof(LabCheck))]
    public sealed class TestSimulatedLabCommand : WorldCmdlet
    {
        protected override void Run() =>
            WriteObject(Library.RunOfLab("grade").Values.Select(row => row.ToInstance<LabCheck>()), true);
    }
}
