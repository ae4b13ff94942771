// A process has one simulated cluster. With Run.Parallel, Pester runs its files in several runspaces of one process, so
// one file could replace the cluster that another one is about to check.
#nullable enable
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class ParallelTests
    {
        private static readonly object Lock = new();

        // The test file that has started the cluster last.
        private static (Runspace Runspace, InvocationInfo Run, string Place)? _owner;

        /// <summary>Fails the calling test if a test file that has started the cluster is still running.</summary>
        internal static void ClaimCluster(PSCmdlet caller)
        {
            Runspace here = Runspace.DefaultRunspace;
            if (RunsIn(here).LastOrDefault() is not InvocationInfo run)
                return;
            lock (Lock)
            {
                if (_owner is { } owner && owner.Runspace != here && RunsIn(owner.Runspace).Contains(owner.Run))
                {
                    var error = new ClusterCmdletException(
                        "Two test files run at the same time, but a process has only one simulated cluster. "
                            + $"The other file has started it at {owner.Place}. Add the line #pester:no-parallel "
                            + "to each file that uses the cluster, or turn Run.Parallel off."
                    );
                    caller.ThrowTerminatingError(
                        new ErrorRecord(error, "ParallelTestFiles", ErrorCategory.ResourceBusy, null)
                    );
                }
                _owner = (here, run, ScriptPlace.Current());
            }
        }

        // A runspace of Pester's pool stays open after its file, and may get another one. But each of these files has a
        // call of Invoke-Test to itself.
        private static IEnumerable<InvocationInfo> RunsIn(Runspace runspace) =>
            RunningScript
                .FramesOf(runspace)
                .Where(frame => ScriptPlace.IsPesters(frame.ScriptName) && frame.FunctionName == "Invoke-Test")
                .Select(frame => frame.InvocationInfo);
    }
}
