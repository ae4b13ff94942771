// The cmdlets for virtual switches.
#nullable enable
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;
using Microsoft.HyperV.PowerShell;

namespace Wsfcsim
{
    internal static class Switches
    {
        private static void RunOn(ClusterCmdlet cmdlet, string host, string name)
        {
            if (cmdlet.Asks && !cmdlet.ShouldProcess(WildcardPattern.Unescape(name)))
                return;
            string line = cmdlet.CmdletName + Lines.Arguments(cmdlet, "Name", "VMSwitch");
            cmdlet.WriteObject(
                Forward.Objects(cmdlet, Lines.Send(cmdlet, line, "-ComputerName", host, "-Name", name)),
                true
            );
        }

        /// <summary>Runs the cmdlet once for each host, or for each switch that is given.</summary>
        internal static void Run(ClusterCmdlet cmdlet)
        {
            if (cmdlet.Has("VMSwitch"))
                cmdlet.Each(Lines.Items(cmdlet.Value<object>("VMSwitch")).Cast<VMSwitch>(), one =>
                {
                    if (Hosts.Admit(cmdlet, one.ComputerName))
                        RunOn(cmdlet, one.ComputerName, WildcardPattern.Escape(one.Name));
                });
            else
                cmdlet.Each(Hosts.Named(cmdlet), host => RunOn(cmdlet, host, cmdlet.Value<string>("Name") ?? "*"));
        }

        /// <summary>Runs the cmdlet once for each switch that is given, or that matches a name.</summary>
        internal static void Change(ClusterCmdlet cmdlet)
        {
            void ChangeMatching(string host, string name) =>
                cmdlet.Each(Lines.Send(cmdlet, "Get-VMSwitch", "-ComputerName", host, "-Name", name).Values, row =>
                    RunOn(cmdlet, host, WildcardPattern.Escape(row.Text("Name")))
                );

            if (cmdlet.Texts("Name") is List<string> names)
                cmdlet.Each(Hosts.Named(cmdlet), host => cmdlet.Each(names, name => ChangeMatching(host, name)));
            else
                Run(cmdlet);
        }
    }
}
