// The question that a cmdlet asks unless it has -Force. The row of that parameter in parameters.csv has the question
// and its rule, and docs/fidelity/cmdlets.md has the sources.
#nullable enable
using System.Linq;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    /// <summary>Each running cmdlet has its own. In `question`, {0} stands for the object's name.</summary>
    internal sealed class Confirmation(Confirmation.Rule rule, string question)
    {
        private bool _yesToAll,
            _noToAll;

        internal enum Rule
        {
            Asks,
            AsksUnlessConfirmIsOff,
            AsksForVolumeMaintenance,
        }

        /// <summary>Asks if Windows does. Ends the command if nobody can answer.</summary>
        internal bool IsGiven(ClusterCmdlet cmdlet, string? target)
        {
            if (!IsDue(cmdlet, target))
                return true;
            string text = question.Replace("{0}", target);
            // Only Hyper-V's cmdlets offer one answer for all objects.
            return Unattended.Ask(cmdlet, "-Force", () =>
                cmdlet.GetType().Namespace == typeof(Microsoft.HyperV.PowerShell.Commands.RemoveVM).Namespace
                    ? cmdlet.ShouldContinue(text, "Confirm", ref _yesToAll, ref _noToAll)
                    : cmdlet.ShouldContinue(text, cmdlet.CmdletName)
            );
        }

        internal bool IsDue(ClusterCmdlet cmdlet, string? target) =>
            !cmdlet.IsOn("Force")
            && !cmdlet.IsOn("WhatIf")
            && rule switch
            {
                Rule.AsksUnlessConfirmIsOff => !cmdlet.Has("Confirm") || cmdlet.IsOn("Confirm"),
                Rule.AsksForVolumeMaintenance => !cmdlet.IsOn("RedirectedAccess") && IsVolume(cmdlet, target),
                _ => true,
            };

        private static bool IsVolume(ClusterCmdlet cmdlet, string? name) =>
            cmdlet.Input is ClusterSharedVolume
            || Library
                .Peek("Get-ClusterSharedVolume" + Lines.Side(cmdlet))
                .Any(volume => ClusterObject.Same(volume.Text("Name"), name));
    }
}
