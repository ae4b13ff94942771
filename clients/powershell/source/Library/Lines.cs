// Builds lines of the scenario language from the parameters of a cmdlet.
#nullable enable
using System;
using System.Collections;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Language;
using System.Text.RegularExpressions;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class Lines
    {
        /// <summary>Quotes text as one word. The scenario language reads quotes as PowerShell does.</summary>
        internal static string Quote(string text) => $"'{CodeGeneration.EscapeSingleQuotedStringContent(text)}'";

        /// <summary>Quotes a name for a parameter that takes wildcards.</summary>
        internal static string Exact(string name) => Quote(WildcardPattern.Escape(name));

        /// <summary>Runs a scenario command with pairs of parameter name and value. Throws the first error.</summary>
        internal static Answer Send(ClusterCmdlet cmdlet, string name, params string[] arguments)
        {
            string line = name + string.Concat(arguments.Select((text, i) => " " + (i % 2 == 0 ? text : Quote(text))));
            Answer answer = WaitingLine.Run(cmdlet, line).OrThrow();
            foreach (string warning in answer.Warnings)
                cmdlet.WriteWarning(warning);
            return answer;
        }

        // Not forwarded: these select where the cmdlet runs, or PowerShell handles them itself.
        private static readonly HashSet<string> Ignored = new HashSet<string>(StringComparer.OrdinalIgnoreCase)
        {
            "CimSession",
            "ThrottleLimit",
            "AsJob",
            "Cluster",
            "ComputerName",
            "Credential",
            "InputObject",
            "Confirm",
        };

        private static object Unwrapped(object value) =>
            value is PSObject wrapped && !(wrapped.BaseObject is PSCustomObject) ? wrapped.BaseObject : value;

        /// <summary>The elements of a list, or the value alone.</summary>
        internal static IEnumerable<object> Items(object? value) =>
            (LanguagePrimitives.GetEnumerable(value) ?? new[] { value }).OfType<object>().Select(Unwrapped);

        /// <summary>The item's Name, the ObjectId of a storage object without one, or the item as a string.</summary>
        internal static string NameOf(object item)
        {
            // Reading Name would throw if the object no longer exists.  The cmdlet that gets the name reports that.
            if (Unwrapped(item) is ClusterObject live)
                return live.ObjectName;
            PSMemberInfoCollection<PSPropertyInfo> properties = PSObject.AsPSObject(item).Properties;
            PSPropertyInfo? name = properties["Name"] is { } own and not GapMember ? own : properties["ObjectId"];
            return LanguagePrimitives.ConvertTo<string>(name?.Value ?? item);
        }

        private static string Word(ClusterCmdlet cmdlet, string parameter, object value) =>
            value switch
            {
                string path when parameter.EndsWith("Path", StringComparison.Ordinal) => Quote(
                    HostDrives.Translate(cmdlet, path)
                ),
                int and < 0 when parameter == "Wait" => "0",
                TimeSpan span => Quote(
                    (span < TimeSpan.Zero ? "-" : "") + span.ToString(@"d\.hh\:mm\:ss", CultureInfo.InvariantCulture)
                ),
                _ => List(Items(value).Select(TextOf).DefaultIfEmpty("").ToList()),
            };

        private static string TextOf(object item) =>
            item switch
            {
                bool truth => truth ? "1" : "0",
                Hashtable table => "@{"
                    + string.Join(";", table.Cast<DictionaryEntry>().Select(pair => $"{pair.Key}={pair.Value}"))
                    + "}",
                _ => NameOf(item),
            };

        // Plain names need no quotes, which keeps a journal readable.
        private static string List(List<string> items) =>
            string.Join(
                ",",
                items.TrueForAll(item => Regex.IsMatch(item, @"^[A-Za-z0-9][-.A-Za-z0-9]*\z"))
                    ? items
                    : items.Select(Quote)
            );

        /// <summary>Formats the bound parameters, without the common ones, Ignored and `except`.</summary>
        internal static string Arguments(ClusterCmdlet cmdlet, params string?[] except) =>
            string.Concat(
                cmdlet
                    .MyInvocation.BoundParameters.Where(pair =>
                        !Ignored.Contains(pair.Key)
                        && !Cmdlet.CommonParameters.Contains(pair.Key)
                        && !except.Contains(pair.Key)
                        && !(pair.Key == "WhatIf" && cmdlet.Asks)
                    )
                    .Where(pair => !(pair.Value is SwitchParameter off && !off))
                    .Where(pair => !(pair.Key == "Timeout" && pair.Value is null or < 0)) // no limit
                    .Select(pair =>
                        pair.Value is SwitchParameter
                            ? $" -{pair.Key}"
                            : $" -{pair.Key} {Word(cmdlet, pair.Key, pair.Value)}"
                    )
            ) + (cmdlet.DiffersFromScenario ? " -AsInPowerShell" : "");

        /// <summary>Like Arguments, for the cmdlets that take $null as not given. -Owners $null clears.</summary>
        internal static string ArgumentsWithValues(ClusterCmdlet cmdlet, params string[] except) =>
            Arguments(
                cmdlet,
                cmdlet
                    .MyInvocation.BoundParameters.Where(pair => pair.Value == null && pair.Key != "Owners")
                    .Select(pair => pair.Key)
                    .Concat(except)
                    .ToArray()
            );

        /// <summary>The -Cluster argument, which sends a command to the named node's side of a partition.</summary>
        internal static string Side(ClusterCmdlet cmdlet)
        {
            string name = (cmdlet.Input as ClusterObject)?.ClusterName
                ?? SessionsAttribute.Computers(cmdlet)?.FirstOrDefault()
                ?? cmdlet.ClusterName;
            bool takesOne = !cmdlet.CmdletName.EndsWith("FaultDomain", StringComparison.Ordinal);
            return name != null && takesOne ? " -Cluster " + Quote(name) : "";
        }
    }
}
