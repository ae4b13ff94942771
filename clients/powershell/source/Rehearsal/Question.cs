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
        internal const string User = "rehearsal@wsfcsim.invalid",
            Password = "rehearsal";
        private const int ShownLength = 200,
            PatternLength = 60;
        private const string NotToGiveUp = @"(?!\W*\s+to\s+(quit|cancel|abort|exit|stop|skip))";
        private const string WordsOfConsent =
            "you|is|are|should|shall|ready|sure|ok|continue|proceed|apply|run|start|stop|restart|reboot|shut|"
            + "drain|pause|suspend|resume|move|install|patch|update";

        // The first rule that matches decides. A question that asks for anything else gets no answer.
        private static readonly (string Pattern, Func<Match, string?> Answer)[] Agreements =
        {
            (@"\b(?:type|enter)\s+['""]([^'""]+)['""]" + NotToGiveUp, Quoted),
            (@"\b(yes|y)\b\W*(?:/|\||,|or)\W*no?\b", Quoted),
            (@"(?:[\[(]|\bno?\s*/\s*|\b(?:press|enter)\s+\W?)(yes|y)\b", Quoted),
            (
                @"\btype\s+(?!(?:the|in|an?|your|of|cluster|node)\b)((?>\w[\w-]*(?: (?-i:[A-Z0-9][A-Z0-9-]+)\b)*))"
                    + NotToGiveUp,
                Quoted
            ),
            (@"\b(press|hit)\W+(the\W+)?(enter|return|(any|a) key)", _ => ""),
            (@"^(?!.*\b(which|what|how|who|where|when|name)\b).*\b(" + WordsOfConsent + @")\b.*\?", _ => "y"),
            (@"password", _ => Password),
            (@"user\s*name", _ => User),
            (@"smtp|mail|vmm|wsus|number|how many|path|file|\b(vm|role|group)\s*name", _ => null),
            (@"cluster\s*name|^(?!.*(node|host).*cluster).*cluster(?!\s*(node|host|server))", _ => ClusterName),
            (@"node|host|server|computer", _ => ClusterHandle.NamesOf(null, ClusApi.EnumNode).FirstOrDefault()),
        };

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
        };

        private readonly string _text = Rehearsal.OneLine(text).TrimEnd(':', ' ');

        /// <summary>Whether the user has given --yes or --answer.</summary>
        internal static bool AreAnswered => Rehearsal.Setting("YES") + Rehearsal.Setting("ANSWERS") != "";

        internal bool IsSecret { get; set; }

        private static string? ClusterName => Library.Peek("Get-Cluster").FirstOrDefault()?.Text("Name");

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

        /// <summary>A question is the same if the calling lines and its words are, apart from times.</summary>
        private string Key =>
            string.Concat(RunningScript.Frames.Select(frame => $"{frame.ScriptLineNumber} "))
                .Concat(Regex.Replace(_text, @"\b\d+([:/.-]\d+)+", ""))
                .Aggregate(0UL, (hash, letter) => unchecked(hash * 1099511628211 + letter))
                .ToString("x16", CultureInfo.InvariantCulture);

        private static string End(string whole, int length) => whole.Substring(Math.Max(0, whole.Length - length));

        private static string Quoted(Match match) => match.Groups[1].Value;

        /// <summary>What an operator who agrees would type, or null.</summary>
        internal static string? AgreementTo(string question)
        {
            foreach ((string pattern, Func<Match, string?> answer) in Agreements)
                if (Regex.Match(Rehearsal.OneLine(question), "(?i)" + pattern) is { Success: true } match)
                    return answer(match);
            return null;
        }

        /// <summary>Returns the answer, or null. The operator takes a minute for it.</summary>
        internal string? Answer(Func<string, bool>? isPossible = null)
        {
            string known = Rehearsal.Setting("YES");
            string? answer = ChosenAnswer() ?? (known == "all" || known.Contains(Key) ? Agreement : null);
            if (answer == null || RealCmdlet != null || isPossible?.Invoke(answer) == false)
                return null;
            string typed = answer == "" ? "Enter" : $"\"{answer}\"";
            Rehearsal.Tell("answered", $"{Shown} with {(IsSecret ? "a password" : typed)}");
            Rehearsal.Tell("known", Key);
            using (RunningJobs.Watch())
                Library.Run("advance 1min");
            return answer;
        }

        // Brackets are literal, because most questions have them.
        private string? ChosenAnswer() =>
            Rehearsal
                .Setting("ANSWERS")
                .Split('\n')
                .Select(line => Regex.Match(line, "^(.+?)[: ]*=(.*)"))
                .FirstOrDefault(rule =>
                    rule.Success && Regex.IsMatch(_text, "(?i)" + Regex.Escape(Quoted(rule)).Replace(@"\*", ".*"))
                )
                ?.Groups[2]
                .Value;

        /// <summary>Lets PowerShell ask. If that reads the rehearsal's standard input, the run ends.</summary>
        internal T LeaveTo<T>(Func<T> ask)
        {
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
