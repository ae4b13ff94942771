// Cmdlets beside ClusAPI: the scenario language has them, and the library runs the line.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class Lines
    {
        /// <summary>A word of the language; a quote in it is doubled.</summary>
        internal static string Quote(string text) => "'" + text.Replace("'", "''") + "'";

        /// <summary>Runs a cmdlet of the language; a dash begins a parameter.  The first refusal is thrown.</summary>
        internal static Answer Send(ClusterCmdlet cmdlet, string name, params string[] arguments)
        {
            string line = name + string.Concat(arguments.Select((text, i) => " " + (i % 2 == 0 ? text : Quote(text))));
            Answer answer = Library.Run(line).OrThrow();
            foreach (string warning in answer.Warnings)
                cmdlet.WriteWarning(warning);
            return answer;
        }

        internal static IEnumerable<ClusterCmdletException> Refusals(Answer answer) => answer.Errors;

        // What only sessions to other machines need, or PowerShell itself.
        private static readonly HashSet<string> Ignored = new HashSet<string>(StringComparer.OrdinalIgnoreCase)
            { "CimSession", "ThrottleLimit", "AsJob", "Cluster", "PassThru", "InputObject", "WhatIf", "Confirm" };

        private static string Word(object value)
        {
            value = value is PSObject wrapped ? wrapped.BaseObject : value;
            if (value is bool truth)
                return truth ? "1" : "0";
            if (value is string || value is ClusterObject || !(value is IEnumerable items))
                return Quote(value is PSCustomObject ? "" : value.ToString());
            return string.Join(",", items.Cast<object>().Select(item => Word(NameOf(item))));
        }

        private static object NameOf(object item) =>
            item is PSObject wrapped && wrapped.Properties["Name"] != null && !(wrapped.BaseObject is string) ? wrapped.Properties["Name"].Value : item;

        /// <summary>The cmdlet as it was called, without what came through the pipeline.</summary>
        internal static string Arguments(ClusterCmdlet cmdlet) => string.Concat(cmdlet.MyInvocation.BoundParameters
            .Where(pair => !Ignored.Contains(pair.Key) && !Cmdlet.CommonParameters.Contains(pair.Key) && !(pair.Value is SwitchParameter off && !off))
            .Select(pair => pair.Value is SwitchParameter ? $" -{pair.Key}" : $" -{pair.Key} {Word(pair.Value)}"));

        /// <summary>-Cluster for a line, so that the side of the node that was named gets it.</summary>
        internal static string Side(ClusterCmdlet cmdlet)
        {
            string name = (cmdlet.Input as ClusterObject)?.ClusterName ?? SessionsAttribute.Computers(cmdlet)?.FirstOrDefault() ?? cmdlet.ClusterName;
            bool takesOne = !cmdlet.CmdletName.EndsWith("FaultDomain", StringComparison.Ordinal);
            return name != null && takesOne ? " -Cluster " + Quote(name) : "";
        }

        /// <summary>Runs it for each name that came through the pipeline, or once.</summary>
        internal static void Run(ClusterCmdlet cmdlet)
        {
            List<string> names = cmdlet.HasTarget
                ? cmdlet.Value("InputObject", new object[0]).Select(item => NameOf(item).ToString()).ToList()
                : new List<string> { null };
            cmdlet.Each(names, name =>
            {
                if (cmdlet.Asks && !cmdlet.ShouldProcess(name ?? cmdlet.Value<string>("Name") ?? "the cluster"))
                    return;
                bool removes = cmdlet.CmdletName == "Remove-" + NounOf(cmdlet);
                List<object> removed = removes ? Passed(cmdlet, name) : null;
                Answer answer = Library.Run(cmdlet.CmdletName + (name == null ? "" : " -Name " + Quote(name)) + Arguments(cmdlet) + Side(cmdlet));
                cmdlet.WriteObject(answer.Values.Select(row => Instance(cmdlet, row)), true);
                cmdlet.Each(answer.Errors, error => throw error);
                if (!answer.Refused)
                    cmdlet.WriteObject(removed ?? Passed(cmdlet, name), true);
                if (cmdlet.CmdletName.StartsWith("Get-", StringComparison.Ordinal) && !answer.Refused)
                    cmdlet.Each((cmdlet.Texts("Name") ?? new List<string>()).Where(one => !WildcardPattern.ContainsWildcardCharacters(one) &&
                        !answer.Values.Any(row => ClusterObject.Same(row.Text("Name"), one))), one => throw ClusterCmdletException.NoInstance(one));
            });
        }

        // ClusterGroupSet for ...#root/MSCLUSTER/MSCluster_GroupSet
        private static string NounOf(ClusterCmdlet cmdlet) => "Cluster" + cmdlet.OutputName.Split('_').Last();

        /// <summary>What -PassThru returns: the objects that the cmdlet is about, as they are now.</summary>
        private static List<object> Passed(ClusterCmdlet cmdlet, string name) =>
            (!cmdlet.IsOn("PassThru") ? new List<string>() : cmdlet.Texts("Name") ?? new List<string> { name ?? "*" })
                .SelectMany(one => Instances(cmdlet, $"Get-{NounOf(cmdlet)} -Name {Quote(one)}")).ToList();

        /// <summary>What a line prints, as objects of the cmdlet's output type.</summary>
        internal static IEnumerable<object> Instances(ClusterCmdlet cmdlet, string line)
        {
            Answer answer = Send(cmdlet, line + Side(cmdlet));
            return answer.Values.Select(row => Instance(cmdlet, row));
        }

        private static object Instance(ClusterCmdlet cmdlet, Record row) => cmdlet.OutputName == nameof(ClusterGroup)
            ? new ClusterGroup(row.Text("Name"), cmdlet.ClusterName) : (object)row.ToCustomObject(cmdlet.OutputName);
    }
}
