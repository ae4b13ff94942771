// Runs a cmdlet's line.  While it waits, the library calls back for progress, CIM events and Ctrl-C.
#nullable enable
using System;
using System.Management.Automation;
using System.Threading;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    /// <summary>Which waits call back. See enum line_watch in sim/scenario/world_line.h.</summary>
    internal enum LineWatch
    {
        Changes,
        EveryWait,
        EveryJump,
        Job,
    }

    internal static class WaitingLine
    {
        private static int _running,
            _replacements;

        /// <summary>Ends the waits of jobs and other runspaces: the library replaces no cluster in use.</summary>
        internal static void EndAll()
        {
            JobSteps.FailAll();
            Interlocked.Increment(ref _replacements);
            SpinWait.SpinUntil(() => Volatile.Read(ref _running) == 0, TimeSpan.FromSeconds(10));
        }

        /// <summary>Unless it `followsClock`, a line skips its wait, which only a server's clock can prevent.</summary>
        internal static Answer Run(ClusterCmdlet cmdlet, string line, bool followsClock = false)
        {
            if (!followsClock && !ClusApi.WsfcsimIsAttached())
                return Library.Run(line);
            int replacements = Volatile.Read(ref _replacements);
            ProgressRecord? shown = null;
            bool hasThrown = false;
            bool GoesOn(string progress)
            {
                hasThrown = true; // until the next statements have returned
                CimSubscription.Deliver();
                if (progress.Length > 0 && progress != shown?.StatusDescription)
                    cmdlet.WriteProgress(shown = new ProgressRecord(1, cmdlet.CmdletName, progress));
                hasThrown = false;
                return !cmdlet.Stopping && replacements == Volatile.Read(ref _replacements);
            }

            Interlocked.Increment(ref _running);
            try
            {
                return Library.Run(line, GoesOn);
            }
            catch (ClusterCmdletException) when (cmdlet.Stopping)
            {
                throw new PipelineStoppedException();
            }
            finally
            {
                Interlocked.Decrement(ref _running);
                if (shown != null && !hasThrown && !cmdlet.Stopping)
                    cmdlet.WriteProgress(
                        new ProgressRecord(1, cmdlet.CmdletName, shown.StatusDescription)
                        {
                            RecordType = ProgressRecordType.Completed,
                        }
                    );
            }
        }
    }
}
