// CIM instances and their properties. These classes replace those of Microsoft.Management.Infrastructure, which need a
// native library that is rarely installed on Linux.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using CimFlags = Microsoft.Management.Infrastructure.CimFlags;
using CimType = Microsoft.Management.Infrastructure.CimType;

namespace Wsfcsim
{
    public sealed class CimProperty
    {
        private object _value;

        internal CimDeclaration Declaration { get; }
        public string Name => Declaration.Name;
        public CimType CimType => Declaration.CimType;
        public CimFlags Flags => Declaration.Flags;
        public bool IsValueModified { get; private set; }

        /// <summary>Set if the value comes from a property that is not modelled.</summary>
        internal PropertyGap Gap { get; set; }

        public object Value
        {
            get => _value;
            set
            {
                _value = CimValues.Convert(CimType, value);
                IsValueModified = true;
            }
        }

        internal CimProperty(CimDeclaration declaration, object value)
        {
            Declaration = declaration;
            _value = value;
        }

        public override string ToString() => Name + " = " + (_value is string text ? "\"" + text + "\"" : _value);
    }

    /// <summary>Properties in declaration order, with case-insensitive lookup by name.</summary>
    public sealed class CimPropertyList : IEnumerable<CimProperty>
    {
        private readonly List<CimProperty> _all;

        internal CimPropertyList(IEnumerable<CimProperty> all)
        {
            _all = all.ToList();
        }

        public int Count => _all.Count;
        public CimProperty this[string name] => _all.Find(one => CimSchema.Same(one.Name, name));

        public IEnumerator<CimProperty> GetEnumerator() => _all.GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => _all.GetEnumerator();
    }

    public sealed class CimInstance
    {
        /// <summary>The source of the values; null for an embedded or client-only instance.</summary>
        internal CimRow Row { get; }
        internal CimClass Class { get; }

        private PSObject _shown;

        public PSObject CimClass => Class.Shown;
        internal PSObject Shown => _shown ?? (_shown = CimValues.Show(this, Row?.Place.Name));
        public CimPropertyList CimInstanceProperties { get; }
        public CimSystemProperties CimSystemProperties { get; }

        internal CimInstance(CimClass type, CimRow row, IEnumerable<CimProperty> properties)
        {
            Class = type;
            Row = row;
            CimInstanceProperties = new CimPropertyList(properties);
            CimSystemProperties = new CimSystemProperties(
                type.Space,
                type.CimClassName,
                row?.Place.Host ?? Library.Computer
            );
        }

        /// <summary>Creates an instance without properties, as tests do for their mocks.</summary>
        public CimInstance(string className, string namespaceName = null)
            : this(new CimClass(namespaceName, className, null, ""), null, Array.Empty<CimProperty>()) => _ = Shown;

        internal object this[string property] => CimInstanceProperties[property]?.Value;

        internal IEnumerable<CimProperty> Keys => CimInstanceProperties.Where(one => one.Declaration.IsKey);

        /// <summary>Throws if a key is empty. A cmdlet that got no name would act on its default object.</summary>
        internal void RequireKeys()
        {
            if (Class.IsSingleton || Keys.FirstOrDefault(one => one.Value is null or "") is not CimProperty key)
                return;
            key.Gap?.Record();
            throw CimError.NoKey(Class, key.Name);
        }

        /// <summary>Changes properties in memory. Store writes them to the cluster.</summary>
        internal void Assign(IDictionary values)
        {
            foreach (DictionaryEntry pair in values ?? new Hashtable())
            {
                CimProperty property = CimInstanceProperties[pair.Key.ToString()]
                    ?? throw CimError.AboutProperty(Class, $"{pair.Key}", CimError.NoProperty($"{pair.Key}", this));
                if (!property.Declaration.IsWritable)
                    throw CimError.Unwritable(property.Name, this);
                try
                {
                    property.Value = pair.Value;
                }
                catch (PSInvalidCastException e)
                {
                    throw CimError.Wrong(e.Message);
                }
            }
        }

        private bool IsModified => CimInstanceProperties.Any(one => one.IsValueModified);

        /// <summary>Writes the modified properties to the cluster, including those of embedded instances.</summary>
        internal void Store()
        {
            RequireKeys();
            List<CimProperty> changes = CimInstanceProperties
                .Where(one =>
                    one.IsValueModified || (one.Value is CimInstance within && within.Row == null && within.IsModified)
                )
                .ToList();
            if (changes.Count > 0)
                (Row ?? throw CimError.Missing(ToString())).Write(changes);
        }

        /// <summary>Relative to the namespace: MSCluster_Node.Name="NODE1"</summary>
        internal string Path =>
            Class.CimClassName
            + "."
            + string.Join(
                ",",
                Keys.OrderBy(key => key.Name, StringComparer.Ordinal)
                    .Select(key =>
                        key.Name
                        + "=\""
                        + (key.Value is CimInstance other ? other.Path : key.Value?.ToString())
                            ?.Replace("\\", "\\\\")
                            .Replace("\"", "\\\"")
                        + "\""
                    )
            );

        public override string ToString()
        {
            string keys = string.Join(", ", Keys),
                caption = this["Caption"] as string;
            return Class.CimClassName
                + (caption == null ? "" : ": " + caption)
                + (keys.Length == 0 ? "" : " (" + keys + ")");
        }
    }

    /// <summary>Exposes a CIM property to PowerShell and records assignments for Set-CimInstance.</summary>
    internal sealed class CimMember : PSNoteProperty
    {
        private readonly CimProperty _property;
        private readonly CimInstance _of;

        internal CimMember(CimProperty property, CimInstance of)
            : base(property.Name, null)
        {
            (_property, _of) = (property, of);
        }

        public override object Value
        {
            get
            {
                if (
                    _property.Gap != null
                        ? StandInProperties.TryFill(_of.Shown, _property.Gap, out object supplied)
                        : StandInProperties.TryGet(_of.Shown, _of.Class.CimClassName, Name, out supplied)
                )
                    return supplied;
                if (_property.Gap != null)
                    PropertyGaps.Read(_property.Gap);
                return CimValues.Shown(_property.Value);
            }
            set =>
                _property.Value = _property.Declaration.IsWritable
                    ? value
                    : throw new SetValueException($"\"{Name}\" is a ReadOnly property.");
        }

        public override bool IsSettable => _property.Declaration.IsWritable;

        public override PSMemberInfo Copy() => new CimMember(_property, _of);
    }

    internal static class CimValues
    {
        private static readonly Dictionary<CimType, Type> Types = new Dictionary<CimType, Type>
        {
            [CimType.Boolean] = typeof(bool),
            [CimType.UInt8] = typeof(byte),
            [CimType.UInt16] = typeof(ushort),
            [CimType.UInt32] = typeof(uint),
            [CimType.UInt64] = typeof(ulong),
            [CimType.SInt32] = typeof(int),
            [CimType.SInt64] = typeof(long),
            [CimType.Real64] = typeof(double),
            [CimType.Char16] = typeof(char),
            [CimType.String] = typeof(string),
            [CimType.DateTime] = typeof(DateTime),
        };

        /// <summary>Returns the name of the value's CIM type, as written in data/Cim/properties.csv.</summary>
        internal static string TypeOf(object value) =>
            value is Array items
                ? TypeOf(items.Cast<object>().FirstOrDefault()).TrimEnd('[', ']') + "[]"
                : Types
                    .Where(pair => pair.Value == (value ?? "").GetType())
                    .Select(pair => pair.Key.ToString())
                    .FirstOrDefault()
                    ?? "object";

        /// <summary>Converts a value to a CIM type. 32-bit numbers wrap: -1 and 0xFFFFFFFF are equivalent.</summary>
        internal static object Convert(CimType type, object value)
        {
            value = value is PSObject wrapped ? wrapped.BaseObject : value;
            if (value == null || type == CimType.Instance || type == CimType.Reference)
                return value;
            if (type >= CimType.BooleanArray)
            {
                IEnumerable<object> items =
                    value is string || !(value is IEnumerable all) ? new[] { value } : all.Cast<object>();
                object[] converted = items
                    .Select(item => Convert(type - CimType.BooleanArray + CimType.Boolean, item))
                    .ToArray();
                Type element = Types.TryGetValue(type - CimType.BooleanArray + CimType.Boolean, out Type its)
                    ? its
                    : typeof(object);
                Array array = Array.CreateInstance(element, converted.Length);
                converted.CopyTo(array, 0);
                return array;
            }
            if (value is Enum)
                value = System.Convert.ToInt64(value, CultureInfo.InvariantCulture);
            if (type == CimType.UInt32 && value is long negative && negative < 0)
                return unchecked((uint)negative);
            if (type == CimType.SInt32 && value is uint large)
                return unchecked((int)large);
            return LanguagePrimitives.ConvertTo(value, Types[type], CultureInfo.InvariantCulture);
        }

        /// <summary>Wraps an embedded instance for PowerShell. Other values are unchanged.</summary>
        internal static object Shown(object value) => value is CimInstance instance ? instance.Shown : value;

        internal static PSObject Show(CimClass type)
        {
            var shown = new PSObject(type);
            shown.TypeNames.Insert(0, "Microsoft.Management.Infrastructure.CimClass");
            return PropertyGaps.AddLacking(shown);
        }

        /// <summary>Adds type names and properties. Call it once: PowerShell keeps them with the instance.</summary>
        internal static PSObject Show(CimInstance instance, string computer)
        {
            const string name = "Microsoft.Management.Infrastructure.CimInstance";
            var shown = new PSObject(instance);
            List<string> chain = instance.Class.Chain.Select(one => one.CimClassName).ToList();
            IEnumerable<string> names = chain
                .Select(one => $"{name}#{instance.Class.Space}/{one}")
                .Concat(chain.Select(one => $"{name}#{one}"))
                .Concat(new[] { name });
            foreach (string one in names.Reverse())
                shown.TypeNames.Insert(0, one);
            foreach (CimProperty property in instance.CimInstanceProperties)
                shown.Properties.Add(
                    CimValueNames.Of(instance.Class, property) is string word
                        ? new PSNoteProperty(property.Name, word)
                        : new CimMember(property, instance),
                    true
                );
            shown.Properties.Add(new PSNoteProperty("PSComputerName", computer), true);
            AddUnmodelled(shown, instance);
            if (instance.Class.CimClassName == "MSFT_Partition" && shown.Properties["Type"] == null)
                AddPartitionType(shown, instance);
            return ShowOnly(
                shown,
                instance.CimInstanceProperties.Select(one => one.Name).Concat(new[] { "PSComputerName" })
            );
        }

        // The module Storage adds this to the class, so WMI and queries do not have it.
        private static void AddPartitionType(PSObject shown, CimInstance partition)
        {
            if (partition.Row?.Related("Type") is string type)
                shown.Properties.Add(new PSNoteProperty("Type", type), true);
            else
                PropertyGaps.AddGaps(shown, partition.Class.CimClassName, ["Type"]);
        }

        internal static void AddUnmodelled(PSObject shown, CimInstance instance)
        {
            string owner = instance.Class.CimClassName;
            var supplied = (instance.Row as StandInRow)?.Values;
            foreach (
                string name in instance.Class.UnmodelledProperties.Union(
                    StandInProperties.Names(owner).Where(one => instance.Class.Property(one) == null),
                    StandIn.AnyCase
                )
            )
                shown.Properties.Add(
                    supplied?.ContainsKey(name) == true
                        ? new PSNoteProperty(name, supplied[name])
                        : new GapMember(new PropertyGap(owner, name)) { Of = shown },
                    true
                );
            if (supplied != null)
                StandInProperties.AddUnsupplied(shown, owner, GapKind.Property, supplied.ContainsKey);
        }

        /// <summary>Sets the properties that PowerShell displays by default.</summary>
        internal static PSObject ShowOnly(PSObject shown, IEnumerable<string> names)
        {
            shown.Members.Add(
                new PSMemberSet(
                    "PSStandardMembers",
                    new PSMemberInfo[] { new PSPropertySet("DefaultDisplayPropertySet", names) }
                ),
                true
            );
            return shown;
        }
    }
}
