// The conditions of Get-WinEvent: the event log's dialect of XPath, and hash tables.
#nullable enable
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
    internal static class EventFilters
    {
        // What the event log adds to XPath 1.0. Other string literals are matched so that they stay as they are.
        private static readonly Regex Extensions = new Regex(
            @"
            @SystemTime \s* (?<sign>[<>!]?=|[<>]) \s* ['""] (?<time>[^'""]*) ['""]
            | ['""] (?<time>[^'""]*) ['""] \s* (?<mirrored>[<>!]?=|[<>]) \s* @SystemTime
            | (?<age>timediff) \s* \( \s* @SystemTime \s* \)
            | band \s* \( \s* (System/)? Keywords \s* , \s* (?<mask>-?\w+) \s* \)
            | '[^']*' | ""[^""]*""",
            RegexOptions.IgnorePatternWhitespace
        );

        // XPath compares only numbers by size, so a time becomes its age in milliseconds.
        private static decimal Age(DateTime time, DateTime now) =>
            (decimal)(now.ToUniversalTime() - time.ToUniversalTime()).Ticks / TimeSpan.TicksPerMillisecond;

        private static string Translate(Match match, DateTime now)
        {
            GroupCollection parts = match.Groups;
            if (parts["mask"].Success)
                return HasKeyword(parts["mask"].Value) ? "true()" : "false()";
            if (!parts["time"].Success)
                return parts["age"].Success ? "@Age" : match.Value;
            DateTime time = DateTime.Parse(
                parts["time"].Value,
                CultureInfo.InvariantCulture,
                DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal
            );
            string age = Age(time, now).ToString(CultureInfo.InvariantCulture);
            return parts["sign"].Success ? $"{age} {parts["sign"]} @Age" : $"@Age {parts["mirrored"]} {age}";
        }

        private static bool HasKeyword(object mask) =>
            (
                WinEvent.KeywordBits
                & (
                    LanguagePrimitives.TryConvertTo(mask, out long signed)
                        ? signed
                        : unchecked((long)LanguagePrimitives.ConvertTo<ulong>(mask))
                )
            ) != 0;

        internal static Predicate<WinEvent> FromXPath(string path)
        {
            DateTime now = HostClock.Now();
            XPathExpression expression = XPathExpression.Compile(
                $"boolean({Extensions.Replace(path, match => Translate(match, now))})"
            );
            return entry =>
            {
                XElement xml = entry.Xml(XNamespace.None, XNamespace.None); // queries ignore namespaces
                xml.Descendants("TimeCreated").First().SetAttributeValue("Age", Age(entry.TimeCreated!.Value, now));
                return (bool)new XDocument(xml).CreateNavigator().Evaluate(expression);
            };
        }

        /// <summary>The value of a key in any case, as a list. Null if the table lacks the key.</summary>
        internal static string[]? Texts(Hashtable table, string key) =>
            table
                .Cast<DictionaryEntry>()
                .Where(pair => ClusterObject.Same(pair.Key.ToString(), key))
                .Select(pair => LanguagePrimitives.ConvertTo<string[]>(pair.Value))
                .FirstOrDefault();

        internal static Func<string, bool> AnyOf(params string[] patterns)
        {
            var all = patterns.Select(text => new WildcardPattern(text, WildcardOptions.IgnoreCase)).ToList();
            return name => all.Exists(pattern => pattern.IsMatch(name));
        }

        internal static Predicate<WinEvent> FromTable(Hashtable table)
        {
            List<Predicate<WinEvent>> conditions = table
                .Cast<DictionaryEntry>()
                .Select(pair =>
                    Condition(
                        $"{pair.Key}",
                        pair.Value ?? throw new FormatException($"the key '{pair.Key}' needs a value.")
                    )
                )
                .ToList();
            return entry => conditions.TrueForAll(condition => condition(entry));
        }

        private static Predicate<WinEvent> Condition(string key, object value)
        {
            T As<T>() => LanguagePrimitives.ConvertTo<T>(value);
            Predicate<WinEvent> With<T>(T wanted, Func<WinEvent, T, bool> test) => entry => test(entry, wanted);
            Predicate<WinEvent> Like(Func<WinEvent, object?> read) =>
                With(
                    AnyOf(As<object[]>().Select(one => one is Enum ? $"{one:D}" : $"{one}").ToArray()),
                    (entry, matches) => matches($"{read(entry)}")
                );
            Predicate<WinEvent> Field(string? name) =>
                With(As<string[]>(), (entry, texts) =>
                    entry.Properties.Any(one =>
                        (name == null || ClusterObject.Same(one.Name, name))
                        && texts.Contains(one.Value, StringComparer.OrdinalIgnoreCase)
                    )
                );

            return key.ToUpperInvariant() switch
            {
                "LOGNAME" => Like(entry => entry.LogName),
                "PROVIDERNAME" => Like(entry => entry.ProviderName),
                "ID" => Like(entry => entry.Id),
                "LEVEL" => Like(entry => entry.Level),
                "STARTTIME" => With(As<DateTime>(), (entry, start) => Age(entry.TimeCreated!.Value, start) <= 0),
                "ENDTIME" => With(As<DateTime>(), (entry, end) => Age(entry.TimeCreated!.Value, end) >= 0),
                "KEYWORDS" => With(As<object[]>().Any(HasKeyword), (entry, matches) => matches),
                "SUPPRESSHASHFILTER" => With(FromTable(As<Hashtable>()), (entry, matches) => !matches(entry)),
                "PATH" or "USERID" => throw KeyNotModelled(key),
                "DATA" => Field(null),
                _ => Field(key),
            };
        }

        private static FormatException KeyNotModelled(string key)
        {
            Gaps.Record(GapKind.Parameter, $"Get-WinEvent -FilterHashtable {key}");
            return new FormatException($"the key '{key}' is not modelled.");
        }
    }
}
