// Base class of nodes, groups, resources and the other cluster objects. Nothing is cached: reading or setting a
// property calls ClusAPI. compile.ps1 generates the properties from data/FailoverClusters/classes.csv.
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

        // Internal, so that scripts see only the properties in classes.csv.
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

        /// <summary>Scripts use an object in place of its name: in strings, arguments and comparisons.</summary>
        public override string ToString() => _name;

        public bool Equals(string other) => string.Equals(_name, other, StringComparison.OrdinalIgnoreCase);

        public override bool Equals(object obj) =>
            obj is PSObject wrapped ? Equals(wrapped.BaseObject)
            : obj is string name ? Equals(name)
            : obj is ClusterObject same && same.Kind == Kind && Equals(same._name);

        public override int GetHashCode() => StringComparer.OrdinalIgnoreCase.GetHashCode(_name);

        /// <summary>Scripts call this after setting properties, which are written at once.</summary>
        public void Update() => Open().Dispose();

        internal ClusterHandle Open() => ClusterHandle.Open(Kind, _name, ClusterName);

        /// <summary>Reads a property that is not in the common property list. Returns false for others.</summary>
        internal virtual bool Computed(ClusterHandle handle, string property, out object value)
        {
            value =
                property == "Name" ? _name
                : property == "Id" ? handle.AskText(ClusterHandle.GetId)
                : property == "Cluster" ? new Cluster(ClusterName)
                : (object)this;
            return !ReferenceEquals(value, this);
        }

        /// <summary>Returns a property that is known while the cluster is unreachable, otherwise null.</summary>
        internal virtual object WithoutCluster(string property) => property == "Name" ? _name : null;

        /// <summary>Translates the PowerShell name of a property to its ClusAPI name.</summary>
        internal virtual string Source(string property) => property;

        /// <summary>The ClusAPI function that renames this kind of object, or null.</summary>
        internal virtual Func<IntPtr, string, int> Rename => null;

        protected T Get<T>(string property)
        {
            try
            {
                using (ClusterHandle handle = Open())
                {
                    if (!Computed(handle, property, out object value))
                        value = Find(handle, Source(property))?.Value;
                    return Convert<T>(value);
                }
            }
            catch (ClusterCmdletException e)
            {
                // A script reads the name of an object that it has removed, for a message or to look for it again.
                if ((e.EndsCommand || property == "Name") && WithoutCluster(property) is object known)
                    return Convert<T>(known);
                throw e.About($"The property '{property}' of '{_name}' could not be read.");
            }
        }

        protected void Set(string property, object value)
        {
            if (ClusterName == null)
                OwnNode.Check();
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

        // The cluster lists DynamicQuorum as DynamicQuorumEnabled.
        private static Property Find(ClusterHandle handle, string name) =>
            handle
                .Properties(false)
                .FirstOrDefault(item =>
                    Same(item.Name, name) || (name == "DynamicQuorum" && item.Name == "DynamicQuorumEnabled")
                );

        private static int SetProperty(ClusterHandle handle, string name, object value)
        {
            Property found = Find(handle, name);
            if (found == null)
                throw ClusterCmdletException.Said(
                    "it is read-only, not modelled, or not available at this functional level",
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
            if (type.IsEnum) // also accepts a number that the enum does not define
                return (T)
                    Enum.ToObject(
                        type,
                        Enum.GetUnderlyingType(type) == typeof(int)
                            ? unchecked((int)System.Convert.ToInt64(value, CultureInfo.InvariantCulture))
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

        /// <summary>A ClusAPI call that writes a string into a buffer.</summary>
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
