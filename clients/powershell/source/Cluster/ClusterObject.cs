// The objects that the cmdlets return.  A read asks the cluster, a write reaches it at once; the
// properties themselves are in data/classes.csv.
using System;
using System.Collections.Specialized;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using System.Reflection;
using Wsfcsim;

namespace Microsoft.FailoverClusters.PowerShell
{
    public abstract class ClusterObject : IEquatable<string>
    {
        private string _name;

        // Not public: PowerShell shows the properties that the table has.
        internal string ClusterName { get; }
        internal string ObjectName => _name;
        internal abstract Kind Kind { get; }

        internal ClusterObject(string name, string clusterName)
        {
            _name = name;
            ClusterName = clusterName;
        }

        internal static object Create(Type type, string name, string clusterName) =>
            type == typeof(Cluster)
                ? new Cluster(clusterName)
                : Activator.CreateInstance(
                    type,
                    BindingFlags.Instance | BindingFlags.NonPublic,
                    null,
                    new object[] { name, clusterName },
                    null
                );

        /// <summary>It stands wherever its name can: in texts, arguments and comparisons, in any case.</summary>
        public override string ToString() => _name;

        public bool Equals(string other) => string.Equals(_name, other, StringComparison.OrdinalIgnoreCase);

        public override bool Equals(object other) =>
            other is PSObject wrapped ? Equals(wrapped.BaseObject)
            : other is string name ? Equals(name)
            : other is ClusterObject same && same.Kind == Kind && Equals(same._name);

        public override int GetHashCode() => StringComparer.OrdinalIgnoreCase.GetHashCode(_name);

        internal ClusterHandle Open() => ClusterHandle.Open(Kind, _name, ClusterName);

        /// <summary>What is no common property, or is one by another name.  False where it is one.</summary>
        internal virtual bool Computed(ClusterHandle handle, string property, out object value)
        {
            value =
                property == "Name" ? _name
                : property == "Id" ? handle.AskText(ClusterHandle.GetId)
                : property == "Cluster" ? new Cluster(ClusterName)
                : (object)this;
            return !ReferenceEquals(value, this);
        }

        /// <summary>What is known while no cluster answers; null: nothing.</summary>
        internal virtual object WithoutCluster(string property) => property == "Name" ? _name : null;

        /// <summary>What ClusAPI calls a property.</summary>
        internal virtual string Source(string property) => property;

        /// <summary>The functions that rename; null where there is none.</summary>
        internal virtual Func<IntPtr, string, int> Rename => null;

        protected T Get<T>(string property)
        {
            try
            {
                using (ClusterHandle handle = Open())
                {
                    if (!Computed(handle, property, out object value))
                        value = handle
                            .Properties(false)
                            .FirstOrDefault(item => Same(item.Name, Source(property)))
                            ?.Value;
                    return Convert<T>(value);
                }
            }
            catch (ClusterCmdletException e)
            {
                if (e.EndsCommand && WithoutCluster(property) is object known)
                    return Convert<T>(known);
                throw e.About($"The property '{property}' of '{_name}' could not be read.");
            }
        }

        protected void Set(string property, object value)
        {
            try
            {
                using (ClusterHandle handle = Open())
                {
                    int status;
                    if (property == "Name" && Rename != null)
                        status = Rename(handle.Value, value?.ToString());
                    else
                        status = SetProperty(handle, Source(property), value);
                    if (status != ClusApi.Success && status != ClusApi.PropertiesStored)
                        throw new ClusterCmdletException(null, status);
                    if (property == "Name")
                        _name = value?.ToString();
                }
            }
            catch (ClusterCmdletException e)
            {
                throw ClusterCmdletException.Said(
                    $"The property '{property}' of '{_name}' could not be set.\n    {e.Message}",
                    e.ErrorCode
                );
            }
        }

        private static int SetProperty(ClusterHandle handle, string name, object value)
        {
            Property found = handle.Properties(false).FirstOrDefault(item => Same(item.Name, name));
            if (found == null)
                throw ClusterCmdletException.Said(
                    "it is read-only, not modelled, or not there at this functional level",
                    ClusApi.InvalidParameter
                );
            return handle.Set(
                false,
                new Property
                {
                    Name = found.Name,
                    Type = found.Type,
                    Value = value ?? "",
                }
            );
        }

        internal static bool Same(string a, string b) => string.Equals(a, b, StringComparison.OrdinalIgnoreCase);

        private static T Convert<T>(object value)
        {
            Type type = Nullable.GetUnderlyingType(typeof(T)) ?? typeof(T);
            if (value == null || value is T)
                return (T)value;
            if (type.IsEnum) // a number that has no word, too
                return (T)
                    Enum.ToObject(
                        type,
                        Enum.GetUnderlyingType(type) == typeof(int)
                            ? unchecked((int)System.Convert.ToInt64(value))
                            : value
                    );
            if (type == typeof(object) && value is string[] texts)
            {
                var collection = new StringCollection();
                collection.AddRange(texts);
                return (T)(object)collection;
            }
            return (T)LanguagePrimitives.ConvertTo(value, type, CultureInfo.InvariantCulture);
        }

        /// <summary>A text that a function writes into a buffer of characters.</summary>
        internal delegate int Fill(char[] text, ref uint length);

        internal static string Text(Fill fill)
        {
            var text = new char[16384];
            uint length = (uint)text.Length;
            int status = fill(text, ref length);
            if (status != ClusApi.Success)
                throw new ClusterCmdletException(null, status);
            return new string(text, 0, (int)length);
        }
    }
}
