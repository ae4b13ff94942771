// Get-WinEvent, which PowerShell has only on Windows, for the event logs of simulated hosts.
#nullable enable
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.XPath;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    [OutputType(typeof(WinEvent), typeof(WinEventLog))]
    public sealed partial class GetWinEventCommand : WorldCmdlet
    {
        private const int MostIds = 32; // in one query of the scenario language
        private static readonly string[] UnmodelledLogs =
        {
            "Application",
            "Security",
            "Setup",
            "Microsoft-Windows-Hyper-V-Compute-Admin",
            "Microsoft-Windows-Hyper-V-Config-Admin",
            "Microsoft-Windows-Hyper-V-Hypervisor-Admin",
        };
        private static List<WinEventLog>? _logs; // for their names, which are the same on every host

        // What the current query reads.
        private readonly HashSet<string> _selected = new HashSet<string>();
        private bool _unknownName;

        public GetWinEventCommand() => MaxEvents = long.MaxValue;

        protected override void Run()
        {
            _selected.Clear();
            _unknownName = false;
            if (ListLog != null)
            {
                Select(ListLog, null);
                WriteObject(ReadLogs().Where(log => _selected.Contains(log.LogName)), true);
                return;
            }
            List<WinEvent> found;
            try
            {
                found = Read(Queries().ToList());
            }
            catch (Exception e) when (e is XPathException or FormatException or PSInvalidCastException)
            {
                string filter =
                    FilterXml != null ? "Xml"
                    : FilterHashtable != null ? "Hashtable"
                    : "XPath";
                throw new ClusterCmdletException($"-Filter{filter}: {e.Message}");
            }
            if (found.Count == 0 && _selected.Count > 0)
                AskForIds();
            if (found.Count == 0 && _selected.Contains("System") && IsUnfiltered)
                Gaps.Record(GapKind.Value, "other events of the System log");
            if (found.Count == 0 && (_selected.Count > 0 || !_unknownName))
                throw ClusterCmdletException.NoEvents();
            WriteObject(found, true);
        }

        private bool IsUnfiltered =>
            ProviderName == null
            && FilterXml == null
            && FilterXPath is null or "*"
            && FilterHashtable?.All(table =>
                table.Keys.Cast<object>().All(key => Regex.IsMatch($"{key}", "(?i)^LogName$|Time$"))
            ) != false;

        private IReadOnlyList<Record> Ask(string arguments)
        {
            string host = Lines.Quote(HostCommands.Resolve(ComputerName));
            Answer answer = Library.Run($"Get-WinEvent {arguments} -ComputerName {host}");
            ClusterCmdletException? error = answer.Errors.FirstOrDefault(one => one.Id != "NoMatchingEventsFound");
            return error == null ? answer.Values : throw error;
        }

        private List<WinEventLog> ReadLogs() => Ask("-ListLog '*'").Select(log => new WinEventLog(log)).ToList();

        private string LogCondition => "LogName=" + Lines.Quote(_selected.Count == 1 ? _selected.First() : "*");

        private static string IdCondition(string[]? ids) =>
            ids?.Length is > 0 and <= MostIds && ids.All(id => ushort.TryParse(id, out ushort n) && id == $"{n}")
                ? ";Id=" + string.Join(",", ids)
                : "";

        // The library records a gap when it is asked for an event that it never writes. It has not seen these filters.
        private void AskForIds()
        {
            string path = FilterXml?.InnerText ?? FilterXPath ?? "";
            IEnumerable<string> ids = Regex
                .Matches(path, @"EventID\s*=\s*['""]?(\d+)")
                .Cast<Match>()
                .Select(found => found.Groups[1].Value);
            if (FilterHashtable?.Length > 1)
                ids = FilterHashtable.SelectMany(table => EventFilters.Texts(table, "Id") ?? Array.Empty<string>());
            foreach (string id in ids.Distinct().Select(one => IdCondition(new[] { one })).Where(one => one != ""))
                Ask($"-FilterHashtable @{{{LogCondition}{id}}} -MaxEvents 1");
        }

        /// <summary>Asks for as many events as are wanted, and for more only if too few of them match.</summary>
        private List<WinEvent> Read(List<Predicate<WinEvent>> queries)
        {
            if (_selected.Count == 0)
                return new List<WinEvent>();
            string table = LogCondition;
            if (FilterHashtable?.Length == 1)
                table += IdCondition(EventFilters.Texts(FilterHashtable[0], "Id"));
            int wanted = (int)Math.Min(MaxEvents, int.MaxValue);
            for (long count = wanted; ; count *= 8)
            {
                IReadOnlyList<Record> records = Ask(
                    $"-FilterHashtable @{{{table}}} -MaxEvents {count}{(Oldest ? " -Oldest" : "")}"
                );
                var found = records
                    .Select(record => new WinEvent(record))
                    .Where(entry => queries.Exists(query => query(entry)))
                    .Take(wanted)
                    .ToList();
                if (found.Count == wanted || records.Count < count)
                    return found;
            }
        }

        /// <summary>An event is returned if it matches any of these.</summary>
        private IEnumerable<Predicate<WinEvent>> Queries()
        {
            if (FilterHashtable != null)
                return FilterHashtable.Select(TableQuery);
            if (FilterXml == null)
                return new[] { XPathQuery(LogName, ProviderName, FilterXPath) };
            var queries = Children(FilterXml, "QueryList").SelectMany(list => Children(list, "Query")).ToList();
            if (!queries.Exists(query => Children(query, "Select").Any()))
                throw new FormatException("expected <QueryList><Query><Select Path='LOG'>XPATH</Select>...");
            return queries.Select(XmlQuery);
        }

        private Predicate<WinEvent> TableQuery(Hashtable table)
        {
            Select(EventFilters.Texts(table, "LogName"), EventFilters.Texts(table, "ProviderName"));
            return EventFilters.FromTable(table);
        }

        private Predicate<WinEvent> XPathQuery(string[]? names, string[]? providers, string? path)
        {
            List<string> logs = Select(names, providers);
            Func<string, bool> isProvider = EventFilters.AnyOf(providers ?? new[] { "*" });
            Predicate<WinEvent>? matches = path == null ? null : EventFilters.FromXPath(path);
            return entry =>
                logs.Contains(entry.LogName) && isProvider(entry.ProviderName) && (matches == null || matches(entry));
        }

        private static IEnumerable<XmlElement> Children(XmlNode parent, string name) =>
            parent.ChildNodes.OfType<XmlElement>().Where(child => child.LocalName == name);

        private Predicate<WinEvent> XmlQuery(XmlElement query)
        {
            Predicate<WinEvent> Clause(XmlElement clause)
            {
                XmlAttribute log = clause.Attributes["Path"]
                    ?? query.Attributes["Path"]
                    ?? throw new FormatException($"expected the attribute Path in <{clause.Name}> or <Query>.");
                return XPathQuery(new[] { log.Value }, null, clause.InnerText);
            }
            var selects = Children(query, "Select").Select(Clause).ToList();
            var suppresses = Children(query, "Suppress").Select(Clause).ToList();
            return entry => selects.Exists(one => one(entry)) && !suppresses.Exists(one => one(entry));
        }

        /// <summary>Adds the logs with these names and providers to those that are read. Null means any.</summary>
        private List<string> Select(string[]? names, string[]? providers)
        {
            var logs = Matching(names, log => new[] { log.LogName }, "log", "NoMatchingLogsFound")
                .Intersect(Matching(providers, log => log.ProviderNames, "provider", "NoMatchingProvidersFound"))
                .Select(log => log.LogName)
                .ToList();
            _selected.UnionWith(logs);
            return logs;
        }

        private List<WinEventLog> Matching(
            string[]? patterns,
            Func<WinEventLog, IEnumerable<string>> names,
            string kind,
            string id
        )
        {
            List<WinEventLog> logs = System.Threading.LazyInitializer.EnsureInitialized(ref _logs, ReadLogs)!;
            if (patterns == null)
                return logs;
            foreach (string pattern in patterns.Where(one => !logs.SelectMany(names).Any(EventFilters.AnyOf(one))))
                if (UnmodelledLogs.Contains(pattern, StringComparer.OrdinalIgnoreCase))
                {
                    Gaps.Record(GapKind.Feature, $"event {kind} {pattern}");
                    WriteWarning($"The events of the {kind} {pattern} are not modelled.");
                }
                else
                {
                    _unknownName = true;
                    Gaps.Record(GapKind.Feature, $"event {kind} {pattern}"); // Windows has hundreds more
                    HostCommands.WriteMissing(
                        this,
                        $"There is not an event {kind} on the "
                            + $"{ComputerName ?? "localhost"} computer that matches \"{pattern}\".",
                        id,
                        pattern
                    );
                }
            return logs.FindAll(log => names(log).Any(EventFilters.AnyOf(patterns)));
        }
    }
}
