// Records the commands, parameters, modules and paths that PowerShell does not find, in every runspace of the process.
// It watches exceptions as they are thrown, because a script can hide the errors that they become.
#nullable enable
using System;
using System.Collections;
using System.Collections.Generic;
using System.Diagnostics;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using Microsoft.PowerShell.Commands;
using DriveNotFoundException = System.Management.Automation.DriveNotFoundException;

namespace Wsfcsim
{
    internal static class MissingNames
    {
        private static readonly string[] WindowsDrives = { "HKLM", "HKCU", "Cert", "WSMan", "AD", "IIS" };
        private static readonly string[] WindowsProviders = { "Registry", "Certificate", "WSMan" };

        // PowerShell's own cmdlets have these only on Windows, or only in Windows PowerShell.
        private static readonly string[] WindowsParameters = (
            "AsJob Authentication CodeSigningCert ComObject ComputerName Credential DcomAuthentication DnsName "
            + "ExpiringInDays Impersonation Persist PropertyType Protocol SSLServerAuthentication Stream "
            + "ThrottleLimit Type UseTransaction WsmanAuthentication"
        ).Split(' ');

        private static readonly Regex LackingWmiMethod = new Regex(
            @"ManagementObject\] does not contain a method named '(Clone|CopyTo|Delete|GetMethodParameters"
                + "|GetRelationships|GetText|InvokeMethod|SetPropertyValue)'",
            RegexOptions.IgnoreCase
        );

        // One of these is on the stack if the command was to be run. Get-Command and completion only look it up.
        private static readonly string[] CommandStarts = { "LookupCommandProcessor", "CreateCommand", "AddCommand" };

        // An exception is reported again each time that it is rethrown.
        private static readonly ConditionalWeakTable<Exception, object> Seen = new();

        private static readonly ConditionalWeakTable<PSCmdlet, HashSet<string>> RecordedPaths = new();

        [ThreadStatic]
        private static bool _busy;

        internal static void Watch() => AppDomain.CurrentDomain.FirstChanceException += OnException;

        private static void OnException(object? sender, FirstChanceExceptionEventArgs thrown)
        {
            Exception exception = thrown.Exception;
            if (
                _busy
                || exception
                    is not (
                        RuntimeException
                        or MissingMemberException
                        or PSArgumentException
                        or PSInvalidCastException
                        or PSNotSupportedException
                        or NullReferenceException
                        or IOException
                    )
            )
                return;
            _busy = true;
            try
            {
                object mark = new object();
                if (Seen.GetValue(exception, _ => mark) == mark && !IsPestersOwn())
                    Examine(exception);
            }
            finally
            {
                _busy = false;
            }
        }

        // Pester looks into the registry to learn where it runs.
        internal static bool IsPestersOwn() => ScriptPlace.IsPesters(RunningScript.Frames.FirstOrDefault()?.ScriptName);

        private static void Examine(Exception exception)
        {
            switch (exception)
            {
                case CommandNotFoundException missing when WasToRun():
                    if (
                        Library.IsRehearsal
                        && (IsMistake(missing.CommandName) || !WindowsCatalog.HasCommand(missing.CommandName))
                    )
                        Rehearsal.Tell("not-found", missing.CommandName);
                    if (!IsMistake(missing.CommandName))
                        Gaps.Record(GapKind.Command, missing.CommandName);
                    break;
                case IOException failure when RunningScript.Command is not CmdletInfo { Name: not "New-Object" }:
                    StrayPaths.Examine(failure);
                    break;
                // PowerShell's own cmdlets find no runspace in the session of a simulated host.
                case NullReferenceException when RunningScript.Cmdlet is { } cmdlet:
                    foreach (var given in cmdlet.MyInvocation.BoundParameters)
                        if (Lines.Items(given.Value).Any(one => PersistentSession.Of(one as PSSession) != null))
                            Gaps.Record(GapKind.Parameter, $"{cmdlet.MyInvocation.MyCommand.Name} -{given.Key}");
                    break;
                case PSNotSupportedException when RunningScript.Cmdlet is { } writer:
                    if (
                        writer
                            .MyInvocation.BoundParameters.Values.SelectMany(Lines.Items)
                            .Any(one => Regex.IsMatch($"{one}", "(?i)^HK..:|Registry::"))
                    )
                        Gaps.Record(GapKind.Feature, "changing the registry");
                    break;
                case MethodInvocationException { InnerException: COMException }:
                    break; // the simulated Windows Update has refused the call
                case RuntimeException when LackingAgentMethod(exception.Message) is { Success: true } lacking:
                    Gaps.Record(GapKind.Method, lacking.Result("$1.$2"));
                    break;
                case ParameterBindingException or MethodException when UpdateAgentClass() is { Success: true } agent:
                    Gaps.Record(GapKind.Feature, "COM object " + agent.Value);
                    break;
                case ParameterBindingException binding:
                    ExamineBinding(binding);
                    break;
                // Storage objects and the results of remote blocks have only the type names of CIM instances.
                case PSInvalidCastException
                    when Regex.IsMatch(exception.Message, @"CimInstance.*""[\w.]+\.CimInstance\b")
                        && ScriptHas(@"CimInstance(\[\])?\]"):
                    Gaps.Record(GapKind.Feature, "converting an object to CimInstance");
                    break;
                case DriveNotFoundException drive when IsAmong(drive.ItemName, WindowsDrives):
                    RecordPath(drive.ItemName);
                    break;
                case ProviderNotFoundException provider when IsAmong(provider.ItemName, WindowsProviders):
                    RecordPath(provider.ItemName);
                    break;
                case ScriptRequiresException or ParseException or MissingMemberException:
                    // #Requires, "using module" and RequiredModules name the module in their messages.
                    foreach (Match quoted in Regex.Matches(exception.Message, @"(?<=[mM]odules?\b[^']*')[\w.]+(?=')"))
                        RecordModule(quoted.Value);
                    break;
                case MethodInvocationException { InnerException: PlatformNotSupportedException cause }:
                    Gaps.Record(GapKind.Feature, ".NET " + cause.TargetSite?.DeclaringType?.FullName);
                    break;
                case RuntimeException
                or PSArgumentException when Regex.IsMatch(exception.Message, "^(Unable to|Cannot) find type"):
                    // A script may probe for a type of its own before it defines that.
                    if (
                        Regex.Match(exception.Message, @"(?i)(?<=\[)(adsi|wmi|System\.|Microsoft\.|Windows\.)[\w.]*") is
                        { Success: true } type
                    )
                        Gaps.Record(GapKind.Feature, ".NET " + type.Value);
                    break;
                // Scripts change Hyper-V's settings in a copy, which they pass to a method as text.
                case SetValueException when exception.Message.Contains("ReadOnly") && ScriptHas("Msvm_"):
                    Gaps.Record(GapKind.Feature, "changing the properties of Hyper-V's WMI objects");
                    break;
                case RuntimeException when LackingWmiMethod.Match(exception.Message) is { Success: true } method:
                    Gaps.Record(GapKind.Method, "ManagementObject." + method.Groups[1].Value);
                    break;
                // Its keys are null outside Windows, so the first call of a method fails.
                case RuntimeException when StatementHas(@"Win32\.Registry\]::\w+\."):
                case RuntimeException when exception.Message.Contains("null-valued") && ScriptHas(@"Win32\.Registry\]"):
                    Gaps.Record(GapKind.Feature, ".NET Microsoft.Win32.Registry");
                    break;
            }
        }

        // The catalogue lists FailoverClusters and Hyper-V, so another cmdlet with their nouns is the script's mistake.
        // The exceptions are the nouns in Microsoft's reference for Windows Server 2016 to 2025 that the catalogue
        // lacks, and those that name VMware or Virtual Machine Manager.
        private static bool IsMistake(string command) =>
            Regex.IsMatch(command, @"(?i)^\w+-(Cluster|VM)\w*$")
            && !Regex.IsMatch(
                command,
                @"(?i)-(Cluster(ed|less|Set)|VM(AdaptersConnected|Direct|HostPartitionableGpu|Shielding|\w+PortId$"
                    + "|ware|M[^aei]))"
            );

        // For a name without a verb, TryNormalSearch also tries Get-NAME.
        internal static bool WasToRun()
        {
            string?[] callers = new StackTrace().GetFrames().Select(frame => frame.GetMethod()?.Name).ToArray();
            string? nearest = callers.FirstOrDefault(name => name == "TryNormalSearch" || CommandStarts.Contains(name));
            return nearest is not (null or "TryNormalSearch");
        }

        private static Match LackingAgentMethod(string message) =>
            Regex.Match(message, @"\[Wsfcsim\.UpdateAgent\.(\w+).* does not contain a method named '(\w+)'");

        private static Match UpdateAgentClass() =>
            Regex.Match(RunningScript.Frames.FirstOrDefault()?.Position?.Text ?? "", @"(?i)\bMicrosoft\.Update\.\w+");

        internal static bool StatementHas(string pattern) =>
            Regex.IsMatch(RunningScript.Frames.FirstOrDefault()?.Position?.Text ?? "", "(?i)" + pattern);

        private static bool ScriptHas(string pattern) =>
            Regex.IsMatch(
                RunningScript.Frames.FirstOrDefault()?.Position?.StartScriptPosition.GetFullScript() ?? "",
                "(?i)" + pattern
            );

        private static bool IsAmong(string? name, string[] names) =>
            names.Contains(name?.Split('\\').Last(), StringComparer.OrdinalIgnoreCase);

        private static void RecordPath(string root)
        {
            PSCmdlet? cmdlet = RunningScript.Cmdlet;
            string path = cmdlet
                ?.MyInvocation.BoundParameters.Values.SelectMany(Lines.Items)
                .OfType<string>()
                .FirstOrDefault(one => one.Contains(root + ":", StringComparison.OrdinalIgnoreCase))
                ?? root + ":";
            RecordOnce(path);
        }

        // A cmdlet tries to resolve its path several times.
        internal static void RecordOnce(string path)
        {
            PSCmdlet? cmdlet = RunningScript.Cmdlet;
            if (cmdlet == null || RecordedPaths.GetOrCreateValue(cmdlet).Add(path))
                Gaps.Record(GapKind.Path, path);
        }

        // FailoverClusters and Hyper-V have all parameters of Windows, so an unknown one is the script's mistake. The
        // stand-ins for other commands have only some, and PowerShell's own cmdlets lack some outside Windows.
        private static void ExamineBinding(ParameterBindingException binding)
        {
            CommandInfo? command = binding.CommandInvocation?.MyCommand;
            Type? type = (command as CmdletInfo)?.ImplementingType;
            bool isUnknown =
                binding.ErrorId == "NamedParameterNotFound" || binding.InnerException is PSNotImplementedException;
            if (
                typeof(IUnmodelledCommand).IsAssignableFrom(type)
                || (command is FunctionInfo && command.Definition.Contains("[Wsfcsim.HostCommands]::RefuseCommand"))
            )
            {
                if (
                    binding.ErrorId != "InputObjectNotBound"
                    && RunningScript.Cmdlet is not IUnmodelledCommand { HasBegun: true }
                )
                    Gaps.Record(GapKind.Command, command!.Name);
                return;
            }
            if (
                !isUnknown
                || command == null
                || type?.Namespace
                    is "Microsoft.FailoverClusters.PowerShell"
                        or "Microsoft.HyperV.PowerShell.Commands"
                        or ErrorRecords.VhdCmdlets
            )
                return;
            bool isStandIn =
                type != null
                    ? type.Assembly == typeof(Gaps).Assembly && !type.IsSubclassOf(typeof(WorldCmdlet))
                    : command is FunctionInfo function && function.Definition.Contains("[Wsfcsim.");
            if (isStandIn || (type != null && IsAmong(binding.ParameterName, WindowsParameters)))
                Gaps.Record(GapKind.Parameter, $"{command.Name} -{binding.ParameterName}");
        }

        /// <summary>Records those of PowerShell's own cmdlets whose answers come from outside the simulation.</summary>
        internal static void NoteLocalAnswer(CmdletInfo cmdlet)
        {
            bool isGap = cmdlet.Name switch
            {
                "Get-Process" => !StatementHas(@"\s-(Id|PID)\b"), // a script knows the IDs of its own processes
                "Stop-Process" => StatementHas(@"\s-(Name|ProcessName)\b"),
                "Get-Uptime" or "Enter-PSSession" => true,
                "Start-Job" => !Gaps.AreShared, // this process would never learn what the job has met
                _ => false,
            };
            if (cmdlet.Name == "Get-ChildItem" && StatementHas(@"\.(vmcx|vmrs|vmgs)\b"))
                Gaps.Record(GapKind.Feature, WindowsFolders.ConfigurationFiles);
            if (isGap && WasToRun())
                Gaps.Record(GapKind.Command, cmdlet.Name);
        }

        // --- modules ---

        private static void RecordModule(string name)
        {
            if (
                !Path.IsPathRooted(name) // our modules import each other so, and reading the catalogue takes time
                && WindowsCatalog.HasModule(name)
                && !UserModules.Folders().Any(folder => IsAmong(Path.GetFileName(folder), new[] { name }))
            )
                Gaps.Record(GapKind.Module, name);
        }

        private sealed class ImportedNames : ValidateArgumentsAttribute
        {
            protected override void Validate(object arguments, EngineIntrinsics engineIntrinsics)
            {
                foreach (object item in Lines.Items(arguments))
                    RecordModule((item as ModuleSpecification)?.Name ?? $"{item}");
            }
        }

        /// <summary>
        /// Import-Module reports a missing module without throwing, and a function in its place would import into
        /// another scope. So its parameters get one more validation, in the metadata that all runspaces share.
        /// </summary>
        internal static void WatchImports(CmdletInfo? importModule)
        {
            foreach (string name in new[] { "Name", "FullyQualifiedName" })
                AddAttribute<ValidateArgumentsAttribute>(importModule, name, "Validation", new ImportedNames());
        }

        internal static void AddAttribute<T>(CmdletInfo? cmdlet, string name, string list, T added)
            where T : Attribute
        {
            object? metadata = RunningScript.Internal(cmdlet, "CommandMetadata");
            object? merged = RunningScript.Internal(metadata, "StaticCommandParameterMetadata");
            var parameters = RunningScript.Internal(merged, "BindableParameters") as IDictionary;
            object? parameter = RunningScript.Internal(parameters?[name], "Parameter");
            FieldInfo? field = parameter
                ?.GetType()
                .GetField($"<{list}Attributes>k__BackingField", RunningScript.AnyMember);
            if (field?.GetValue(parameter) is T[] all && !all.Any(one => one.GetType() == added.GetType()))
                field.SetValue(parameter, all.Append(added).ToArray());
        }
    }
}
