// The names of the modules, commands, CIM classes and CIM members of Windows Server (docs/fidelity/interfaces.md).
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;

namespace Wsfcsim
{
    /// <summary>compile.ps1 adds the tables of data/Windows. The last column of each is a list of names.</summary>
    internal static partial class WindowsCatalog
    {
        private static readonly Lazy<ILookup<string, string>> Modules = Lazily(ModulesTable),
            Commands = Lazily(CommandsTable),
            Classes = Lazily(ClassesTable),
            Members = Lazily(MembersTable);

        private static Lazy<ILookup<string, string>> Lazily(string table) =>
            new(() =>
                (
                    from row in table.Split(new[] { '\r', '\n' }, StringSplitOptions.RemoveEmptyEntries).Skip(1)
                    let list = row.LastIndexOf(',') + 1
                    from name in row.Substring(list).Split(' ')
                    select (Key: row.Substring(0, Math.Max(list - 1, 0)), Name: name)
                ).ToLookup(one => one.Key, one => one.Name, StringComparer.OrdinalIgnoreCase)
            );

        private static bool Has(IEnumerable<string> names, string name) =>
            names.Contains(name, StringComparer.OrdinalIgnoreCase);

        internal static bool HasModule(string name) => Has(Modules.Value[""], name);

        /// <summary>A cmdlet is known by its noun.</summary>
        internal static bool HasCommand(string name) =>
            Has(Commands.Value["noun"], name.Substring(name.LastIndexOf('-') + 1))
            || Has(Commands.Value["program"], name.Split('\\', '/').Last().Split('.')[0]);

        internal static bool HasNamespace(string space) => Classes.Value.Contains(space);

        /// <summary>Classes that are modelled are left out. In a namespace without any, every name counts.</summary>
        internal static bool HasClass(string space, string name) =>
            Has(Classes.Value[space], name)
            || Has(Classes.Value[space], "*")
            || name.StartsWith("Win32_Perf", StringComparison.OrdinalIgnoreCase)
            || name.StartsWith("__", StringComparison.Ordinal);

        internal static IEnumerable<string> Properties(string type) => Members.Value[type + ",property"];

        /// <summary>Whether the schema of Windows Server 2019 lacks one of these properties.</summary>
        internal static bool IsNewerThan2019(string type, string property) =>
            Has(Members.Value[type + ",newer than 2019"], property);

        /// <summary>Whether null is a value of this property, so that only an object that lacks it has a gap.</summary>
        internal static bool CanBeEmpty(string type, string property) =>
            Has(Members.Value[type + ",can be empty"], property);

        internal static IEnumerable<string> Methods(string type) => Members.Value[type + ",method"];
    }
}
