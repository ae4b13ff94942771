// The line of the user's script that is running.
#nullable enable
using System;
using System.Collections.Concurrent;
using System.Globalization;
using System.IO;
using System.Management.Automation;
using System.Management.Automation.Language;

namespace Wsfcsim
{
    internal static class ScriptPlace
    {
        // A remote block runs as a text without a file. This turns a line of such a text into a place.
        private static readonly ConcurrentDictionary<string, Func<int, string>> Blocks = new();

        /// <summary>FILE:LINE, or "line LINE" for a command that was typed. Empty if no script runs.</summary>
        internal static string Current()
        {
            if (AnsibleModules.Current is string module)
                return "Ansible's " + module;
            if (JobLine.Place is string ofJob)
                return ofJob;
            string typed = "";
            foreach (CallStackFrame frame in RunningScript.Frames)
                if (frame.Position is IScriptExtent extent)
                {
                    if (Places(extent) is Func<int, string> place)
                        return place(extent.StartLineNumber);
                    typed = HostTasks.Origin ?? "line " + extent.StartLineNumber.ToString(CultureInfo.InvariantCulture);
                }
            return typed;
        }

        /// <summary>Remembers where a block was written that is about to run as `text` in another runspace.</summary>
        internal static void Remember(ScriptBlock block, string text)
        {
            IScriptExtent extent = block.Ast.Extent;
            Func<int, string>? place = Places(extent);
            string caller = place == null ? Current() : "";
            int before = extent.StartLineNumber - 1;
            Blocks[text] = line => place?.Invoke(before + line) ?? caller;
        }

        internal static bool IsUsers(string file) =>
            !file.StartsWith(Library.Modules + Path.DirectorySeparatorChar, StringComparison.Ordinal)
            && !IsPesters(file);

        internal static bool IsPesters(string? file) => Path.GetFileName(file) == "Pester.psm1";

        // Null for code that is not the user's, or whose origin is unknown.
        private static Func<int, string>? Places(IScriptExtent extent)
        {
            string file = extent.File ?? "";
            if (file == "")
                return Blocks.TryGetValue(extent.StartScriptPosition.GetFullScript() ?? "", out var known)
                    ? known
                    : null;
            if (!IsUsers(file))
                return null;
            return line => file + ":" + line.ToString(CultureInfo.InvariantCulture);
        }
    }
}
