// The arguments of PowerShell's own cmdlets that can reach the real computer when a script means a host.
#nullable enable
using System.Collections;
using System.Linq;
using System.Management.Automation;

namespace Wsfcsim
{
    internal static class GuardedArguments
    {
        private delegate void Watcher(SessionState session, string path, bool isLiteral);

        private static Watcher? WatcherOf(string cmdlet) =>
            cmdlet switch
            {
                "Set-Location" or "Push-Location" => RealFolderGuard.NoteLocation,
                "Get-ChildItem" or "Get-Item" => RealFolderGuard.NoteListing,
                "Resolve-Path" or "Convert-Path" => NoteSearch,
                "Out-File" or "Set-Content" or "Add-Content" or "Export-Clixml" => RealFolderGuard.NoteWriting,
                "Tee-Object" or "Export-Csv" or "Start-Transcript" => RealFolderGuard.NoteWriting,
                "Remove-Item" or "Move-Item" or "Rename-Item" => RealFolderGuard.CheckDeleting,
                "Clear-Item" or "Clear-Content" => RealFolderGuard.CheckDeleting,
                _ => null,
            };

        // Without a wildcard, these cmdlets only give the full path of a file that the script names.
        private static void NoteSearch(SessionState session, string path, bool isLiteral)
        {
            if (!isLiteral && WildcardPattern.ContainsWildcardCharacters(path))
                RealFolderGuard.NoteListing(session, path, isLiteral);
        }

        /// <summary>Null for a parameter that needs no guard. It must come after the translation of paths.</summary>
        internal static ArgumentTransformationAttribute? Of(string cmdlet, string parameter) =>
            parameter switch
            {
                "Name" or "Id" or "InputObject" when cmdlet == "Stop-Process" => new RealProcesses.ArgumentAttribute(
                    parameter == "Name"
                ),
                "Path" or "LiteralPath" or "FilePath" when WatcherOf(cmdlet) is { } watcher => new PathAttribute(
                    cmdlet,
                    watcher,
                    parameter == "LiteralPath"
                ),
                _ => null,
            };

        private sealed class PathAttribute(string cmdlet, Watcher watcher, bool isLiteral)
            : ArgumentTransformationAttribute
        {
            public override object? Transform(EngineIntrinsics engineIntrinsics, object? inputData)
            {
                SessionState session = engineIntrinsics.SessionState;
                if (!HostFolders.Enabled)
                    return inputData;
                if (cmdlet == "Set-Location" && $"{inputData}" == "") // PowerShell would go to the real home
                    inputData = WindowsPaths.ForProvider(session, WindowsFolders.Profile);
                IEnumerable paths = LanguagePrimitives.GetEnumerable(inputData) ?? new[] { inputData };
                foreach (object? path in paths.Cast<object?>().DefaultIfEmpty())
                    watcher(session, $"{path}", isLiteral);
                return inputData;
            }
        }
    }
}
