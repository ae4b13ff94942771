// One question of a rehearsed script, and the answer that --answer or --yes gives to it.
#nullable enable
using System;
using System.Globalization;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    /// <summary>`agreement` is the answer of --yes, or null if it has none.</summary>
    internal sealed class Question(string text, string? agreement)
    {
        private const int ShownLength = 200,
            PatternLength = 60,
            PatienceInMinutes = 30;
        private const string TimesAndIds = @"\b\d+(:\d+)+(\.\d+)?|\b\d+([/.-]\d+){2}|\b\w{8}(-\w{4}){3}-\w{12}";

        // As in "Press Enter when HV2 is back".
        private const string AwaitsSomething =
            @"(?i)\b(when|once|after|until)\b|\b(back|up|online|rebooted|restarted|drained|finished|completed?)\s*\?";

        private static string[]? _troublesAtFirst;

        // These cmdlets ask for the script, or only run a part of it.
        private static readonly string[] ScriptCmdlets =
        {
            "Read-Host",
            "Get-Credential",
            "ForEach-Object",
            "Where-Object",
            "Invoke-Command",
            "Invoke-Expression",
            "Measure-Command",
            "Write-Warning",
            "Write-Error",
        };

        private readonly string _text = Rehearsal.OneLine(text).TrimEnd(':', ' ');

        /// <summary>Whether the user has given --yes or --answer.</summary>
        internal static bool AreAnswered => Rehearsal.Setting("YES") + Rehearsal.Setting("ANSWERS") != "";

        internal bool IsSecret { get; set; }

        /// <summary>The nodes that are away, or whose drain has not completed.</summary>
        private static string[] Troubles =>
            Library
                .Peek("Get-ClusterNode | Format-List Name,State,DrainStatus")
                .Where(node =>
                    node.Text("State") is "Down" or "Joining" || node.Text("DrainStatus") is "InProgress" or "Failed"
                )
                .Select(node => node.Text("Name"))
                .ToArray();

        /// <summary>An operator sees that a slow drain makes progress, and does not lose patience with it.</summary>
        private static bool IsDraining =>
            Library
                .Peek("Get-ClusterNode | Format-List DrainStatus")
                .Any(node => node.Text("DrainStatus") == "InProgress");

        private string Awaited =>
            Regex.IsMatch(_text, AwaitsSomething) ? string.Concat(Troubles.Except(_troublesAtFirst ?? Troubles)) : "";

        /// <summary>The cmdlet that asks, if it is not simulated. Its question may guard something real.</summary>
        private static string? RealCmdlet =>
            RunningScript.Command is CmdletInfo cmdlet
            && cmdlet.ImplementingType.Assembly != typeof(Question).Assembly
            && (
                !ScriptCmdlets.Contains(cmdlet.Name)
                || RunningScript.Cmdlet?.MyInvocation.BoundParameters.ContainsKey("MemberName") == true
            )
                ? cmdlet.Name
                : null;

        // Such a function, as Install-Module is one, may be as real as a cmdlet.
        private static bool IsOfInstalledModule =>
            RunningScript.Command is FunctionInfo { Module.ModuleBase: string folder }
            && !folder.StartsWith(Library.Modules, StringComparison.Ordinal)
            && UserModules.Folders().Any(one => folder == one || Path.GetDirectoryName(folder) == one);

        private string? Agreement => IsOfInstalledModule ? null : agreement;

        private string Shown =>
            $"\"{(_text.Length > ShownLength ? "..." + End(_text, ShownLength) : _text)}\"{Rehearsal.Place}";

        /// <summary>A question is the same if the calling lines, its words and what it still waits for are.</summary>
        private string Key =>
            string.Concat(RunningScript.Frames.Select(frame => $"{frame.ScriptLineNumber} "))
                .Concat(Regex.Replace(_text, TimesAndIds, "") + Awaited)
                .Aggregate(0UL, (hash, letter) => unchecked(hash * 1099511628211 + letter))
                .ToString("x16", CultureInfo.InvariantCulture);

        private static string End(string whole, int length) => whole.Substring(Math.Max(0, whole.Length - length));

        /// <summary>An operator does not wait for a node that was away before the script began.</summary>
        internal static void LookAtCluster() => _troublesAtFirst ??= Troubles;

        /// <summary>Returns the answer, or null. The operator takes a minute, or waits as the question says.</summary>
        internal string? Answer(Func<string, bool>? isPossible = null)
        {
            string known = Rehearsal.Setting("YES");
            string? chosen = ChosenAnswer(),
                answer = chosen ?? (known != "" ? Agreement : null);
            if (answer == null || RealCmdlet != null || isPossible?.Invoke(answer) == false)
                return null;
            using (RunningJobs.Watch())
                for (int minute = 0; minute == 0 || KeepsWaiting(minute); minute++)
                    Library.Run("advance 1min");
            if (chosen == null && known != "all" && !known.Contains(Key))
                return null;
            string typed = answer == "" ? "Enter" : $"\"{answer}\"";
            Rehearsal.Tell("answered", $"{Shown} with {(IsSecret ? "a password" : typed)}");
            Rehearsal.Tell("known", Key);
            return answer;
        }

        private bool KeepsWaiting(int minutes) => Awaited != "" && (minutes < PatienceInMinutes || IsDraining);

        // Brackets are literal, because most questions have them.
        private string? ChosenAnswer() =>
            Rehearsal
                .Setting("ANSWERS")
                .Split('\n')
                .Select(line => Regex.Match(line, "^(.+?)[: ]*=(.*)"))
                .FirstOrDefault(rule =>
                    rule.Success
                    && Regex.IsMatch(_text, "(?i)" + Regex.Escape(rule.Groups[1].Value).Replace(@"\*", ".*"))
                )
                ?.Groups[2]
                .Value;

        /// <summary>Lets PowerShell ask. If that reads the rehearsal's standard input, the run ends.</summary>
        internal T LeaveTo<T>(Func<T> ask)
        {
            if (!Library.IsRehearsal)
                return ask();
            if (RealCmdlet is string cmdlet)
                Rehearsal.Tell("real-cmdlet", cmdlet);
            else if (Agreement == null)
                Rehearsal.Tell("pattern", _text == "" ? "*" : End(_text, PatternLength).Replace('=', '*'));
            Rehearsal.Tell("asks", Shown);
            try
            {
                return ask();
            }
            finally
            {
                Rehearsal.Tell("goes", "on");
            }
        }
    }
}
