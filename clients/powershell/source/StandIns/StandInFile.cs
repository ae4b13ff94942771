// Runs the user's file of stand-ins once in every runspace, and keeps its functions in effect.
#nullable enable
using System;
using System.Collections;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Language;
using System.Management.Automation.Runspaces;
using System.Runtime.CompilerServices;
using System.Threading;

namespace Wsfcsim
{
    public static class StandInFile
    {
        private const string Variable = "WSFCSIM_STAND_INS";
        private static readonly ConditionalWeakTable<Runspace, StrongBox<bool>> IsRunningIn = new();

        internal static string Name => Environment.GetEnvironmentVariable(Variable) ?? "";
        internal static string Text { get; private set; } = "";

        /// <summary>The line of the file that is running, or null.</summary>
        internal static string? Place =>
            RunningScript
                .Frames.Where(one => one.ScriptName == Name)
                .Select(one => $"{Name}:{one.ScriptLineNumber}")
                .FirstOrDefault();

        // A script could hide an error and go on with half of its stand-ins, or even without the modules.
        private static void Fail(string? place, string message)
        {
            Console.Error.WriteLine($"wsfcsim: stand-ins: {place ?? Name}: {message}");
            Environment.Exit(2);
        }

        /// <summary>Receives whatever the file writes to any stream.</summary>
        public static void Reject(object? output) =>
            Fail(Place, StandIn.Bare(output) is ErrorRecord ? $"{output}" : $"expected no output, but got '{output}'");

        internal static void RefuseSession()
        {
            if (IsRunningIn.TryGetValue(Runspace.DefaultRunspace, out StrongBox<bool>? running) && running.Value)
                Fail(Place, "a remote block or a job would run this file again, without end");
        }

        /// <summary>`module` is the module Wsfcsim if it is being imported, and has exported nothing yet.</summary>
        public static void Run(SessionState? module)
        {
            var running = new StrongBox<bool>(true);
            if (KeptPowerShell.IsStarting || IsRunningIn.GetValue(Runspace.DefaultRunspace, _ => running) != running)
                return;
            Environment.SetEnvironmentVariable(Variable, Path.GetFullPath(Name)); // a job may start in another folder
            ScriptBlockAst file = Parser.ParseFile(Name, out _, out ParseError[] errors);
            if (errors.Length > 0)
                Fail(File.Exists(Name) ? $"{Name}:{errors[0].Extent.StartLineNumber}" : null, errors[0].Message);
            if (!ushort.TryParse(Environment.GetEnvironmentVariable(Variable + "_TIMEOUT") ?? "30", out ushort seconds))
                Fail(Variable + "_TIMEOUT", "expected a number of seconds");
            Text = file.Extent.Text;
            if (module != null)
            {
                ModuleCommands.Define(module, "global:");
                module.InvokeCommand.InvokeScript("Import-Module -Global ([Wsfcsim.Library].Assembly.Location)");
            }
            using (new Timer(_ => Fail(null, $"timed out after {seconds} s"), null, seconds * 1000, Timeout.Infinite))
                RunningScript.InGlobalScope(() => DotSource(file.GetScriptBlock()));
            running.Value = false;
        }

        private static void DotSource(ScriptBlock file)
        {
            const string Script =
                "try { . $args[0] *>&1 | & { process { [Wsfcsim.StandInFile]::Reject($_) } } } catch { $_ }";
            using var shell = PowerShell.Create(RunspaceMode.CurrentRunspace);
            foreach (ErrorRecord error in shell.AddScript(Script, false).AddArgument(file).Invoke<ErrorRecord>())
                Fail($"{error.InvocationInfo.ScriptName}:{error.InvocationInfo.ScriptLineNumber}", $"{error}");
            foreach (PSObject item in RunningScript.Session!.InvokeProvider.ChildItem.Get("Function:", false))
                if (
                    item.BaseObject is FunctionInfo { ScriptBlock: { Ast: FunctionDefinitionAst } body } function
                    && body.File == Name
                )
                    new StandIn(StandInKind.Command, function.Name, body, null).Add(
                        $"{body.File}:{body.Ast.Extent.StartLineNumber}"
                    );
        }

        /// <summary>Counts the use of a function. An import of Wsfcsim may have replaced it by the module's.</summary>
        internal static void Redirect(CommandLookupEventArgs lookup)
        {
            if (
                ((lookup.Command as AliasInfo)?.ResolvedCommand ?? lookup.Command) is not FunctionInfo function
                || lookup.CommandName.Contains('\\')
                || StandIn.Find(StandInKind.Command, function.Name, StandIn.Here) is not StandIn standIn
            )
                return;
            if (function.ScriptBlock.Ast == ((ScriptBlock)standIn.Value!).Ast)
                standIn.Use();
            else if (function.ScriptBlock.Module?.Name == "Wsfcsim")
                lookup.CommandScriptBlock = (ScriptBlock)standIn.Use()!;
        }

        /// <summary>A job is a new process, which would import the modules only for one of their commands.</summary>
        internal static void PrepareJob(CmdletInfo startJob)
        {
            RefuseSession();
            MissingNames.AddAttribute<ArgumentTransformationAttribute>(
                startJob,
                "InitializationScript",
                "ArgumentTransformation",
                new ImportFirstAttribute()
            );
            if (RunningScript.Session?.PSVariable.GetValue("PSDefaultParameterValues") is IDictionary defaults)
                defaults["Start-Job:InitializationScript"] ??= ScriptBlock.Create("{}"); // it is run for its value
        }

        private sealed class ImportFirstAttribute : ArgumentTransformationAttribute
        {
            public override object Transform(EngineIntrinsics engineIntrinsics, object inputData) =>
                ScriptBlock.Create($"Import-Module {Lines.Quote(Library.Modules + "/Wsfcsim")}; . {{{inputData}\n}}");
        }
    }
}
