// Get-WinEvent, which PowerShell has on Windows alone, over the event logs of simulated nodes.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using System.Xml.XPath;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    /// <summary>An entry of an event log.  Its time is on the clock of Get-Date.</summary>
    public sealed class WinEvent
    {
        private static readonly string[] Levels = { "", "Critical", "Error", "Warning", "Information" };

        public DateTime? TimeCreated { get; internal set; }
        public int Id { get; internal set; }
        public byte? Level => (byte)Array.IndexOf(Levels, LevelDisplayName);
        public string LevelDisplayName { get; internal set; }
        public string Message { get; internal set; }
        public string ProviderName { get; internal set; }
        public string LogName { get; internal set; }
        public string MachineName { get; internal set; }

        // timediff() is a function that only Windows has: its value is an attribute here.
        private XElement Xml => new XElement("Event", new XElement("System",
            new XElement("Provider", new XAttribute("Name", ProviderName)), new XElement("EventID", Id), new XElement("Level", Level),
            new XElement("TimeCreated", new XAttribute("SystemTime", TimeCreated.Value.ToUniversalTime().ToString("o", CultureInfo.InvariantCulture)),
                new XAttribute("Age", (long)(DateTime.Now - TimeCreated.Value).TotalMilliseconds)),
            new XElement("Channel", LogName), new XElement("Computer", MachineName)));

        public string ToXml()
        {
            XElement xml = Xml;
            xml.Descendants("TimeCreated").Attributes("Age").Remove();
            return xml.ToString(SaveOptions.DisableFormatting);
        }

        internal bool Fits(string path) =>
            (bool)new XDocument(Xml).XPathEvaluate("boolean(" + Regex.Replace(path, @"timediff\(\s*@SystemTime\s*\)", "@Age") + ")");
    }

    [Cmdlet(VerbsCommon.Get, "WinEvent", DefaultParameterSetName = "GetLogSet")]
    [OutputType(typeof(WinEvent))]
    public sealed class GetWinEventCommand : WorldCmdlet
    {
        [Parameter(Position = 0, ParameterSetName = "GetLogSet", ValueFromPipeline = true, ValueFromPipelineByPropertyName = true)]
        public string[] LogName { get; set; }

        [Parameter(Mandatory = true, Position = 0, ParameterSetName = "GetProviderSet", ValueFromPipelineByPropertyName = true)]
        public string[] ProviderName { get; set; }

        [Parameter(Mandatory = true, Position = 0, ParameterSetName = "HashQuerySet")]
        public Hashtable[] FilterHashtable { get; set; }

        [Parameter(ParameterSetName = "GetLogSet")]
        [Parameter(ParameterSetName = "GetProviderSet")]
        public string FilterXPath { get; set; }

        [Parameter]
        [Alias("Cn")]
        public string ComputerName { get; set; }

        [Parameter]
        [ValidateRange(1L, long.MaxValue)]
        public long MaxEvents { get; set; } = long.MaxValue;

        [Parameter]
        public SwitchParameter Oldest { get; set; }

        [Parameter]
        public PSCredential Credential { get; set; }

        [Parameter]
        public SwitchParameter Force { get; set; }

        /// <summary>Every entry of a node, the oldest first.</summary>
        private static List<WinEvent> Read(string node)
        {
            Answer answer = Library.Run("Get-WinEvent -LogName '*' -Oldest -ComputerName " + Lines.Quote(node));
            ClusterCmdletException refusal = Lines.Refusals(answer).FirstOrDefault();
            if (refusal != null && !refusal.Message.StartsWith("No events", StringComparison.Ordinal))
                throw refusal;
            DateTime began = DateTime.Now - answer.Time;
            return answer.Objects.Select(row => new WinEvent
            {
                TimeCreated = began + TimeSpan.FromTicks((long)(decimal.Parse(row["Time"], CultureInfo.InvariantCulture) * TimeSpan.TicksPerSecond)),
                Id = int.Parse(row["Id"], CultureInfo.InvariantCulture), LevelDisplayName = row["LevelDisplayName"], Message = row["Message"],
                ProviderName = row["ProviderName"], LogName = row["LogName"], MachineName = row["MachineName"]
            }).ToList();
        }

        private static bool IsOneOf(object wanted, object value)
        {
            wanted = wanted is PSObject wrapped ? wrapped.BaseObject : wanted;
            IEnumerable<object> all = wanted is string || !(wanted is IEnumerable items) ? new[] { wanted } : items.Cast<object>();
            return all.Any(one => new WildcardPattern(one.ToString(), WildcardOptions.IgnoreCase).IsMatch(value.ToString()));
        }

        private static bool Fits(WinEvent entry, Hashtable filter)
        {
            foreach (DictionaryEntry pair in filter)
                switch (pair.Key.ToString().ToUpperInvariant())
                {
                    case "LOGNAME": if (!IsOneOf(pair.Value, entry.LogName)) return false; break;
                    case "PROVIDERNAME": if (!IsOneOf(pair.Value, entry.ProviderName)) return false; break;
                    case "ID": if (!IsOneOf(pair.Value, entry.Id)) return false; break;
                    case "LEVEL": if (!IsOneOf(pair.Value, entry.Level)) return false; break;
                    case "STARTTIME": if (entry.TimeCreated < LanguagePrimitives.ConvertTo<DateTime>(pair.Value)) return false; break;
                    case "ENDTIME": if (entry.TimeCreated > LanguagePrimitives.ConvertTo<DateTime>(pair.Value)) return false; break;
                    default: throw new ClusterCmdletException($"-FilterHashtable: the key '{pair.Key}' is not modelled. LogName, ProviderName, Id, Level, StartTime and EndTime are.");
                }
            return true;
        }

        protected override void Run()
        {
            IEnumerable<WinEvent> found = Read(ComputerName ?? Library.Computer).Where(entry =>
                (LogName == null || IsOneOf(LogName, entry.LogName)) && (ProviderName == null || IsOneOf(ProviderName, entry.ProviderName)) &&
                (FilterHashtable == null || FilterHashtable.Any(filter => Fits(entry, filter))));
            try
            {
                found = found.Where(entry => FilterXPath == null || entry.Fits(FilterXPath)).ToList();
            }
            catch (XPathException e)
            {
                throw new ClusterCmdletException($"-FilterXPath: {e.Message}");
            }
            found = (Oldest ? found : found.Reverse()).Take((int)Math.Min(MaxEvents, int.MaxValue)).ToList();
            if (!found.Any())
                throw ClusterCmdletException.NoEvents();
            foreach (WinEvent entry in found)
                WriteObject(entry);
        }
    }
}
