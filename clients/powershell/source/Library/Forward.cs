// Handlers for cmdlets that are written once, in C.  They send the bound parameters to the library as a line of the
// scenario language and return its values as objects of the cmdlet's output type (docs/development/extending.md).
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;
using Microsoft.HyperV.PowerShell;

namespace Wsfcsim
{
    internal static class Forward
    {
        /// <summary>Runs the cmdlet once for each -InputObject, or once if there is none.</summary>
        internal static void ToCluster(ClusterCmdlet cmdlet)
        {
            IEnumerable<string?> names = cmdlet.HasTarget
                ? cmdlet.Value("InputObject", Array.Empty<object>()).Select<object, string?>(Lines.NameOf)
                : new string?[] { null };
            string? kind = (cmdlet.Input as ClusterObject)?.Kind.ToString();
            string key = Array.Find(cmdlet.Piped, one => ClusterObject.Same(one.Kind, kind)).Parameter ?? "Name";
            cmdlet.Each(names, name =>
            {
                if (cmdlet.Asks && !cmdlet.ShouldProcess(name ?? cmdlet.Value<string>("Name") ?? "the cluster"))
                    return;
                if (key == "Node") // as a filter, a removed node would only match nothing
                    ClusterCmdlet.CheckExists((ClusterObject)cmdlet.Input!);
                bool removes = cmdlet.IsOn("PassThru") && cmdlet.CmdletName == "Remove-" + OutputNoun(cmdlet);
                List<object>? removed = removes ? ReadBack(cmdlet, name) : null;
                string target = name == null ? "" : $" -{key} {Lines.Quote(name)}";
                Run(cmdlet, target + Lines.Arguments(cmdlet, "PassThru") + Lines.Side(cmdlet));
                if (cmdlet.IsOn("PassThru"))
                    cmdlet.WriteObject(removed ?? ReadBack(cmdlet, name), true);
            });
        }

        /// <summary>Runs the cmdlet once for each host, with -ComputerName.</summary>
        internal static void ToHosts(ClusterCmdlet cmdlet) => cmdlet.Each(Hosts.Named(cmdlet), host =>
            {
                if (!cmdlet.Asks || cmdlet.ShouldProcess(host))
                    Run(cmdlet, " -ComputerName " + Lines.Quote(host) + Lines.Arguments(cmdlet));
            });

        /// <summary>Runs the cmdlet once for each node, group or resource that is named or given.</summary>
        internal static void ToObjects(ClusterCmdlet cmdlet) =>
            ObjectCall.Each(cmdlet, (_, line) => cmdlet.WriteObject(ObjectCall.Send(cmdlet, line), true));

        /// <summary>Runs the cmdlet once for each VM that is named or given, or whose component is given.</summary>
        internal static void ToVMs(ClusterCmdlet cmdlet)
        {
            var (parameter, components) = cmdlet
                .MyInvocation.BoundParameters.Select(pair =>
                    (pair.Key, Components: Lines.Items(pair.Value).OfType<IVMComponent>().ToList())
                )
                .FirstOrDefault(pair => pair.Components.Count > 0);
            if (components == null)
                VirtualMachines.Each(cmdlet, vm => ToVM(cmdlet, vm));
            else
                cmdlet.Each(components, component => ToComponent(cmdlet, parameter, component));
        }

        internal static void ToComponent(ClusterCmdlet cmdlet, string parameter, IVMComponent component)
        {
            // The component's name for its VM is out of date after a rename, so ToVM supplies that.
            string keys = ObjectKeys.Of(component, cmdlet.CmdletName, except: "VMName");
            VirtualMachine owner = VirtualMachines.OwnerOf(component);
            if (Hosts.Admit(cmdlet, owner.ComputerName))
                VirtualMachines.Each(cmdlet, vm => ToVM(cmdlet, vm, keys, parameter), new[] { owner });
        }

        internal static void ToVM(ClusterCmdlet cmdlet, VirtualMachine vm, string added = "", string? except = null)
        {
            string key = cmdlet.GetType().GetField("VMName") != null ? "VMName" : "Name";
            // For -Passthru, VirtualMachines.Each returns the VM itself.
            string arguments = Lines.Arguments(cmdlet, key, "VM", except, cmdlet.ReturnsVMs ? "Passthru" : null);
            string line = $"{cmdlet.CmdletName} -{key} {Lines.Exact(vm.MachineName)}{added}{arguments}";
            JobSteps.AddLine(cmdlet, line, followsClock: true, answer =>
                Write(cmdlet, answer(), rows => rows.Select(row => Drives.Complete(row.ToObject(), vm)))
            );
        }

        /// <summary>Runs a cmdlet of the module Storage once for each input object and each -CimSession.</summary>
        internal static void ToStorage(ClusterCmdlet cmdlet) => new CimCall(cmdlet, needsHost: false).Run();

        /// <summary>The same for a cmdlet about one host, which is the session's host by default.</summary>
        internal static void ToCimHosts(ClusterCmdlet cmdlet) => new CimCall(cmdlet, needsHost: true).Run();

        /// <summary>Like ToHosts, with the errors of Windows' own cmdlets for a host that is unknown or off.</summary>
        internal static void ToComputers(ClusterCmdlet cmdlet) =>
            cmdlet.Each(HostCommands.Targets(cmdlet, cmdlet.Texts("ComputerName")?.ToArray()), host =>
                Run(cmdlet, " -ComputerName " + Lines.Quote(host) + Lines.Arguments(cmdlet))
            );

        internal static void Run(ClusterCmdlet cmdlet, string arguments)
        {
            Answer answer = WaitingLine.Run(cmdlet, cmdlet.CmdletName + arguments);
            Write(cmdlet, answer, _ => Objects(cmdlet, answer));
        }

        /// <summary>Writes warnings, objects and errors.  The last error is thrown, which skips -Passthru.</summary>
        internal static void Write(
            ClusterCmdlet cmdlet,
            Answer answer,
            Func<IReadOnlyList<Record>, IEnumerable<object>> objectsOf
        )
        {
            foreach (string warning in answer.Warnings.Concat(answer.Notices))
                cmdlet.WriteWarning(warning);
            cmdlet.WriteObject(objectsOf(answer.Values).ToList(), true);
            foreach (ClusterCmdletException error in answer.Errors.Take(answer.Errors.Count - 1))
                cmdlet.Refuse(error, null);
            if (answer.Refused)
                throw answer.Errors[answer.Errors.Count - 1];
        }

        /// <summary>Runs another cluster cmdlet that has the same output type.</summary>
        internal static List<object> Read(ClusterCmdlet cmdlet, string line) =>
            Objects(cmdlet, Lines.Send(cmdlet, line + Lines.Side(cmdlet)));

        internal static List<object> Objects(ClusterCmdlet cmdlet, Answer answer) =>
            answer.Values.Select(value => WithComputerName(cmdlet, value.ToObject(cmdlet.ClusterName))).ToList();

        // On Windows, a CIM instance from a session says where it came from.
        private static object WithComputerName(ClusterCmdlet cmdlet, object result)
        {
            if (cmdlet.Has("CimSession") && result is PSObject shown && shown.TypeNames[0].Contains('#'))
                PropertyGaps.AddGaps(shown, PropertyGaps.OwnerOf(shown.TypeNames[0]), ["PSComputerName"]);
            return result;
        }

        // ClusterGroupSet for ...#root/MSCLUSTER/MSCluster_GroupSet
        private static string OutputNoun(ClusterCmdlet cmdlet) => "Cluster" + cmdlet.OutputName.Split('_').Last();

        private static List<object> ReadBack(ClusterCmdlet cmdlet, string? name) =>
            (cmdlet.Texts("Name") ?? new List<string> { name == null ? "*" : WildcardPattern.Escape(name) })
                .SelectMany(one => Read(cmdlet, $"Get-{OutputNoun(cmdlet)} -Name {Lines.Quote(one)}"))
                .ToList();
    }

    /// <summary>A part of a VM, such as its memory.  compile.ps1 adds it to classes with a VMId.</summary>
    internal interface IVMComponent
    {
        Guid? VMId { get; }
        string VMName { get; }
    }
}
