// Keeps a script in WSL from starting a real program of Windows by its path. wsfcsim has already taken these programs
// out of PATH, and sim/testing/protocol/windows_programs.c says which they are.
#nullable enable
using System;
using System.Collections;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Runtime.InteropServices;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class WslGuard
    {
        internal static readonly bool IsOn = Environment.GetEnvironmentVariable("WSFCSIM_WSL_GUARD") != null;

        [DllImport(ClusApi.Library)]
        private static extern bool WsfcsimRefusesProgram(byte[] path);

        private static bool Refuses(string path)
        {
            try
            {
                return WsfcsimRefusesProgram(Gaps.Utf8(path));
            }
            catch (Exception e) when (e is ClusterCmdletException or EntryPointNotFoundException)
            {
                return true; // without the library, no program is known to be safe
            }
        }

        private static bool Refuses(CommandInfo? command) =>
            ((command as AliasInfo)?.ResolvedCommand ?? command) is ApplicationInfo program && Refuses(program.Path);

        /// <summary>Called when a runspace has found a command. A refused one becomes missing, and so a gap.</summary>
        internal static void Examine(CommandLookupEventArgs lookup)
        {
            if (Refuses(lookup.Command))
                lookup.Command = null;
            if (((lookup.Command as AliasInfo)?.ResolvedCommand ?? lookup.Command) is not CmdletInfo cmdlet)
                return;
            // These cmdlets start a program without looking it up, or return an object that starts it.
            if (cmdlet.Name is "Start-Process" or "Invoke-Item")
                foreach (string parameter in new[] { "FilePath", "WorkingDirectory", "Path", "LiteralPath" })
                    MissingNames.AddAttribute<ValidateArgumentsAttribute>(
                        cmdlet,
                        parameter,
                        "Validation",
                        new StartedAttribute(parameter)
                    );
            else if (cmdlet.Name == "Get-Command")
                MissingNames.AddAttribute<ArgumentTransformationAttribute>(
                    cmdlet,
                    "Name",
                    "ArgumentTransformation",
                    new SoughtAttribute()
                );
        }

        private static bool FindsRefused(EngineIntrinsics engine, string name) =>
            Refuses(engine.InvokeCommand.GetCommands(name, CommandTypes.All, false).FirstOrDefault());

        private sealed class StartedAttribute(string parameter) : ValidateArgumentsAttribute
        {
            protected override void Validate(object arguments, EngineIntrinsics engineIntrinsics)
            {
                // Start-Process also looks in its working directory, and either parameter may be bound first.
                var bound = RunningScript.Cmdlet?.MyInvocation.BoundParameters as IDictionary;
                bool isFolder = parameter == "WorkingDirectory";
                string folder = engineIntrinsics.SessionState.Path.GetUnresolvedProviderPathFromPSPath(
                    $"{(isFolder ? arguments : bound?["WorkingDirectory"] ?? ".")}"
                );
                foreach (string name in Lines.Items(isFolder ? bound?["FilePath"] : arguments).OfType<string>())
                    if (FindsRefused(engineIntrinsics, name) || Refuses(Path.Combine(folder, name)))
                    {
                        Gaps.Record(GapKind.Command, name);
                        throw new ValidationMetadataException(
                            $"'{name}' is a real program of Windows. WSFCSIM_ALLOW_WINDOWS_PROGRAMS=1 allows it."
                        );
                    }
            }
        }

        // An error would end a script that only asks whether the program exists, so the name is changed instead.
        private sealed class SoughtAttribute : ArgumentTransformationAttribute
        {
            public override object? Transform(EngineIntrinsics engineIntrinsics, object? inputData) =>
                inputData is Array names
                    ? names.Cast<object?>().Select(name => Transform(engineIntrinsics, name)).ToArray()
                : $"{inputData}" is { Length: > 0 } text && FindsRefused(engineIntrinsics, text)
                    ? text + " (a real program of Windows)"
                : inputData;
        }
    }
}
