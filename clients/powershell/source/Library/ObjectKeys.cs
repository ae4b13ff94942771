// The arguments that select an object for a cmdlet of the scenario language.  data/Hyper-V/objects.csv has them, for
// scenarios and the console too.
#nullable enable
using System;
using System.Linq;
using System.Management.Automation;

namespace Wsfcsim
{
    internal static partial class ObjectKeys
    {
        private const int Class = 0,
            Takers = 4,
            Keys = 5;

        private static readonly ILookup<string, string[]> Rows = ObjectsTable
            .Split('\n')
            .Select(line => line.TrimEnd('\r').Split(','))
            .ToLookup(cells => cells[Class]);

        /// <summary>The arguments for an object of a generated class.</summary>
        internal static string Of(object item, string cmdlet, string? except = null) =>
            Of(item.GetType().Name, cmdlet, property =>
                property == except ? null : item.GetType().GetProperty(property)!.GetValue(item)
            );

        /// <summary>The arguments for an object whose properties `read` returns.</summary>
        internal static string Of(string className, string cmdlet, Func<string, object?> read) =>
            string.Concat(
                Rows[className]
                    .First(cells => IsFor(cells, cmdlet))[Keys]
                    .Split(';')
                    .Select(key => Argument(key.Split('='), read))
            );

        private static bool IsFor(string[] cells, string cmdlet) =>
            cells[Takers].Split(';').Any(taker => new WildcardPattern(taker).IsMatch(cmdlet));

        // A key is -SWITCH, PROPERTY, PARAMETER=PROPERTY or PARAMETER='CONSTANT'.
        private static string Argument(string[] key, Func<string, object?> read)
        {
            string parameter = key[0],
                source = key.Last();
            if (parameter.StartsWith('-'))
                return " " + parameter;
            if (source.StartsWith('\''))
                return $" -{parameter} {source}";
            string value = $"{read(source)}";
            return value.Length == 0 || value == Guid.Empty.ToString()
                ? ""
                : $" -{parameter} {(parameter is "VMName" or "Name" ? Lines.Exact(value) : Lines.Quote(value))}";
        }
    }
}
