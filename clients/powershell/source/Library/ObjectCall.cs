// A cmdlet that changes nodes, groups or resources.  C makes the request, waits and judges the result.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class ObjectCall
    {
        /// <summary>The parameter of the C function that takes the input, or the one that names the objects.</summary>
        private static string KeyOf(ClusterCmdlet cmdlet)
        {
            if (!TakesInput(cmdlet) || cmdlet.Input is string || TakesComputers(cmdlet))
                return cmdlet.Piped.Select(one => one.Parameter).FirstOrDefault() ?? "Name";
            string? kind = (cmdlet.Input as ClusterObject)?.Kind.ToString();
            if (Array.Find(cmdlet.Piped, one => ClusterObject.Same(one.Kind, kind)).Parameter is string key)
                return key;
            if (cmdlet.Input != null)
                Gaps.RecordInput(cmdlet.Value<PSObject>("InputObject"), cmdlet.CmdletName);
            throw new ClusterCmdletException(
                $"A cluster {cmdlet.Piped.Last().Kind} is expected, not a {cmdlet.Input?.GetType().Name ?? "null"}.",
                ClusApi.InvalidParameter
            );
        }

        // These also act on computers outside the cluster, so they take any object that has a name.
        private static bool TakesComputers(ClusterCmdlet cmdlet) =>
            cmdlet.CmdletName is "Add-ClusterNode" or "Clear-ClusterNode";

        // PowerShell binds a piped VM to both -VMId and -InputObject.
        private static bool TakesInput(ClusterCmdlet cmdlet) =>
            cmdlet.HasTarget
            && cmdlet.Piped.Length > 0
            && !cmdlet.Has("VMId")
            && !(TakesComputers(cmdlet) && (cmdlet.Input == null || cmdlet.Has("Name")));

        /// <summary>The TargetObject of the errors about a name.</summary>
        private static object? TargetOf(ClusterCmdlet cmdlet, string key, string? name)
        {
            string? kind = Array.FindLast(cmdlet.Piped, one => one.Parameter == key).Kind;
            return kind == null || name == null
                ? name
                : ClusterObject.Create(
                    Type.GetType(typeof(Cluster).FullName + kind, true, ignoreCase: true),
                    name,
                    cmdlet.Side
                );
        }

        /// <summary>Calls `run` with the name, if there is one, and the line of each object.</summary>
        internal static void Each(ClusterCmdlet cmdlet, Action<string?, string> run)
        {
            string key = KeyOf(cmdlet);
            // An empty variable must not pause or stop the local node.
            bool isLocal =
                cmdlet.CmdletName.EndsWith("-ClusterNode", StringComparison.Ordinal)
                && cmdlet.CmdletName != "Remove-ClusterNode"
                && (TakesComputers(cmdlet) || !(cmdlet.Has(key) || cmdlet.Has("InputObject")));
            IEnumerable<string?>? names =
                cmdlet.Has("VMId") ? new[] { Machines.GroupOf(cmdlet) }
                : TakesInput(cmdlet) ? new[] { Lines.NameOf(cmdlet.Input) }
                : cmdlet.Texts(key);
            string arguments = Lines.ArgumentsWithValues(cmdlet, key, "VMId", "Reason");
            names ??= new[] { isLocal ? Library.Computer : null };
            cmdlet.Each(names.DefaultIfEmpty().Select(name => TargetOf(cmdlet, key, name)), target =>
            {
                string? name = target?.ToString();
                if (name == null && cmdlet.Piped.Length > 0 && !cmdlet.Has("Group"))
                    throw new ClusterCmdletException(
                        $"{cmdlet.CmdletName} needs a name: -{key}.",
                        ClusApi.InvalidParameter
                    );
                bool isMember = target is ClusterObject && !TakesComputers(cmdlet);
                if (isMember && cmdlet.Confirmation?.IsDue(cmdlet, name) == true) // no question about a wrong name
                    ClusterCmdlet.CheckExists((ClusterObject)target!);
                if (name != null && cmdlet.Asks ? cmdlet.ShouldProcess(name) : cmdlet.IsConfirmed(name))
                    run(name, cmdlet.CmdletName + (name == null ? "" : $" -{key} {Lines.Quote(name)}") + arguments);
            });
        }

        /// <summary>The side that answers.  A piped object outlives the node that it came from.</summary>
        private static string? Connect(ClusterCmdlet cmdlet)
        {
            try
            {
                ClusterHandle.Greet(cmdlet.Side);
                return cmdlet.Side;
            }
            catch (ClusterCmdletException) when (cmdlet.Input is ClusterObject piped)
            {
                piped.Update();
                return null;
            }
        }

        /// <summary>Throws the line's first error, or returns its results as live objects.</summary>
        internal static List<object> Send(ClusterCmdlet cmdlet, string line)
        {
            string? side = Connect(cmdlet);
            bool followsClock = !cmdlet.IsOn("CleanupDisks"); // that takes hours
            return Results(cmdlet, side, () => WaitingLine.Run(cmdlet, line + Argument(side), followsClock));
        }

        /// <summary>Like Send, as a step of a Hyper-V cmdlet that does not return the results.</summary>
        internal static void AddStep(ClusterCmdlet cmdlet, string line)
        {
            string? side = Connect(cmdlet);
            JobSteps.AddLine(cmdlet, line + Argument(side), followsClock: true, run => Results(cmdlet, side, run));
        }

        private static string Argument(string? side) => side == null ? "" : " -Cluster " + Lines.Quote(side);

        private static List<object> Results(ClusterCmdlet cmdlet, string? side, Func<Answer> run)
        {
            Answer answer;
            try
            {
                answer = run();
            }
            catch (ClusterCmdletException e) when (e.ErrorCode == ClusterHandle.ServerUnavailable)
            {
                throw ClusterCmdletException.NoConnection(side, e.ErrorCode);
            }
            cmdlet.Each(answer.Warnings.Concat(answer.Notices), cmdlet.WriteWarning);
            return answer
                .OrThrow()
                .Values.Where(_ => cmdlet.OutputName != null)
                .Select(row => row.ToObject(side))
                .ToList();
        }
    }
}
