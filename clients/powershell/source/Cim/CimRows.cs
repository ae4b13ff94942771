// Reads and writes the values of CIM instances through the same objects that the cmdlets return.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Text;
using Microsoft.FailoverClusters.PowerShell;
using Microsoft.HyperV.PowerShell;

namespace Wsfcsim
{
    /// <summary>The computer that a CIM request is sent to.</summary>
    internal sealed class CimPlace
    {
        /// <summary>The name that the caller gave; null for the local computer.</summary>
        internal string Name { get; private set; }
        internal string Host { get; private set; }

        /// <summary>The name to pass to OpenCluster.</summary>
        internal string Cluster => Name ?? ManagementComputer.Here;

        internal static CimPlace Here => new CimPlace { Host = Library.Computer };

        /// <summary>Resolves a host name, or a cluster name to the owner of the core group.</summary>
        internal static CimPlace Of(string name)
        {
            if (string.IsNullOrEmpty(name) || name == "." || CimSchema.Same(name, "localhost"))
                return Here;
            HostFacts host = HostFacts.Connect(name) ?? throw CimError.Unknown(name);
            return host.Powered ? new CimPlace { Name = name, Host = host.Name } : throw CimError.Silent(name);
        }
    }

    /// <summary>The data source of one CIM instance. The instance keeps it to refresh its values.</summary>
    internal abstract class CimRow : IDisposable
    {
        internal CimPlace Place { get; }
        internal CimClass Class { get; }

        protected CimRow(CimPlace place, CimClass type)
        {
            Place = place;
            Class = type;
        }

        protected abstract object Get(CimDeclaration property);

        /// <summary>Releases handles and cached values. The row remains usable.</summary>
        public virtual void Dispose() { }

        /// <summary>Returns a value by its source. Associations use it to find the key of the other end.</summary>
        internal virtual object Related(string source) => null;

        /// <summary>Returns a row with the current values.</summary>
        internal virtual CimRow Current() => this;

        internal string Key =>
            Read(
                    Class.CimClassProperties.FirstOrDefault(one => one.IsKey && one.Name == "Name")
                        ?? Class.CimClassProperties.First(one => one.IsKey)
                )
                .ToString();

        internal bool IsSameAs(CimRow other) => Class == other.Class && CimSchema.Same(Key, other.Key);

        internal virtual void Write(IEnumerable<CimProperty> changes) =>
            throw CimError.Unwritable(changes.First().Name, Class.CimClassName);

        internal object Read(CimDeclaration property) =>
            property.Source == "class name"
                ? Class.CimClassName
                : CimValues.Convert(
                    property.CimType,
                    property.Source == "=false" ? false // PowerShell takes every text for true
                        : property.Source[0] == '=' ? property.Source.Substring(1)
                        : Get(property)
                );

        internal CimInstance Instance(Func<CimDeclaration, bool> wanted = null) =>
            new CimInstance(
                Class,
                this,
                Class.CimClassProperties.Select(one =>
                    wanted == null || wanted(one) ? Property(one) : new CimProperty(one, null)
                )
            );

        /// <summary>For a property that the class declares, but that has no source.</summary>
        protected object Unknown(string property) => PropertyGaps.Unknown<object>(Class.CimClassName, property);

        /// <summary>Reads a property that a query names.</summary>
        internal object ReadNamed(CimDeclaration declaration)
        {
            CimProperty property = Property(declaration);
            property.Gap?.Record();
            return property.Value;
        }

        /// <summary>The same for a property that is not declared, or that may have a stand-in.</summary>
        internal object ReadSupplied(string name)
        {
            System.Management.Automation.PSPropertyInfo member = Instance().Shown.Properties[name];
            PropertyGaps
                .Collect(() => member != null ? member.Value : Unknown(name), out object value)
                .FirstOrDefault()
                ?.Record();
            return value;
        }

        private CimProperty Property(CimDeclaration declaration)
        {
            PropertyGap source = PropertyGaps.Collect(() => Read(declaration), out object value).FirstOrDefault();
            return new CimProperty(declaration, value) { Gap = source?.As(Class.CimClassName, declaration.Name) };
        }
    }

    /// <summary>An object of the cluster.</summary>
    internal sealed class ClusterRow : CimRow
    {
        private readonly ClusterObject _object;
        private ClusterHandle _handle;
        private Dictionary<string, Property> _properties;

        private ClusterRow(CimPlace place, CimClass type, ClusterObject its)
            : base(place, type)
        {
            _object = its;
        }

        private sealed class Kinds : Dictionary<string, KeyValuePair<uint, Func<string, string, ClusterObject>>>
        {
            internal void Add(string word, uint kind, Func<string, string, ClusterObject> make) =>
                Add(word, new KeyValuePair<uint, Func<string, string, ClusterObject>>(kind, make));
        }

        /// <summary>The kinds of object, keyed by the column "instances" of data/Cim/classes.csv.</summary>
        private static readonly Kinds All = new Kinds
        {
            { "cluster", 0, (name, cluster) => new Cluster(cluster) },
            { "node", ClusApi.EnumNode, (name, cluster) => new ClusterNode(name, cluster) },
            { "group", ClusApi.EnumGroup, (name, cluster) => new ClusterGroup(name, cluster) },
            { "resource", ClusApi.EnumResource, (name, cluster) => new ClusterResource(name, cluster) },
            { "resource type", ClusApi.EnumResourceType, (name, cluster) => new ClusterResourceType(name, cluster) },
            { "network", ClusApi.EnumNetwork, (name, cluster) => new ClusterNetwork(name, cluster) },
            {
                "network interface",
                ClusApi.EnumNetworkInterface,
                (name, cluster) => new ClusterNetworkInterface(name, cluster)
            },
        };

        internal static bool Has(CimClass type) => All.ContainsKey(type.Instances);

        internal static ClusterRow Of(CimPlace place, CimClass type, string name) =>
            new ClusterRow(place, type, All[type.Instances].Value(name, place.Cluster));

        internal static IEnumerable<CimRow> Rows(CimPlace place, CimClass type)
        {
            if (place.Cluster == null)
                OwnNode.Check();
            List<string> names =
                type.Instances == "cluster"
                    ? new List<string> { null }
                    : ClusterHandle.NamesOf(place.Cluster, All[type.Instances].Key);
            return names.Select(name => Of(place, type, name));
        }

        internal ClusterObject Object => _object;
        private ClusterHandle Handle => _handle ?? (_handle = _object.Open());

        public override void Dispose()
        {
            _handle?.Dispose();
            _handle = null;
            _properties = null;
            base.Dispose();
        }

        private Dictionary<string, Property> Properties
        {
            get
            {
                if (_properties == null)
                {
                    _properties = new Dictionary<string, Property>(StringComparer.OrdinalIgnoreCase);
                    foreach (Property property in Handle.Properties(false))
                        _properties[property.Name] = property;
                }
                return _properties;
            }
        }

        private uint Word(uint code, int index = 0) => BitConverter.ToUInt32(Handle.Ask(code), 4 * index);

        private bool Has(uint characteristic) => (Word(ClusterHandle.GetCharacteristics) & characteristic) != 0;

        // CLUSCTL functions and CLUS_CHARACTERISTICS that only WMI shows
        internal const uint GetClassInfo = 0xD,
            GetRequiredDependencies = 0x11,
            IsSharedVolume = 0x2A5,
            CanBeQuorum = 1,
            DeletedWithAllNodes = 2,
            CanBeLocalQuorum = 4;

        /// <summary>Computed values, keyed by the column "source" of data/Cim/properties.csv.</summary>
        private static readonly Dictionary<string, Func<ClusterRow, object>> Sources = new Dictionary<
            string,
            Func<ClusterRow, object>
        >
        {
            ["full name"] = row => $"{row._object}.{HostFacts.Here.Domain}",
            ["flags"] = row => row.Word(ClusterHandle.GetFlags),
            ["characteristics"] = row => row.Word(ClusterHandle.GetCharacteristics),
            ["resource class"] = row => row.Word(GetClassInfo),
            ["resource subclass"] = row => row.Word(GetClassInfo, 1),
            ["quorum capable"] = row => row.Has(CanBeQuorum),
            ["local quorum capable"] = row => row.Has(CanBeLocalQuorum),
            ["deleted with all nodes"] = row => row.Has(DeletedWithAllNodes),
            ["required types"] = row => Required(row.Handle.Ask(GetRequiredDependencies)),
            ["shared volume"] = row => row.Handle.Change(IsSharedVolume, null) == ClusApi.Success,
            ["private properties"] = row => row.PrivateProperties,
            ["quorum type"] = row => "Majority",
            ["quorum number"] = row =>
                row.Witness == null ? NodeMajority
                : row.Witness.ResourceType.Equals("File Share Witness") ? ShareMajority
                : DiskMajority,
            ["quorum path"] = row => row.QuorumPath,
            ["quorum resource"] = row => row.Witness,
            ["preferred owners"] = row => ((ClusterGroup)row._object).PreferredOwners(),
            ["possible owners"] = row => ((ClusterResource)row._object).PossibleOwners(),
            ["providers"] = row =>
                ClusterHandle.Names(
                    ClusApi.ClusterResourceOpenEnum(row.Handle.Value, 1),
                    ClusApi.ClusterResourceEnum,
                    ClusApi.ClusterResourceCloseEnum
                ),
        };

        // QuorumTypeValue of MSCluster_Cluster
        private const uint NodeMajority = 1,
            ShareMajority = 2,
            DiskMajority = 3;

        protected override object Get(CimDeclaration property) => Related(property.Source);

        /// <summary>Reads the value that `source` names. Associations use it to find related objects.</summary>
        internal override object Related(string source)
        {
            if (Sources.TryGetValue(source, out Func<ClusterRow, object> special))
                return special(this);
            if (source == "Name")
                return _object.ObjectName; // needs no ClusAPI call
            if (_object.Computed(Handle, source, out object value))
                return value;
            if (!Properties.TryGetValue(_object.Source(source), out Property found))
                return Unknown(source);
            if (UnfilledProperties.GapOf(_object.GetType().Name, found, Properties.Values) is PropertyGap gap)
                PropertyGaps.Read(gap);
            return found.Value;
        }

        private ClusterResource Witness => Quorum(out _);
        private string QuorumPath
        {
            get
            {
                Quorum(out string path);
                return path;
            }
        }

        private ClusterResource Quorum(out string path)
        {
            char[] resource = new char[1024],
                device = new char[1024];
            uint length = (uint)resource.Length,
                deviceLength = (uint)device.Length;
            int status = ClusApi.GetClusterQuorumResource(
                Handle.Cluster,
                resource,
                ref length,
                device,
                ref deviceLength,
                out _
            );
            if (status != ClusApi.Success)
                throw new ClusterCmdletException("The quorum of the cluster could not be read.", status);
            path = new string(device, 0, (int)deviceLength);
            return length == 0 ? null : new ClusterResource(new string(resource, 0, (int)length), Place.Cluster);
        }

        // Extracts the resource type names from a value list. Each entry is a syntax code, a length and a value.
        private static List<string> Required(byte[] list)
        {
            const uint name = 0x40003;
            var types = new List<string>();
            for (
                int at = 0;
                at + 8 <= list.Length && BitConverter.ToUInt32(list, at) != 0;
                at += 8 + (BitConverter.ToInt32(list, at + 4) + 3) / 4 * 4
            )
                if (BitConverter.ToUInt32(list, at) == name)
                    types.Add(
                        Encoding.Unicode.GetString(list, at + 8, BitConverter.ToInt32(list, at + 4)).TrimEnd('\0')
                    );
            return types;
        }

        /// <summary>The private properties as an embedded instance, named after the resource type.</summary>
        private CimInstance PrivateProperties
        {
            get
            {
                string owner = UnfilledProperties.OwnerOf(_object);
                string type = _object is ClusterResource ? "_Resource_" + owner.Replace(' ', '_') : "";
                List<Property> all = Handle.Properties(true).ToList();
                var its = new CimClass(Class.Space, "MSCluster_Property" + type, null, "");
                its.Own.AddRange(
                    all.Select(one => new CimDeclaration(
                        one.Name,
                        CimTypeOf(one.Type),
                        one.ReadOnly
                            ? Microsoft.Management.Infrastructure.CimFlags.ReadOnly
                            : Microsoft.Management.Infrastructure.CimFlags.None,
                        ""
                    ))
                );
                return new CimInstance(
                    its,
                    null,
                    its.Own.Zip(all, (declaration, one) =>
                        new CimProperty(declaration, CimValues.Convert(declaration.CimType, one.Value))
                        {
                            Gap = UnfilledProperties.GapOf(owner, one, all),
                        }
                    )
                );
            }
        }

        private static string CimTypeOf(ClusterParameterType type)
        {
            switch (type)
            {
                case ClusterParameterType.UInt16:
                    return "uint16";
                case ClusterParameterType.UInt32:
                    return "uint32";
                case ClusterParameterType.Int32:
                    return "sint32";
                case ClusterParameterType.UInt64:
                    return "uint64";
                case ClusterParameterType.Int64:
                    return "sint64";
                case ClusterParameterType.DateTime:
                    return "datetime";
                case ClusterParameterType.StringCollection:
                    return "string[]";
                case ClusterParameterType.String:
                case ClusterParameterType.ExpandString:
                case ClusterParameterType.ExpandedString:
                    return "string";
                default:
                    return "uint8[]";
            }
        }

        /// <summary>Writes the common properties in one request, as WMI does, and then the private ones.</summary>
        internal override void Write(IEnumerable<CimProperty> changes)
        {
            string sentence = $"The properties of '{_object}' could not be set.";
            try
            {
                Set(false, changes.Where(one => !(one.Value is CimInstance)), name =>
                    Properties.TryGetValue(_object.Source(name), out Property found) ? found : null
                );
                foreach (CimInstance within in changes.Select(one => one.Value).OfType<CimInstance>())
                {
                    List<Property> there = Handle.Properties(true).ToList();
                    Set(true, within.CimInstanceProperties.Where(one => one.IsValueModified), name =>
                        there.Find(one => one.Name == name)
                    );
                }
            }
            catch (ClusterCmdletException e)
            {
                throw e.About(sentence);
            }
            finally
            {
                Dispose();
            }
        }

        private void Set(bool ofType, IEnumerable<CimProperty> changes, Func<string, Property> find)
        {
            Property[] list = changes
                .Select(change =>
                {
                    Property found = find(change.Declaration.Source)
                        ?? throw new ClusterCmdletException(null, ClusApi.InvalidParameter);
                    return new Property
                    {
                        Name = found.Name,
                        Type = found.Type,
                        Value = change.Value ?? "",
                    };
                })
                .ToArray();
            int status = list.Length == 0 ? ClusApi.Success : Handle.Set(ofType, list);
            if (status != ClusApi.Success && status != ClusApi.PropertiesStored)
                throw new ClusterCmdletException(null, status);
        }
    }

    /// <summary>A virtual machine, or for Msvm_ComputerSystem its host, too.</summary>
    internal sealed class MachineRow : CimRow
    {
        private readonly VirtualMachine _machine; // null is the host

        private MachineRow(CimPlace place, CimClass type, VirtualMachine machine)
            : base(place, type)
        {
            _machine = machine;
        }

        internal VirtualMachine Machine => _machine;

        internal static IEnumerable<CimRow> Rows(CimPlace place, CimClass type) =>
            (
                type.Instances == "computer"
                    ? new CimRow[] { new MachineRow(place, type, null) }
                    : Array.Empty<CimRow>()
            ).Concat(
                new MachineReading(" -ComputerName " + Lines.Quote(place.Host)).Machines.Select(
                    machine => new MachineRow(place, type, machine)
                )
            );

        private const ushort Fine = 2,
            Healthy = 5,
            Enabled = 2;

        private static readonly Dictionary<string, Func<VirtualMachine, object>> Sources = new Dictionary<
            string,
            Func<VirtualMachine, object>
        >
        {
            ["caption"] = machine => "Virtual Machine",
            ["description"] = machine => "Microsoft Virtual Computer System",
            ["name"] = machine => machine.Name,
            ["id"] = machine => machine.Id.ToString().ToUpperInvariant(),
            ["state"] = machine => machine.State, // VMState has the numbers of EnabledState
            ["uptime"] = machine => (ulong)(machine.Uptime ?? TimeSpan.Zero).TotalMilliseconds,
            ["memory"] = machine => (machine.MemoryAssigned ?? 0) >> 20,
            ["heartbeat"] = machine => HeartbeatOf(machine),
            ["guest os"] = machine =>
                GuestFacts.Find(machine.MachineName) is { IsReporting: true } guest ? guest.OSName : null,
            ["switches"] = machine => Adapters.Of(machine).Select(one => one.SwitchName).OfType<string>().ToArray(),
            ["subtype"] = machine => "Microsoft:Hyper-V:SubType:" + machine.Generation,
            ["health"] = machine => IsDegraded(machine) ? null : (object)Healthy,
            ["operational status"] = machine => machine.OperationalStatus.Select(status => (ushort)status).ToArray(),
            ["status descriptions"] = machine => machine.StatusDescriptions,
        };

        private static readonly Dictionary<string, object> OfHost = new Dictionary<string, object>
        {
            ["caption"] = "Hosting Computer System",
            ["description"] = "Microsoft Hosting Computer System",
            ["state"] = Enabled,
            ["health"] = Healthy,
            ["operational status"] = new[] { Fine },
            ["status descriptions"] = new[] { "Operating normally" },
        };

        // The numbers of CIM's OperationalStatus: OK, No Contact, Lost Communication and Dormant.
        private static int? HeartbeatOf(VirtualMachine machine) =>
            machine.Heartbeat switch
            {
                null or VMHeartbeatStatus.Disabled => null,
                VMHeartbeatStatus.NoContact => 12,
                VMHeartbeatStatus.LostCommunication => 13,
                VMHeartbeatStatus.Paused => 15,
                _ => Fine,
            };

        private static bool IsDegraded(VirtualMachine machine) =>
            machine.State.ToString().EndsWith("Critical", StringComparison.Ordinal);

        protected override object Get(CimDeclaration property) =>
            _machine != null
                ? Sources.TryGetValue(property.Source, out Func<VirtualMachine, object> its)
                    ? its(_machine)
                    : typeof(VirtualMachine).GetProperty(property.Source) is { } source
                        ? source.GetValue(_machine)
                        : Unknown(property.Name)
                : property.Source == "name" || property.Source == "id"
                    ? Place.Host
                    : OfHost.TryGetValue(property.Source, out object value)
                        ? value
                        : property.Name == "NumberOfNumaNodes"
                            ? Unknown(property.Name)
                            : null;
    }

    /// <summary>An instance of an association class, which links two objects.</summary>
    internal sealed class AssociationRow : CimRow
    {
        private readonly Dictionary<string, CimRow> _ends;

        private AssociationRow(CimPlace place, CimClass type, Dictionary<string, CimRow> ends)
            : base(place, type)
        {
            _ends = ends;
        }

        /// <summary>The object in a role: GroupComponent, Dependent and the like.</summary>
        internal CimRow End(CimDeclaration role) => _ends[role.Name];

        protected override object Get(CimDeclaration property) =>
            property.IsKey ? End(property).Instance(one => one.IsKey) : Unknown(property.Name);

        /// <summary>
        /// Lists an association. The key with the source "each" ranges over all objects of its class, and the source of
        /// the other key gives the objects related to each of them.
        /// </summary>
        internal static IEnumerable<CimRow> Rows(CimPlace place, CimClass type, CimRow only = null)
        {
            CimDeclaration each = type.Own.Find(one => one.Source == "each"),
                its = type.Own.Find(one => one.IsKey && one != each);
            CimClass here = CimSchema.Find(type.Space, each.ReferenceClassName),
                there = CimSchema.Find(type.Space, its.ReferenceClassName);
            ILookup<string, CimRow> facts = ClusterRow.Has(there)
                ? null
                : CimRows.Of(place, there).ToLookup(one => one.Key);
            CimRow Other(string key) => facts?[key].First() ?? ClusterRow.Of(place, there, key);
            foreach (CimRow row in only != null ? new[] { only } : CimRows.Below(place, here, false))
                using (row)
                {
                    object related = row.Related(its.Source);
                    IEnumerable<string> names =
                        related as List<string>
                        ?? (related == null ? new List<string>() : new List<string> { related.ToString() });
                    foreach (CimRow other in names.Select(Other).ToList())
                        yield return new AssociationRow(
                            place,
                            type,
                            new Dictionary<string, CimRow> { [each.Name] = row, [its.Name] = other }
                        );
                }
        }
    }

    internal static class CimRows
    {
        /// <summary>The instances of exactly this class.</summary>
        internal static IEnumerable<CimRow> Of(CimPlace place, CimClass type) =>
            type.IsAssociation ? AssociationRow.Rows(place, type)
            : ClusterRow.Has(type) ? ClusterRow.Rows(place, type)
            : FactRow.Has(type) ? FactRow.Rows(place, type)
            : type.Instances != "" ? MachineRow.Rows(place, type)
            : Array.Empty<CimRow>();

        /// <summary>The instances of the class and, unless `shallow` is set, of its subclasses.</summary>
        internal static IEnumerable<CimRow> Below(CimPlace place, CimClass type, bool shallow) =>
            (
                type.Instances == StandInRow.Instances ? Array.Empty<CimRow>()
                : shallow ? Of(place, type)
                : CimSchema
                    .Classes(type.Space)
                    .Where(one => one.Is(type.CimClassName))
                    .SelectMany(one => Of(place, one))
            ).Concat(StandInRow.Rows(place, type));

        private static bool CanBe(CimClass declared, string result) =>
            declared.Is(result) || CimSchema.Find(declared.Space, result).Is(declared.CimClassName);

        /// <summary>Returns each matching association of an instance, with the object at its other end.</summary>
        internal static IEnumerable<KeyValuePair<AssociationRow, CimRow>> Related(
            CimInstance from,
            string association,
            string result,
            string role,
            string resultRole
        )
        {
            from.RequireKeys();
            foreach (string name in new[] { association, result }.Where(name => name != null))
                CimSchema.Find(from.Class.Space, name);
            foreach (
                CimClass type in CimSchema
                    .Classes(from.Class.Space)
                    .Where(one => one.IsAssociation && (association == null || one.Is(association)))
            )
            {
                CimDeclaration[] roles = type.Own.Where(one => one.IsKey).ToArray();
                for (int i = 0; i < 2; i++)
                {
                    CimDeclaration mine = roles[i],
                        other = roles[1 - i];
                    if (
                        !from.Class.Is(mine.ReferenceClassName)
                        || !(role == null || CimSchema.Same(role, mine.Name))
                        || !(resultRole == null || CimSchema.Same(resultRole, other.Name))
                        || !(result == null || CanBe(CimSchema.Find(type.Space, other.ReferenceClassName), result))
                    )
                        continue;
                    foreach (
                        AssociationRow row in AssociationRow.Rows(
                            from.Row.Place,
                            type,
                            mine.Source == "each" ? from.Row : null
                        )
                    )
                        if (row.End(mine).IsSameAs(from.Row) && (result == null || row.End(other).Class.Is(result)))
                            yield return new KeyValuePair<AssociationRow, CimRow>(row, row.End(other));
                }
            }
        }
    }
}
