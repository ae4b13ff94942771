// What an operator types who wants a script to go on: the answers of `wsfcsim rehearse --yes`.
#nullable enable
using System;
using System.Linq;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    public static class Consent
    {
        internal const string User = "rehearsal@wsfcsim.invalid",
            Password = "rehearsal";

        private const string Refusal = @"(?:no?|q|x|quit|exit|cancel|abort|skip|leave|list|help|see)\b",
            NotRefusing = "(?!" + Refusal + ")",
            NotToRefuse = @"(?!\W*\s(?:to|for)\s+" + Refusal + ")",
            Type = @"\btype\s+(?:in\s+)?(?:the word\s+)?",
            Capitals = @"(?-i:[A-Z][A-Z0-9-]*)\b",
            Node = "(node|host|server|computer|member)";

        // The first rule that matches decides. A wrong answer is worse than none, which asks the user for --answer.
        private static readonly (string Pattern, Func<Match, string?> Answer)[] Rules =
        {
            (@"(^|[.!] |\bto )(skip|abort|cancel|dry.?run)\b[^.]*\?", _ => null),
            (@"\b(press|hit)\W+(the\W+)?(enter|return|(any|a) key)( key|(?! key))" + NotToRefuse, _ => ""),
            ($@"(?:{Type}|\b(?:enter|press|or)\s+)['""]{NotRefusing}([^'""]+)['""]{NotToRefuse}", Quoted),
            (@"\b(yes|y)\b\W*(?:/|\||,|or)\W*no?\b", Quoted),
            (@"(?:[\[(]|\bno?\s*/\s*|\b(?:press|enter|type)\s+\W?)(yes|y)\b", Quoted),
            ($@"{Type}{NotRefusing}((?>{Capitals}(?: {Capitals})*))(?! name){NotToRefuse}", Quoted),
            ($@"(?:{Type}|\bpress ){NotRefusing}(?!enter|return|\w*name)([\w-]+){NotToRefuse} to\b", Quoted),
            (@"\b(press|hit)\W+(the\W+)?(enter|return|(any|a) key)", _ => ""), // "to exit", with no other choice
            (
                $@"^(?!({Node}|cluster) to\b|.*\b(which|what|how|who|where|when|name)\b).*\b(you|is|are|should|shall|"
                    + "ready|sure|ok|continue|proceed|apply|run|start|stop|(restart|reboot)(ed)?|shut|drain|pause|"
                    + @"suspend|resume|move|install|patch|update)\b.*\?\W*(n\W*)?$",
                _ => "y"
            ),
            ("password", _ => Password),
            (@"user\s*name", _ => User),
            (@"smtp|mail|vmm|wsus|number|how |path|file|reason|time|second|minute|\d-\d|type for", _ => null),
            (@"\b(vm|role|group|volume|disk)\s*name", _ => null),
            ($@"cluster\s*name|name of (the )?cluster(?!\s*{Node})|^(?!.*{Node}(?! cluster)).*cluster", _ => Cluster),
            (Node, _ => ClusterHandle.NamesOf(null, ClusApi.EnumNode).FirstOrDefault()),
        };

        private static string? Cluster =>
            Library.Peek("Get-Cluster") is { Count: > 0 } all ? all[0].Text("Name") : null;

        private static string Quoted(Match match) => match.Groups[1].Value;

        /// <summary>Null if the question asks for something else.</summary>
        public static string? To(string question)
        {
            foreach ((string pattern, Func<Match, string?> answer) in Rules)
                if (Regex.Match(Rehearsal.OneLine(question), "(?i)" + pattern) is { Success: true } match)
                    return answer(match);
            return null;
        }
    }
}
