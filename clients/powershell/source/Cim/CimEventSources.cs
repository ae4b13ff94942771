// The two sources of CIM events: cluster notifications, and polling of instances for changes.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal sealed class EventRow : CimRow
    {
        private readonly Dictionary<string, object> _values = new Dictionary<string, object>
        {
            ["TIME_CREATED"] = HostClock.Now().ToFileTimeUtc(),
        };

        internal EventRow(CimPlace place, string space, string type)
            : base(place, CimSchema.Find(space, type)) { }

        internal object this[string property]
        {
            set => _values[property] = value;
        }

        protected override object Get(CimDeclaration property) =>
            _values.TryGetValue(property.Name, out object value) ? value : null;
    }

    internal interface IEventSource : IDisposable
    {
        /// <summary>Returns the events since the last call.</summary>
        IEnumerable<EventRow> Take();
    }

    /// <summary>
    /// MSCluster_Event and its subclasses. Uses a version 2 notification port, which reports the new state.
    /// </summary>
    internal sealed class ClusterEvents : IEventSource
    {
        // Columns: CLUSTER_OBJECT_TYPE, filter flags, class suffix, EventObjectType, EventTypeMinor (CLUSTER_CHANGE).
        private static readonly (uint Type, long Filter, string Class, uint Subject, uint Change)[] Table =
        {
            (7, 0x10, "StateChange", 2, 0x1),
            (7, 0x2, "ObjectRemove", 2, 0x2),
            (1, 0x20, "ObjectAdd", 2, 0x4),
            (7, 0xC, "PropertyChange", 2, 0x8),
            (3, 0x4, "ResourceStateChange", 4, 0x100),
            (3, 0x80, "ObjectRemove", 4, 0x200),
            (2, 0x40, "ObjectAdd", 4, 0x400),
            (3, 0x3, "PropertyChange", 4, 0x800),
            (2, 0x8, "GroupStateChange", 3, 0x1000),
            (2, 0x1, "ObjectRemove", 3, 0x2000),
            (1, 0x4, "ObjectAdd", 3, 0x4000),
            (2, 0x6, "PropertyChange", 3, 0x8000),
            (6, 0x8, "StateChange", 6, 0x100000),
            (6, 0x6, "PropertyChange", 6, 0x800000),
            (1, 0x180, "PropertyChange", 1, 0x40000000),
        };

        private static readonly string[] Subjects =
        {
            null,
            "Cluster",
            "Node",
            "ResourceGroup",
            "Resource",
            null,
            "Network",
        };

        private readonly CimPlace _place;
        private readonly IntPtr _port;
        private readonly byte[] _value = new byte[65536];
        private readonly char[] _name = new char[1024],
            _unused = new char[1024];

        internal ClusterEvents(CimPlace place)
        {
            ClusApi.NotifyFilter[] filters = Table
                .GroupBy(row => row.Type)
                .Select(rows => new ClusApi.NotifyFilter { Type = rows.Key, Flags = rows.Sum(row => row.Filter) })
                .ToArray();
            _place = place;
            _port = ClusApi.CreateClusterNotifyPortV2(
                new IntPtr(-1),
                ClusterHandle.Connect(place.Cluster),
                filters,
                (uint)filters.Length,
                IntPtr.Zero
            );
            if (_port == IntPtr.Zero)
                throw new ClusterCmdletException("A notification port could not be created.", ClusApi.GetLastError());
        }

        public void Dispose() => _ = ClusApi.CloseClusterNotifyPort(_port);

        public IEnumerable<EventRow> Take()
        {
            while (true)
            {
                uint size = (uint)_value.Length,
                    length = (uint)_name.Length,
                    id = length,
                    parent = length,
                    type = length;
                if (
                    ClusApi.GetClusterNotifyV2(
                        _port,
                        out _,
                        out ClusApi.NotifyFilter told,
                        _value,
                        ref size,
                        _unused,
                        ref id,
                        _unused,
                        ref parent,
                        _name,
                        ref length,
                        _unused,
                        ref type,
                        0
                    ) != ClusApi.Success
                )
                    yield break;
                // A notification about the cluster's own properties has no name.
                string name = length > 0 ? new string(_name, 0, (int)length) : new Cluster(_place.Cluster).ObjectName;
                foreach (var kind in Table.Where(row => row.Type == told.Type && (row.Filter & told.Flags) != 0))
                    yield return Located(
                        name,
                        new EventRow(_place, "root/MSCluster", "MSCluster_Event" + kind.Class)
                        {
                            ["EventTypeMajor"] = 0,
                            ["EventTypeMinor"] = kind.Change,
                            ["EventObjectName"] = name,
                            ["EventObjectType"] = kind.Subject,
                            ["EventObjectPath"] =
                                $"MSCluster_{Subjects[kind.Subject]}.Name="
                                + $"\"{name.Replace("\\", "\\\\").Replace("\"", "\\\"")}\"",
                            ["EventNewState"] = kind.Class.EndsWith("StateChange", StringComparison.Ordinal)
                                ? (object)BitConverter.ToUInt32(_value, 0)
                                : null,
                        }
                    );
            }
        }

        private EventRow Located(string name, EventRow row)
        {
            try
            {
                if (row.Class.Property("EventGroup") != null)
                    row["EventGroup"] = name = new ClusterResource(name, _place.Cluster).OwnerGroup.ObjectName;
                if (row.Class.Property("EventNode") != null)
                    row["EventNode"] = new ClusterGroup(name, _place.Cluster).OwnerNode.ObjectName;
            }
            catch (ClusterCmdletException)
            {
                // The object was deleted after the event, so it has no group or node.
            }
            return row;
        }
    }

    /// <summary>__InstanceOperationEvent and its subclasses. The WITHIN interval is in simulated time.</summary>
    internal sealed class InstanceEvents : IEventSource
    {
        private readonly CimPlace _place;
        private readonly CimQuery _query;
        private Dictionary<string, CimInstance> _seen;
        private TimeSpan _seenAt;

        internal InstanceEvents(CimPlace place, CimQuery query)
        {
            _place = place;
            _query = query;
            Look();
        }

        public void Dispose() { }

        private void Look()
        {
            _seen = CimQuery
                .Of(_query.Target, null, null)
                .Run(_place, null, false, false)
                .GroupBy(one => one.Path)
                .ToDictionary(same => same.Key, same => same.First());
            _seenAt = Library.Time;
        }

        private static bool Same(object a, object b) =>
            a is CimInstance one && b is CimInstance other
                ? one.CimInstanceProperties.Count == other.CimInstanceProperties.Count
                    && one.CimInstanceProperties.All(property => Same(property.Value, other[property.Name]))
                : StructuralComparisons.StructuralEqualityComparer.Equals(a, b);

        private EventRow Event(string what, CimInstance target, CimInstance previous = null) =>
            new EventRow(_place, _query.Target.Space, $"__Instance{what}Event")
            {
                ["TargetInstance"] = target,
                ["PreviousInstance"] = previous,
            };

        public IEnumerable<EventRow> Take()
        {
            if ((Library.Time - _seenAt).TotalSeconds < _query.Within)
                yield break;
            Dictionary<string, CimInstance> before = _seen;
            Look();
            foreach (KeyValuePair<string, CimInstance> now in _seen)
                if (!before.TryGetValue(now.Key, out CimInstance previous))
                    yield return Event("Creation", now.Value);
                else if (!Same(previous, now.Value))
                    yield return Event("Modification", now.Value, previous);
            foreach (string path in before.Keys.Except(_seen.Keys))
                yield return Event("Deletion", before[path]);
        }
    }
}
