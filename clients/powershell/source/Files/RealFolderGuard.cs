// Keeps a script from deleting in the real current folder when it means a folder of a host. That happens if a folder or
// a path is missing only here, as in `cd C:\App\logs; Remove-Item *`, and in a remote block.
#nullable enable
using System;
using System.Collections.Concurrent;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    /// <summary>What one runspace must not delete, until it changes its folder.</summary>
    internal sealed class RealFolderGuard
    {
        private const string Gap = "deleting in the real current folder",
            UseFullPath = "If you mean that folder, change to it first, or give the full path to every command";

        private sealed class Slot
        {
            internal RealFolderGuard? Guard { get; set; }

            /// <summary>The guard that the running change of folder has ended. It returns if that fails.</summary>
            internal RealFolderGuard? Ended { get; set; }
        }

        private static readonly ConditionalWeakTable<Runspace, Slot> Slots = new();
        private static readonly ConcurrentDictionary<string, bool> Written = new();
        private static volatile string? _lacked; // the latest gap that can stand for a path

        private readonly DateTime _start = DateTime.UtcNow;
        private readonly string _folder;
        private readonly HashSet<string>? _entries;
        private readonly HashSet<string> _listed = new();
        private string _advice;
        private bool _isWrongFolder;
        private int _bareListings; // Get-ChildItem was started so many times without binding a path
        private PSCmdlet? _listing;

        private RealFolderGuard(string folder, string advice, bool isWrongFolder)
        {
            (_folder, _advice, _isWrongFolder) = (folder, advice, isWrongFolder);
            _entries = UserModules.Readable(() => new HashSet<string>(Directory.GetFileSystemEntries(folder + "/")));
        }

        private static Slot Here => Slots.GetOrCreateValue(Runspace.DefaultRunspace);

        // --- paths ---

        /// <summary>Null for a path of a host, on a drive, or of another provider.</summary>
        private static string? Real(PathIntrinsics paths, string path)
        {
            if (Regex.IsMatch(path, "^(?![^/]*FileSystem::)[^/]*:"))
                return null;
            string real = paths.GetUnresolvedProviderPathFromPSPath(path, out ProviderInfo provider, out _);
            return provider.Name == "FileSystem" && !HostFolders.IsIn(real, HostFolders.Root)
                ? real.TrimEnd('/')
                : null;
        }

        // Hidden files count, because -Force may not be bound yet.
        private static IEnumerable<FileSystemInfo> Matches(SessionState session, string path, bool isLiteral) =>
            Real(session.Path, path) != null && session.InvokeProvider.Item.Exists(path, true, isLiteral)
                ? session.InvokeProvider.Item.Get([path], true, isLiteral).Select(one => (FileSystemInfo)one.BaseObject)
                : [];

        /// <summary>Whether the path names an existing folder on a drive whose root is a real folder.</summary>
        private static bool IsFolderOnRealDrive(SessionState session, string path, bool isLiteral) =>
            session
                .Drive.GetAllForProvider("FileSystem")
                .Any(drive =>
                    path.StartsWith(drive.Name + ":", StringComparison.OrdinalIgnoreCase)
                    && !HostFolders.IsIn(drive.Root, HostFolders.Root)
                ) && session.InvokeProvider.Item.IsContainer(isLiteral ? WildcardPattern.Escape(path) : path);

        private static string NameOf(FileSystemInfo item) => item.FullName.TrimEnd('/');

        private bool IsMisled(SessionState session, string path) =>
            _isWrongFolder && !Regex.IsMatch(path, @"^[\\/~]|::") && Real(session.Path, ".") == _folder;

        // --- what the run does ---

        internal static void NoteGap(string kind, string name)
        {
            const string OfPath = @"\.\w*(Path|Dir|Folder|Root|File|Location|Drives|VolumeInfo)";
            if (kind is "path" or "class" || (kind is "property" or "value" && Regex.IsMatch(name, OfPath)))
                _lacked = $"{kind} {name}";
        }

        internal static void NoteSession(Runspace runspace, string host)
        {
            string advice = $"The block runs on {host}, but starts in your real current folder. {UseFullPath}";
            if (HostFolders.Enabled && Real(runspace.SessionStateProxy.Path, ".") is string folder)
                Slots.GetOrCreateValue(runspace).Guard = new(folder, advice, true);
        }

        /// <summary>Runs before a command's arguments are bound, because these commands need none.</summary>
        internal static void NoteCommand(CommandInfo? command)
        {
            string? name = (command as AliasInfo)?.Definition ?? (command as CmdletInfo)?.Name;
            bool changesFolder = name is "Set-Location" or "Push-Location" or "Pop-Location";
            if (!changesFolder && name != "Get-ChildItem")
                return;
            Slot slot = Here;
            if (slot.Guard != null && !MissingNames.WasToRun())
                return;
            if (changesFolder)
                (slot.Ended, slot.Guard) = (slot.Guard, null);
            else if (RunningScript.Session is { } session && slot.Guard?.IsMisled(session, ".") == true)
                slot.Guard._bareListings++;
        }

        /// <summary>It does not know yet whether the change succeeds. If it does, the guard's folder is left.</summary>
        internal static void NoteLocation(SessionState session, string path, bool isLiteral)
        {
            Slot slot = Here;
            RealFolderGuard? earlier = slot.Guard ?? slot.Ended;
            string? folder = Real(session.Path, ".");
            bool isOfHost =
                path == ""
                    ? _lacked != null
                    : Real(session.Path, path) == null && !Regex.IsMatch(path, "(?i)^(TestDrive|Temp):");
            if (IsFolderOnRealDrive(session, path, isLiteral)) // it can be the current folder by another name
                slot.Guard = null;
            else if (isOfHost && folder != null)
            {
                slot.Guard = earlier?._folder == folder ? earlier : new(folder, "", true);
                slot.Guard._isWrongFolder = true;
                slot.Guard._advice =
                    $"The change to '{path}' has failed here, so the current folder is real. {UseFullPath}";
            }
            else
                slot.Guard = path == "" || isOfHost || Matches(session, path, isLiteral).Any() ? null : earlier;
        }

        internal static void NoteListing(SessionState session, string path, bool isLiteral)
        {
            RealFolderGuard? guard = Here.Guard;
            PSCmdlet? cmdlet = RunningScript.Cmdlet;
            if (guard?._bareListings > 0 && guard._listing != cmdlet && RunningScript.Command?.Name == "Get-ChildItem")
                (guard._listing, guard._bareListings) = (cmdlet, guard._bareListings - 1);
            if (guard?.IsMisled(session, path) == true)
                guard._listed.UnionWith(Matches(session, path == "" ? "." : path, isLiteral).Select(NameOf));
            else if (path == "" && _lacked != null && Real(session.Path, ".") is string folder)
            {
                string advice = $"An empty path has listed your real current folder, after the gap {_lacked}";
                Here.Guard = new(folder, advice + ". If you mean that folder, pass '.'", false)
                {
                    _listed = { folder },
                };
            }
        }

        internal static void NoteWriting(SessionState session, string path, bool isLiteral)
        {
            if (path != "" && Real(session.Path, path) is string real)
                Written[real] = true;
        }

        // --- the refusal ---

        private bool IsOld(FileSystemInfo item) =>
            item.LastWriteTimeUtc < _start || (item as DirectoryInfo)?.EnumerateFileSystemInfos().Any(IsOld) == true;

        // Only the folder's own entries were noted. Elsewhere the time must tell what the script has made since.
        private bool WasThere(FileSystemInfo item)
        {
            string entry = Regex.Match(item.FullName, $"^{Regex.Escape(_folder)}/[^/]+").Value;
            return (entry == "" || _entries?.Contains(entry) != false) && (entry == NameOf(item) || IsOld(item));
        }

        private bool WasListed(string real) =>
            (_bareListings > 0 && HostFolders.IsIn(real, _folder)) || _listed.Any(one => HostFolders.IsIn(real, one));

        private static bool IsExempt(SessionState session, string real) =>
            Written.ContainsKey(real)
            || session
                .Drive.GetAll()
                .Any(one => one.Name == "TestDrive" && HostFolders.IsIn(real, one.Root.TrimEnd('/')))
            || MissingNames.IsPestersOwn();

        // A pattern such as * only accepts the gap, and must not turn a protection off.
        private static bool IsAllowed =>
            (Environment.GetEnvironmentVariable("WSFCSIM_ALLOW_GAP") ?? "")
                .Split(';')
                .Any(name => CimSchema.Same(name, Gap) || CimSchema.Same(name, "feature " + Gap));

        internal static void CheckDeleting(SessionState session, string path, bool isLiteral)
        {
            if (Regex.IsMatch(path, @"^/[\\/]*(\*|$)"))
                throw new ArgumentTransformationMetadataException(
                    $"wsfcsim protects '{path}', which is the root of your real computer. "
                        + "The path may begin with a variable that is empty here; give that a value."
                );
            if (path == "" || Here.Guard is not { } guard)
                return;
            if (guard._isWrongFolder && !guard.IsMisled(session, ".")) // the change of folder has succeeded
                return;
            bool isMisled = guard.IsMisled(session, path);
            FileSystemInfo? item = Matches(session, path, isLiteral)
                .Where(one => (isMisled || guard.WasListed(NameOf(one))) && guard.WasThere(one))
                .FirstOrDefault(one => !IsExempt(session, NameOf(one)));
            if (item == null)
                return;
            Gaps.Record(GapKind.Feature, Gap);
            if (!IsAllowed)
                throw new ArgumentTransformationMetadataException(
                    $"wsfcsim protects the real '{NameOf(item)}'. {guard._advice}. "
                        + $"To give that up, use --allow-gap '{Gap}', or put that name into WSFCSIM_ALLOW_GAP."
                );
        }
    }
}
