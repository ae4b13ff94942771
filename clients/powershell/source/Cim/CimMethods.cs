// Runs CIM methods. data/Cim/methods.csv maps most of them to a cmdlet and its parameters.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;
using Microsoft.HyperV.PowerShell;
using CimType = Microsoft.Management.Infrastructure.CimType;

namespace Wsfcsim
{
    internal static class CimMethods
    {
        /// <summary>Runs a method and returns its output parameters by name.</summary>
        internal static Dictionary<string, object> Invoke(
            CimPlace place,
            CimClass type,
            CimInstance instance,
            string name,
            IDictionary given
        )
        {
            CimMethod method = type.Chain.SelectMany(one => one.Methods)
                .FirstOrDefault(one => CimSchema.Same(one.Name, name))
                ?? throw CimError.NoMethod(name, type.CimClassName);
            if (method.Work == "")
                throw CimError.NotModelled(method.Name, type.CimClassName);
            instance?.RequireKeys();
            var arguments = new Dictionary<string, object>(StringComparer.OrdinalIgnoreCase);
            foreach (DictionaryEntry pair in given ?? new Hashtable())
            {
                CimDeclaration parameter = method.Parameters.FirstOrDefault(one =>
                    CimSchema.Same(one.Name, pair.Key.ToString())
                )
                    ?? throw CimError.Wrong(
                        $"Can not find Parameter '{pair.Key}' in method '{method.Name}' of class '{type.CimClassName}'."
                    );
                arguments[parameter.Name] = Argument(parameter, pair.Value);
            }
            if (
                instance == null
                && (method.Work.Contains('$') || method.Work.Contains(" = ") || Special.ContainsKey(method.Work))
            )
                throw CimError.Wrong($"The method {method.Name} of {type.CimClassName} needs an instance.");
            if (Special.TryGetValue(method.Work, out Func<CimInstance, Dictionary<string, object>, object> special))
                return Results(method, special(instance, arguments));
            string[] words = method.Work.Split(' ');
            if (words[0] == "WindowsUpdate")
            {
                HostUpdates.CheckVersion(type, place.Host);
                return HostUpdates.Invoke(words[1], place.Host, arguments);
            }
            if (words[1] != "=")
                return Results(method, Run(place, words[0], Parameters(words, instance, arguments)));
            // The form "Property = Argument" assigns an argument to a property.
            new PSObject(((ClusterRow)instance.Row).Object).Properties[words[0]].Value = arguments.TryGetValue(
                words[2],
                out object value
            )
                ? value
                : null;
            return Results(method, null);
        }

        private static object Argument(CimDeclaration parameter, object value)
        {
            try
            {
                return CimValues.Convert(parameter.CimType, value);
            }
            catch (PSInvalidCastException e)
            {
                throw CimError.Wrong($"The parameter '{parameter.Name}' has the wrong type: {e.Message}");
            }
        }

        /// <summary>
        /// Builds cmdlet parameters from the "-Parameter source" pairs of methods.csv. A source is a property of the
        /// instance ($Name), a test of an argument (DrainType=1), an argument with an optional default (TimeOut|0), or
        /// true for a switch. Parameters without a value are omitted. So is an empty argument whose default is empty
        /// (TargetNode|), which the cmdlet would refuse.
        /// </summary>
        private static Dictionary<string, object> Parameters(
            string[] words,
            CimInstance instance,
            Dictionary<string, object> arguments
        )
        {
            var parameters = new Dictionary<string, object>();
            for (int i = 1; i + 1 < words.Length; i += 2)
            {
                string source = words[i + 1];
                string[] equal = source.Split('='),
                    absent = source.Split('|');
                object value =
                    source == "true" ? true
                    : source[0] == '$' ? instance[source.Substring(1)]
                    : equal.Length > 1
                        ? arguments.TryGetValue(equal[0], out object number)
                            && System.Convert.ToString(number, CultureInfo.InvariantCulture) == equal[1]
                    : arguments.TryGetValue(absent[0], out object given) ? given
                    : absent.Length > 1 ? absent[1]
                    : null;
                bool isLeftOut = source.EndsWith('|') && value is "" or Array { Length: 0 };
                if (value != null && !false.Equals(value) && !isLeftOut)
                    parameters.Add(words[i].Substring(1), value);
            }
            return parameters;
        }

        private static readonly Dictionary<string, Type> Cmdlets = typeof(CimMethods)
            .Assembly.GetTypes()
            .Select(type => new
            {
                Type = type,
                Its = (CmdletAttribute)Attribute.GetCustomAttribute(type, typeof(CmdletAttribute)),
            })
            .Where(one => one.Its != null)
            .ToDictionary(one => one.Its.VerbName + "-" + one.Its.NounName, one => one.Type);

        // CIM reports only the status of a refusal, and not the category that the cmdlet gives it.
        private static Exception Own(Exception e) =>
            (e as VirtualizationException)?.Error
            ?? (
                e is ClusterCmdletException { ErrorCode: not 0, EndsCommand: false } refusal
                    ? ClusterCmdletException.Said(e.Message, refusal.ErrorCode)
                    : e
            );

        /// <summary>Runs a cmdlet of these modules, whether it is imported or not; its first error is thrown.</summary>
        private static object Run(CimPlace place, string name, Dictionary<string, object> parameters)
        {
            Type type = Cmdlets[name];
            using (PowerShell shell = PowerShell.Create(RunspaceMode.CurrentRunspace))
            {
                shell.AddCommand(new CmdletInfo(name, type)).AddParameters(parameters);
                if (
                    ((CmdletAttribute)Attribute.GetCustomAttribute(type, typeof(CmdletAttribute))).SupportsShouldProcess
                )
                    shell.AddParameter("Confirm", false);
                if (type.GetMember("Cluster").Length > 0 && place.Cluster != null)
                    shell.AddParameter("Cluster", place.Cluster);
                try
                {
                    PSObject found = shell.Invoke().LastOrDefault();
                    ErrorRecord refusal = shell.Streams.Error.FirstOrDefault();
                    return refusal == null ? found : throw Own(refusal.Exception);
                }
                catch (CmdletInvocationException e) when (Own(e.InnerException) is ClusterCmdletException own)
                {
                    throw own;
                }
                catch (ParameterBindingException e)
                {
                    throw CimError.Wrong(e.Message);
                }
            }
        }

        private static Dictionary<string, object> Results(CimMethod method, object found)
        {
            if (found is Dictionary<string, object> all)
                return all;
            var results = new Dictionary<string, object>();
            if (method.Results[0] == "")
                return results;
            object value =
                method.Results.Length == 1 ? found : new PSObject(found).Properties[method.Results[1]]?.Value;
            CimType type = method.Parameters.FirstOrDefault(one => one.Name == method.Results[0])?.CimType
                ?? method.ReturnType;
            results[method.Results[0]] = CimValues.Convert(type, value);
            return results;
        }

        // --- methods without an equivalent cmdlet ---

        private static readonly Dictionary<string, Func<CimInstance, Dictionary<string, object>, object>> Special =
            new Dictionary<string, Func<CimInstance, Dictionary<string, object>, object>>
            {
                ["RequestStateChange"] = RequestStateChange,
                ["GetSummaryInformation"] = (instance, arguments) =>
                    new Dictionary<string, object>
                    {
                        ["ReturnValue"] = Completed,
                        ["SummaryInformation"] = SummaryInformation.Get(instance, arguments),
                    },
                ["MoveWithParameters"] = MoveWithParameters,
                ["Reboot"] = (instance, arguments) => ShutDown(instance, "/r", 0),
                ["Shutdown"] = (instance, arguments) => ShutDown(instance, "/s", 0),
                ["Win32Shutdown"] = ShutDownByFlags,
                ["AddPossibleOwner"] = (instance, arguments) =>
                    ChangeOwner(instance, arguments, ClusApi.AddClusterResourceNode),
                ["RemovePossibleOwner"] = (instance, arguments) =>
                    ChangeOwner(instance, arguments, ClusApi.RemoveClusterResourceNode),
            };

        private const uint Completed = 0,
            InvalidState = 32775;

        /// <summary>Changes the VM's state and waits. Returns InvalidState if the change is not allowed.</summary>
        private static object RequestStateChange(CimInstance instance, Dictionary<string, object> arguments)
        {
            VirtualMachine machine = ((MachineRow)instance.Row).Machine
                ?? throw CimError.NotModelled("RequestStateChange", "a host");
            VMState now = machine.State ?? VMState.Other;
            string cmdlet;
            switch (
                arguments.TryGetValue("RequestedState", out object wanted) ? (VMState)(ushort)wanted : VMState.Other
            )
            {
                case VMState.Running:
                    cmdlet =
                        now == VMState.Paused ? "Resume-VM"
                        : now == VMState.Off || now == VMState.Saved ? "Start-VM"
                        : null;
                    break;
                case VMState.Off:
                    cmdlet = now == VMState.Running || now == VMState.Paused ? "Stop-VM" : null;
                    break;
                case VMState.Saved:
                    cmdlet = now == VMState.Running || now == VMState.Paused ? "Save-VM" : null;
                    break;
                case VMState.Paused:
                    cmdlet = now == VMState.Running ? "Suspend-VM" : null;
                    break;
                default:
                    cmdlet = null;
                    break;
            }
            if (cmdlet == null)
                return InvalidState;
            var parameters = new Dictionary<string, object> { ["VM"] = new[] { machine } };
            if (cmdlet == "Stop-VM")
                parameters["TurnOff"] = true; // the CIM state Disabled means turning the power off
            Run(instance.Row.Place, cmdlet, parameters);
            return Completed;
        }

        /// <summary>Returns 0, or the error number with which shutdown.exe would end.</summary>
        private static object ShutDown(CimInstance instance, string option, object seconds) =>
            HostPrograms.Run("shutdown", [option, "/t", seconds, "/m", instance.Row.Place.Host]).ExitCode;

        // The flags are those of Microsoft's page on Win32Shutdown. 4 only adds force, and 0 logs the user off.
        private static object ShutDownByFlags(CimInstance instance, Dictionary<string, object> arguments)
        {
            const int Force = 4;
            arguments.TryGetValue("Flags", out object flags);
            arguments.TryGetValue("Timeout", out object seconds);
            string option = ((flags as int? ?? 0) & ~Force) switch
            {
                1 or 8 => "/s",
                2 => "/r",
                _ => throw CimError.NotModelled("Win32Shutdown with these flags", "Win32_OperatingSystem"),
            };
            return ShutDown(instance, option, seconds ?? 0);
        }

        private static object ChangeOwner(
            CimInstance instance,
            Dictionary<string, object> arguments,
            Func<IntPtr, IntPtr, int> change
        )
        {
            ClusterObject resource = ((ClusterRow)instance.Row).Object;
            arguments.TryGetValue("NodeName", out object name);
            ClusterCmdlet.Ask(resource, $"The possible owners of '{resource}' could not be changed.", handle =>
            {
                using (ClusterHandle node = ClusterHandle.Open(Kind.Node, (string)name, resource.ClusterName))
                    return change(handle.Value, node.Value);
            });
            return null;
        }

        /// <summary>Passes the buffer and flags to MoveClusterGroupEx. Scripts use this for live migration.</summary>
        private static object MoveWithParameters(CimInstance instance, Dictionary<string, object> arguments)
        {
            ClusterObject group = ((ClusterRow)instance.Row).Object;
            arguments.TryGetValue("NodeName", out object node);
            arguments.TryGetValue("Parameters", out object parameters);
            ClusterCmdlet.Ask(group, $"The role '{group}' could not be moved.", handle =>
            {
                using ClusterHandle to =
                    node == null ? null : ClusterHandle.Open(Kind.Node, (string)node, group.ClusterName);
                uint flags = arguments.TryGetValue("Flags", out object given) ? (uint)given : 0;
                var buffer = (byte[])parameters;
                return ClusApi.MoveClusterGroupEx(
                    handle.Value,
                    to?.Value ?? IntPtr.Zero,
                    flags,
                    buffer,
                    (uint)(buffer?.Length ?? 0)
                );
            });
            return null;
        }
    }
}
