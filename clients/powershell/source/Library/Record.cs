// An object of the library's answer, and its conversion to the types that scripts see.
#nullable enable
using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using System.Text.Json;
using Microsoft.FailoverClusters.PowerShell;
using Microsoft.HyperV.PowerShell;

namespace Wsfcsim
{
    public sealed class Record
    {
        private readonly Dictionary<string, object?> _members;

        internal Record(Dictionary<string, object?> members)
        {
            _members = members;
        }

        /// <summary>An object becomes a Record, an array an object[], and a number a uint, ulong or decimal.</summary>
        internal static Record Parse(string json)
        {
            using JsonDocument document = JsonDocument.Parse(json, new JsonDocumentOptions { MaxDepth = int.MaxValue });
            return ReadObject(document.RootElement);
        }

        private static Record ReadObject(JsonElement json)
        {
            var members = new Dictionary<string, object?>();
            foreach (JsonProperty member in json.EnumerateObject())
                members[member.Name] = ReadValue(member.Value);
            return new Record(members);
        }

        // LINQ over JsonElement would have to be compiled at every start of PowerShell.
        private static object?[] ReadArray(JsonElement json)
        {
            var items = new object?[json.GetArrayLength()];
            int count = 0;
            foreach (JsonElement item in json.EnumerateArray())
                items[count++] = ReadValue(item);
            return items;
        }

        private static object? ReadValue(JsonElement json) =>
            json.ValueKind switch
            {
                JsonValueKind.Object => ReadObject(json),
                JsonValueKind.Array => ReadArray(json),
                JsonValueKind.String => json.GetString(),
                JsonValueKind.Number when json.TryGetUInt32(out uint number) => number,
                JsonValueKind.Number when json.TryGetUInt64(out ulong number) => number,
                JsonValueKind.Number => json.GetDecimal(),
                JsonValueKind.Null => null,
                _ => json.GetBoolean(),
            };

        /// <summary>The class that the answer names for this object, if it names one.</summary>
        internal string? ClassName { get; set; }

        public IEnumerable<string> Names => _members.Keys;

        /// <summary>The member as Parse has read it; null if there is none.</summary>
        public object? this[string name] => _members.TryGetValue(name, out object? value) ? value : null;

        internal string Text(string name) => (string?)this[name] ?? "";

        internal T Get<T>(string name) => (T)Convert(this[name], typeof(T))!;

        /// <summary>The primary and the secondary value of a status, where they exist.</summary>
        internal T[] Both<T>(string name) =>
            new[] { "Primary" + name, "Secondary" + name }.Where(one => this[one] != null).Select(Get<T>).ToArray();

        internal Record Without(string name) =>
            new Record(_members.Where(pair => pair.Key != name).ToDictionary(pair => pair.Key, pair => pair.Value));

        private static object? Convert(object? value, Type type)
        {
            type = Nullable.GetUnderlyingType(type) ?? type;
            if (value == null || value.GetType() == type)
                return value;
            if (type == typeof(TimeSpan))
                return TimeSpan.FromTicks((long)((decimal)value * TimeSpan.TicksPerSecond));
            if (type == typeof(DateTime) && value is decimal)
                return HostClock.At((TimeSpan)Convert(value, typeof(TimeSpan))!);
            if (type == typeof(object))
                return value is object[] items ? items.Cast<string>().ToArray() : value;
            return LanguagePrimitives.ConvertTo(value, type, CultureInfo.InvariantCulture);
        }

        /// <summary>Creates an instance of a class of classes.csv.  Every member needs a property there.</summary>
        internal object ToInstance(Type type)
        {
            object instance = Activator.CreateInstance(type)!;
            if (instance is LiveObject live)
            {
                live.Row = this;
                return live;
            }
            foreach (string name in Names)
            {
                var property = type.GetProperty(name) ?? throw new MissingMemberException(type.Name, name);
                property.SetValue(instance, Convert(this[name], property.PropertyType));
            }
            return instance;
        }

        internal T ToInstance<T>() => (T)ToInstance(typeof(T));

        /// <summary>Creates an object of the class that the answer names.</summary>
        internal object ToObject(string? cluster = null)
        {
            Type? type = Type.GetType($"{typeof(Cluster).Namespace}.{ClassName}")
                ?? Type.GetType($"{typeof(VirtualMachine).Namespace}.{ClassName}")
                ?? Type.GetType(ClassName ?? "");
            return type == null ? ToCustomObject(ClassName)
                : type == typeof(bool) ? _members.Values.First()!
                : type == typeof(VirtualMachine) ? new VirtualMachine(null, this)
                : type == typeof(VMSwitchTeam) ? Without("ComputerName").ToInstance(type)
                : type.IsSubclassOf(typeof(ClusterObject)) ? ClusterObject.Create(type, Text("Name"), cluster)
                : ToInstance(type);
        }

        /// <summary>Creates a custom object, for an output type that has no class.</summary>
        internal PSObject ToCustomObject(string? typeName)
        {
            var instance = new PSObject();
            foreach (string name in Names)
                instance.Properties.Add(new PSNoteProperty(name, Get<object>(name)));
            if (typeName == null)
                return instance;
            instance.TypeNames.Insert(0, typeName);
            if (typeName.Contains('/')) // for the views, which must not apply to real CIM instances
                instance.TypeNames.Insert(1, "Wsfcsim." + typeName.Split('/').Last());
            return PropertyGaps.AddLacking(instance);
        }
    }
}
