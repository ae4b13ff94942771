// Finding gaps and reading Windows' paths rest on members that PowerShell does not publish. Without one of them the
// modules still work but miss gaps, so that is a gap itself.
#nullable enable
using System.Linq;
using System.Management.Automation;
using System.Reflection;

namespace Wsfcsim
{
    public static class PrivateMembers
    {
        // Each is TYPE:MEMBER, below the namespace System.Management.Automation.
        private static readonly string[] Needed =
        {
            "CmdletInfo:CommandMetadata",
            "CommandDiscovery:LookupCommandProcessor",
            "CommandDiscovery:TryNormalSearch",
            "CommandDiscovery:VerifyRequiredModules",
            "CommandMetadata:StaticCommandParameterMetadata",
            "CommandProcessorBase:Command",
            "CommandProcessorBase:CommandInfo",
            "CompiledCommandParameter:<ArgumentTransformationAttributes>k__BackingField",
            "CompiledCommandParameter:<ValidationAttributes>k__BackingField",
            "ExecutionContext:CurrentCommandProcessor",
            "ExecutionContext:EngineSessionState",
            "ExecutionContext:InternalHost",
            "ExecutionContext:ScriptCommandProcessorShouldRethrowExit",
            "ExecutionContext:SessionState",
            "ExecutionContext:TopLevelSessionState",
            "Internal.Host.InternalHostUserInterface:_externalUI",
            "Internal.InternalCommand:CurrentPipelineObject",
            "InternalParameterMetadata:BindableParameters",
            "InternalParameterMetadata:Get",
            "Language.TypeCache:s_cache",
            "MergedCommandParameterMetadata:BindableParameters",
            "MergedCompiledCommandParameter:Parameter",
            "PipelineOps:AddCommand",
            "PSMemberInfo:IsHidden",
            "PSObject:AdaptedMembers",
            "PSObject:InstanceMembers",
            "Runspaces.InitialSessionState:BuiltInVariables",
            "Runspaces.LocalPipeline:GetExecutionContextFromTLS",
            "Runspaces.Runspace:ExecutionContext",
            "Runspaces.Runspace:RunspaceList",
            "RuntimeException:SuppressPromptInInterpreter",
            "SessionStateInternal:CurrentScope",
            "SessionStateInternal:GlobalScope",
            "TypeAccelerators:builtinTypeAccelerators",
        };

        internal static void Check() => Check(Needed);

        /// <summary>Records a gap for each of these members that this version of PowerShell lacks.</summary>
        public static void Check(string[] members)
        {
            foreach (
                string[] parts in members.Select(one => one.Split(':')).Where(parts => !Exists(parts[0], parts[1]))
            )
                Gaps.Record(GapKind.Feature, $"finding gaps in a PowerShell without {parts[0]}.{parts[1]}");
        }

        private static bool Exists(string type, string member) =>
            typeof(PSObject)
                .Assembly.GetType("System.Management.Automation." + type)
                ?.GetMember(member, RunningScript.AnyMember | BindingFlags.Static)
                .Length > 0;
    }
}
