// Tells a rehearsal of the errors that a script displays. $Error alone also has those that it catches or hides.
#nullable enable
using System.Collections;
using System.Collections.Concurrent;
using System.IO;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    internal static class ShownErrors
    {
        private const string PlaceKey = "wsfcsim place";

        // The lines that have had an error, or whose error a gap explains.
        private static readonly ConcurrentDictionary<string, bool> Places = new();
        private static object? _last;

        internal static void ExcuseLine(string place) => Places.TryAdd(place, true);

        /// <summary>Notes the line of a remote block's error, which is displayed only after the block.</summary>
        internal static void Locate(ErrorRecord error)
        {
            if (Library.IsRehearsal)
                error.Exception.Data[PlaceKey] ??= ScriptPlace.Current();
        }

        /// <summary>Called for each line of an error that PowerShell displays.</summary>
        internal static void Hear()
        {
            if (RunningScript.Session?.PSVariable.GetValue("global:Error") is not IList { Count: > 0 } all)
                return;
            object? newest = StandIn.Bare(all[0]);
            ErrorRecord? error = newest as ErrorRecord ?? (newest as IContainsErrorRecord)?.ErrorRecord;
            if (
                newest == _last
                || error is null or { CategoryInfo.Category: ErrorCategory.NotImplemented }
                || IsOfAbsentFolder(error)
            )
                return;
            _last = newest;
            string place = error.Exception.Data[PlaceKey] as string ?? ScriptPlace.Current();
            if (place == "") // the error has ended the script, whose output is shown then
                place = HostTasks.Origin ?? "";
            if (place != "" && Places.TryAdd(place, true))
                Rehearsal.Tell("error", $"{Path.GetFileName(place)}: {error}");
        }

        // A real host has folders, such as D:\Logs, that nobody has told the simulator of.
        private static bool IsOfAbsentFolder(ErrorRecord error) =>
            error.Exception.GetBaseException() is DirectoryNotFoundException or SessionStateException
            && Regex.IsMatch($"{error}", $@"\b[A-Za-z]:[\\/]|'[A-Za-z]'|{Regex.Escape(HostFolders.Root)}");
    }
}
