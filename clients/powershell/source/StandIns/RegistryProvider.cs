// The drives HKLM: and HKCU:, once a user has supplied a key. They are read-only, and every other key is a gap.
#nullable enable
using System;
using System.Collections.Generic;
using System.Collections.ObjectModel;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Provider;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    /// <summary>Has the most used members of Microsoft.Win32.RegistryKey.</summary>
    public sealed class RegistryKey
    {
        internal RegistryKey(string path) =>
            Path = Regex
                .Replace(
                    Regex.Replace(path, @"[\\/]+", @"\").Trim('\\'),
                    @"(?i)^(.*Registry::\\?)?(?:(HKLM|HKEY_LOCAL_MACHINE)|HKCU|HKEY_CURRENT_USER)\b:?\\?",
                    hive => hive.Groups[2].Success ? @"HKLM:\" : @"HKCU:\"
                )
                .TrimEnd('\\');

        /// <summary>The path in one spelling, such as HKLM:\SOFTWARE.</summary>
        internal string Path { get; }
        public string Name => Path.Replace("HKLM:", "HKEY_LOCAL_MACHINE").Replace("HKCU:", "HKEY_CURRENT_USER");
        public string[] Property => GetValueNames();
        public int ValueCount => GetValueNames().Length;
        public int SubKeyCount => GetSubKeyNames().Length;

        private static IEnumerable<StandIn> Keys =>
            StandIn.All(StandInKind.Registry).Where(one => one.IsFor(StandIn.Here));
        private IEnumerable<StandIn> Own => Keys.Where(one => CimSchema.Same(one.Name, Path));
        internal bool IsSupplied => Own.Any();

        private static bool IsIn(string path, string key) =>
            (path + '\\').StartsWith(key + '\\', StringComparison.OrdinalIgnoreCase);

        // A key exists if it or one below it is supplied, and is absent if it or one above it is supplied as $null.
        private StandIn? Decision =>
            Keys.FirstOrDefault(one => one.Value != null ? IsIn(one.Name, Path) : IsIn(Path, one.Name));

        internal bool Exists()
        {
            if (Decision == null && Path.Contains('\\'))
                Gaps.Record(GapKind.Path, Path);
            if (Decision?.Value == null || IsSupplied)
                Decision?.Use();
            return Decision?.Value != null || !Path.Contains('\\');
        }

        internal ILookup<string, object?> Values =>
            Own.Select(one => one.Use())
                .OfType<Dictionary<string, object?>>()
                .SelectMany(table => table)
                .ToLookup(pair => pair.Key, pair => pair.Value, StandIn.AnyCase);

        public object? GetValue(string name, object? defaultValue = null)
        {
            if (!Values.Contains(name))
                new PropertyGap(Path, name, GapKind.Path).Record();
            return Values[name].FirstOrDefault() ?? defaultValue;
        }

        // Only a key that was itself supplied counts as complete.
        private string[] Listed(IEnumerable<string> names)
        {
            if (!IsSupplied)
                Gaps.Record(GapKind.Path, Path);
            return names.Distinct(StandIn.AnyCase).OrderBy(name => name, StandIn.AnyCase).ToArray();
        }

        public string[] GetValueNames() => Listed(Values.Where(one => one.First() != null).Select(one => one.Key));

        public string[] GetSubKeyNames() =>
            Listed(
                from one in Keys
                where
                    one.Name.Length > Path.Length
                    && IsIn(one.Name, Path)
                    && new RegistryKey(one.Name).Decision?.Value != null
                select one.Name.Substring(Path.Length + 1).Split('\\')[0]
            );

        public override string ToString() => Name;
    }

    [CmdletProvider(Name, ProviderCapabilities.None)]
    public sealed class RegistryProvider : NavigationCmdletProvider, IPropertyCmdletProvider
    {
        internal const string Name = "SimulatedRegistry";

        /// <summary>Gives the session the drive of a key, and returns the key's path.</summary>
        internal static string Prepare(SessionState session, string path)
        {
            string key = new RegistryKey(path).Path,
                hive = key.Split(':')[0];
            if (hive is not ("HKLM" or "HKCU"))
                throw new PSArgumentException($"Expected a key below HKLM: or HKCU:, not '{path}'.");
            if (!session.Drive.GetAll().Any(drive => drive.Name == hive))
                session.Drive.New(
                    new PSDriveInfo(hive, session.Provider.GetOne(Name), new RegistryKey(hive).Name, "", null),
                    "global"
                );
            return key;
        }

        protected override bool IsValidPath(string path) => true;

        protected override bool ItemExists(string path) => new RegistryKey(path).Exists();

        // The base class asks whether each parent of a key exists, which would be a gap.
        protected override string GetChildName(string path) => path.TrimEnd('\\', '/').Split('\\', '/').Last();

        protected override bool IsItemContainer(string path) => ItemExists(path);

        protected override bool HasChildItems(string path) => new RegistryKey(path).SubKeyCount > 0;

        protected override void GetItem(string path) => WriteItemObject(new RegistryKey(path), path, true);

        protected override void GetChildNames(string path, ReturnContainers returnContainers) =>
            Array.ForEach(new RegistryKey(path).GetSubKeyNames(), name =>
                WriteItemObject(name, MakePath(path, name), true)
            );

        protected override void GetChildItems(string path, bool recurse)
        {
            foreach (string child in new RegistryKey(path).GetSubKeyNames().Select(name => MakePath(path, name)))
            {
                GetItem(child);
                if (recurse)
                    GetChildItems(child, true);
            }
        }

        public void GetProperty(string path, Collection<string>? providerSpecificPickList)
        {
            var key = new RegistryKey(path);
            var result = new PSObject();
            IEnumerable<string> Expand(string name) =>
                WildcardPattern.ContainsWildcardCharacters(name)
                    ? key.GetValueNames().Where(EventFilters.AnyOf(name))
                    : new[] { name };
            foreach (string name in (providerSpecificPickList ?? new()).DefaultIfEmpty("*").SelectMany(Expand))
                if (key.GetValue(name) is object value)
                    result.Properties.Add(new PSNoteProperty(name, value));
                else
                    WriteError(new PSArgumentException($"Property {name} does not exist at path {key}.").ErrorRecord);
            if (!result.Properties.Any())
                return;
            StandInProperties.AddUnsupplied(result, key.Path, GapKind.Path, key.Values.Contains);
            WritePropertyObject(result, path);
        }

        // MissingNames records this exception, which PowerShell itself throws for all other changes.
        public void SetProperty(string path, PSObject propertyValue) =>
            throw new PSNotSupportedException("Changing the registry is not modelled.");

        public void ClearProperty(string path, Collection<string> propertyToClear) => SetProperty(path, new());

        public object? GetPropertyDynamicParameters(string path, Collection<string>? providerSpecificPickList) => null;

        public object? SetPropertyDynamicParameters(string path, PSObject propertyValue) => null;

        public object? ClearPropertyDynamicParameters(string path, Collection<string> propertyToClear) => null;
    }
}
