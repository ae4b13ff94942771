// Properties that are not modelled. Reading one by its name is a gap; reading a whole object is not.
#nullable enable
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;
using Microsoft.PowerShell.Commands;

namespace Wsfcsim
{
    /// <summary>What reading a property records.</summary>
    internal sealed class PropertyGap
    {
        internal string Owner { get; }
        internal string Property { get; }
        private readonly GapKind _kind;

        internal PropertyGap(string owner, string property, GapKind kind = GapKind.Property)
        {
            Owner = owner;
            Property = property;
            _kind = kind;
        }

        internal void Record()
        {
            const int BuildOf2019 = 17763;
            if (!WindowsCatalog.IsNewerThan2019(Owner, Property) || HostFacts.Here.Version.Build > BuildOf2019)
                Gaps.Record(_kind, Owner + (_kind == GapKind.Path ? ", value " : ".") + Property);
        }

        /// <summary>The same gap in another object that shows the value.</summary>
        internal PropertyGap As(string owner, string property) => new PropertyGap(owner, property, _kind);
    }

    /// <summary>A property of a custom or deserialized object that is not modelled.</summary>
    internal sealed class GapMember : PSNoteProperty
    {
        private readonly PropertyGap _gap;
        private readonly PSMemberTypes _type;
        private bool _assigned;

        internal GapMember(PropertyGap gap, object? value = null, PSMemberTypes type = PSMemberTypes.NoteProperty)
            : base(gap.Property, value)
        {
            _gap = gap;
            _type = type;
        }

        /// <summary>The object that has the member, if a stand-in can fill it.</summary>
        internal PSObject? Of { get; set; }

        public override PSMemberTypes MemberType => _type;

        public override object Value
        {
            get
            {
                if (!_assigned && Of != null && StandInProperties.TryFill(Of, _gap, out object? supplied))
                    return supplied!;
                if (!_assigned)
                    PropertyGaps.Read(_gap);
                return base.Value;
            }
            set
            {
                base.Value = value;
                _assigned = true;
            }
        }

        public override PSMemberInfo Copy()
        {
            var copy = new GapMember(_gap, base.Value, _type) { _assigned = _assigned, Of = Of };
            if (StandIn.Exist)
                RunningScript.SetInternal(copy, "IsHidden", RunningScript.Internal(this, "IsHidden"));
            return copy;
        }
    }

    internal static class PropertyGaps
    {
        private static readonly string[] NamingParameters = { "Property", "ExpandProperty", "MemberName", "GroupBy" };

        private const string ComputedName = @"[\w)\]}]\.(""?\$|\()|(Properties|Members)\[\$|\.ForEach\(\$";

        [ThreadStatic]
        private static List<PropertyGap>? _collected;

        /// <summary>For the getter of a property that has no value here.</summary>
        internal static T Unknown<T>(string owner, string property, GapKind kind = GapKind.Property)
        {
            Read(new PropertyGap(owner, property, kind));
            return default!;
        }

        /// <summary>A getter calls this. It records the gap if the script has asked for this property.</summary>
        internal static void Read(PropertyGap gap)
        {
            if (_collected != null)
                _collected.Add(gap);
            else if (CommandNames(gap.Property) || StatementNames(gap.Property))
                gap.Record();
            else
                SelectedCopies.Expect(gap);
        }

        /// <summary>Runs `read` without recording anything, and returns the gaps that it met.</summary>
        internal static List<PropertyGap> Collect<T>(Func<T> read, out T result)
        {
            List<PropertyGap>? outer = _collected;
            List<PropertyGap> gaps = _collected = new List<PropertyGap>();
            try
            {
                result = read();
                return gaps;
            }
            finally
            {
                _collected = outer;
            }
        }

        // PowerShell calls the same getter for $vm.Name and for Format-List *, so only the script tells them apart.
        // A computed name, as in $vm.$name, counts as naming the property that is being read, unless the script goes
        // through all of them.
        private static bool StatementNames(string property)
        {
            const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;
            if (
                RunningScript.Frames.FirstOrDefault(one =>
                    one.Position?.Text.Contains(StandInProperties.Getter) != true
                )
                    is not { Position: { } position } frame
                || IsFormatting(frame)
                || RunningScript.RunsOwnCmdlet(position) // Export-Csv $settings.Path does not name its input's Path
            )
                return false;
            string statement = RunningScript.WholeStatement(position);
            return Regex.IsMatch(statement, $@"((?<!psobject)\.\s*(get_)?|[.(\[]\s*['""]){property}\b", Options)
                || (Regex.IsMatch(statement, ComputedName, Options) && !RunningScript.IsInLoopOverProperties(position));
        }

        // Pester 6 prints whole objects in the message of a failed assertion.
        private static bool IsFormatting(CallStackFrame frame) =>
            ScriptPlace.IsPesters(frame.ScriptName)
                ? frame.FunctionName.StartsWith("Format-", StringComparison.Ordinal)
                : frame.ScriptName?.EndsWith(".ps1xml", StringComparison.OrdinalIgnoreCase) == true;

        // Select-Object, Where-Object and the like, and functions that take the property from the pipeline.
        private static bool CommandNames(string property)
        {
            if (RunningScript.Command is FunctionInfo or ExternalScriptInfo)
                return property != "CimSession" // it only says where the object came from
                    && RunningScript.Command.Parameters.TryGetValue(property, out ParameterMetadata? parameter)
                    && parameter.ParameterSets.Values.Any(set => set.ValueFromPipelineByPropertyName)
                    && RunningScript.Cmdlet?.MyInvocation.BoundParameters.ContainsKey(property) != true;
            Dictionary<string, object>? given = RunningScript.Cmdlet?.MyInvocation.BoundParameters;
            return given != null
                && NamingParameters.Any(name => given.TryGetValue(name, out object? value) && Names(value, property));
        }

        private static bool Names(object? argument, string property) =>
            Lines
                .Items(argument)
                .Any(item =>
                    item is IDictionary calculated
                        ? calculated
                            .Keys.Cast<object>()
                            .Any(key => IsExpression(key) && Names(calculated[key], property))
                        : IsName(item)
                            && $"{item}" is var pattern
                            && Regex.IsMatch(pattern, @"^[\w*?]+$")
                            && pattern.Trim('*') != ""
                            && new WildcardPattern(pattern, WildcardOptions.IgnoreCase).IsMatch(property)
                );

        // Measure-Object takes the second type, which the package's reference assembly does not declare.
        private static bool IsName(object? item) => item is string || item?.GetType().Name == "PSPropertyExpression";

        private static bool IsExpression(object key) =>
            "Expression".StartsWith($"{key}", StringComparison.OrdinalIgnoreCase);

        // --- results of remote blocks ---

        /// <summary>Serializes and deserializes an object. Its copy has the same gaps.</summary>
        internal static object? Transfer(PSObject? original)
        {
            List<PropertyGap> gaps = Collect(() => PSSerializer.Serialize(original, 1), out string xml);
            object? copy = PSSerializer.Deserialize(xml);
            // The serializer also reads a property that a stand-in hides.
            gaps.RemoveAll(gap =>
                StandIn.Find(StandInKind.Property, $"{gap.Owner}.{gap.Property}", StandIn.Here) != null
            );
            if (gaps.Count > 0)
                Restore(copy, gaps.ToLookup(gap => gap.Property), new HashSet<object>());
            return copy;
        }

        private static void Restore(object? value, ILookup<string, PropertyGap> gaps, HashSet<object> seen)
        {
            if (value is not PSObject copy || !seen.Add(copy.Properties))
                return;
            IEnumerable? items = (copy.BaseObject as IDictionary)?.Values ?? copy.BaseObject as IList;
            foreach (object? item in items ?? Array.Empty<object>())
                Restore(item, gaps, seen);
            foreach (string kind in new[] { "AdaptedMembers", "InstanceMembers" })
                switch (RunningScript.Internal(copy, kind))
                {
                    case PSMemberInfoCollection<PSPropertyInfo> properties:
                        Restore(copy, properties, gaps, seen);
                        break;
                    case PSMemberInfoCollection<PSMemberInfo> members:
                        Restore(copy, members, gaps, seen);
                        break;
                }
        }

        private static void Restore<T>(
            PSObject copy,
            PSMemberInfoCollection<T> members,
            ILookup<string, PropertyGap> gaps,
            HashSet<object> seen
        )
            where T : PSMemberInfo
        {
            foreach (T member in members.Where(one => one is PSPropertyInfo))
                Restore(member.Value, gaps, seen);
            Mark(members, name => gaps[name].FirstOrDefault(one => IsOfType(copy, one.Owner)));
        }

        /// <summary>Gives plain properties their gaps. All are added again, to keep the order of columns.</summary>
        internal static void Mark<T>(PSMemberInfoCollection<T> members, Func<string, PropertyGap?> gapOf)
            where T : PSMemberInfo
        {
            foreach (T member in members.Where(one => one is PSPropertyInfo).ToList())
            {
                PropertyGap? gap = member is GapMember ? null : gapOf(member.Name);
                members.Remove(member.Name);
                members.Add(
                    gap == null ? member : (T)(PSMemberInfo)new GapMember(gap, member.Value, member.MemberType)
                );
            }
        }

        private static bool IsOfType(PSObject copy, string owner) => copy.TypeNames.Any(name => OwnerOf(name) == owner);

        internal static string OwnerOf(string typeName) => typeName.Split('.', '#', '/', '\\').Last();

        /// <summary>Makes gaps of the properties that have a value only on Windows. Added ones are hidden.</summary>
        internal static PSObject AddLacking(PSObject shown)
        {
            string owner = OwnerOf(shown.TypeNames[0]);
            // Reading a note property runs no code that could notice it later.
            bool IsNote(string[] name) => CimSchema.Same(name[0], owner) && shown.Properties[name[1]] is PSNoteProperty;
            CallerStandIns.Check(StandInKind.Property, one => IsNote(one.Name.Split('.')));
            foreach (string name in StandInProperties.Names(owner))
                if (shown.Properties[name] is not PSScriptProperty)
                    shown.Properties.Add(
                        new GapMember(new PropertyGap(owner, name), shown.Properties[name]?.Value) { Of = shown }
                    );
            // In a type name such as CimInstance#MSFT_Disk, each of the two classes has properties.
            string[] names = WindowsCatalog
                .Properties(owner)
                .Union(WindowsCatalog.Properties(OwnerOf(shown.TypeNames[0].Split('#')[0])))
                .ToArray();
            if (names.Length == 0)
                return shown;
            string[] own = shown.Properties.Select(one => one.Name).ToArray();
            AddGaps(
                shown,
                owner,
                names.Where(name => !own.Contains(name, StandIn.AnyCase) || IsUnfilled(shown, owner, name))
            );
            return CimValues.ShowOnly(shown, own);
        }

        private static bool IsUnfilled(PSObject shown, string owner, string name) =>
            shown.Properties[name] is PSNoteProperty and not GapMember and { Value: null }
            && !WindowsCatalog.CanBeEmpty(owner, name);

        internal static void AddGaps(PSObject shown, string owner, IEnumerable<string> names)
        {
            foreach (string name in names)
                shown.Properties.Add(new GapMember(new PropertyGap(owner, name)) { Of = shown }, true);
        }
    }
}
