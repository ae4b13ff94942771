// Get-WmiObject, which was removed from PowerShell 7 but which many scripts still call. It returns the instances of
// Get-CimInstance with the members of System.Management.ManagementObject.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;
using CimException = Microsoft.Management.Infrastructure.CimException;
using CimFlags = Microsoft.Management.Infrastructure.CimFlags;

namespace Wsfcsim
{
    public sealed class ManagementObject
    {
        private CimInstance _instance;
        private PSObject _shown;
        private readonly Func<CimDeclaration, bool> _wanted;

        /// <summary>A key that the query did not select. The object then has no path.</summary>
        private readonly string _missingKey;

        /// <summary>`selected` lists the properties to expose; null exposes all.</summary>
        internal ManagementObject(CimInstance instance, IReadOnlyCollection<string> selected)
        {
            _instance = instance;
            _wanted = property => selected == null || selected.Any(name => CimSchema.Same(name, property.Name));
            bool selectsPath = selected?.Intersect(["__PATH", "__RELPATH"], StandIn.AnyCase).Any() == true;
            if (!selectsPath && !Class.IsSingleton)
                _missingKey = instance.Keys.FirstOrDefault(key => !_wanted(key.Declaration))?.Name;
        }

        /// <summary>The instance, for a request that WMI addresses by the object's path.</summary>
        private CimInstance Addressed => _missingKey == null ? _instance : throw CimError.NoKey(Class, _missingKey);

        private CimClass Class => _instance.Class;
        private string Space => Class.Space.Replace('/', '\\');

        /// <summary>The full object path, such as \\NODE1\root\MSCluster:MSCluster_Node.Name="NODE1".</summary>
        public override string ToString() =>
            _missingKey != null ? "" : $"\\\\{_instance.CimSystemProperties.ServerName}\\{Space}:{_instance.Path}";

        private IEnumerable<PSPropertyInfo> Properties
        {
            get
            {
                List<CimProperty> own = _instance.CimInstanceProperties.Where(one => _wanted(one.Declaration)).ToList();
                bool isWhole = _missingKey == null && _instance.Keys.Any(key => key.Value != null);
                yield return new PSNoteProperty("__GENUS", 2);
                yield return new PSNoteProperty("__CLASS", Class.CimClassName);
                yield return new PSNoteProperty("__SUPERCLASS", Class.CimSuperClassName);
                yield return new PSNoteProperty("__DYNASTY", Class.Chain.Last().CimClassName);
                yield return new PSNoteProperty("__RELPATH", isWhole ? _instance.Path : null);
                yield return new PSNoteProperty("__PROPERTY_COUNT", own.Count);
                yield return new PSNoteProperty(
                    "__DERIVATION",
                    Class.Chain.Skip(1).Select(one => one.CimClassName).ToArray()
                );
                yield return new PSNoteProperty("__SERVER", _instance.CimSystemProperties.ServerName);
                yield return new PSNoteProperty("__NAMESPACE", Space);
                yield return new PSNoteProperty("__PATH", isWhole ? ToString() : null);
                foreach (CimProperty property in own)
                    yield return property.Value is CimInstance other
                        // WMI shows a reference as a path.
                        ? new PSNoteProperty(property.Name, other.Row == null ? other.Shown : (object)other.Path)
                    : property.Value is DateTime date && _instance.Row is FactRow or StandInRow
                        ? new PSNoteProperty(property.Name, ConvertFromDateTime(date))
                    : new CimMember(property, _instance);
                yield return new PSNoteProperty("PSComputerName", _instance.CimSystemProperties.ServerName);
            }
        }

        internal PSObject Shown
        {
            get
            {
                if (_shown != null)
                    return _shown;
                _shown = new PSObject(this);
                _shown.TypeNames.Insert(0, "System.Management.ManagementObject");
                foreach (CimClass one in Class.Chain.Reverse())
                    _shown.TypeNames.Insert(0, $"System.Management.ManagementObject#{Space}\\{one.CimClassName}");
                foreach (PSPropertyInfo property in Properties)
                    _shown.Properties.Add(property, true);
                CimValues.AddUnmodelled(_shown, _instance);
                PropertyGaps.AddGaps(
                    _shown,
                    Class.CimClassName,
                    WindowsCatalog.Properties(nameof(ManagementObject)).Where(name => _shown.Properties[name] == null)
                );
                foreach (CimMethod method in Class.Chain.SelectMany(one => one.Methods))
                    _shown.Methods.Add(
                        new PSScriptMethod(
                            method.Name,
                            ScriptBlock.Create($"[Wsfcsim.ManagementObject]::Call($this, '{method.Name}', $args)")
                        ),
                        true
                    );
                return CimValues.ShowOnly(_shown, Properties.Select(one => one.Name));
            }
        }

        /// <summary>Calls a method with positional arguments. Returns null if the method has no output.</summary>
        public static object Call(ManagementObject target, string name, object[] arguments) =>
            Plainly(() =>
            {
                CimInstance instance = target.Addressed;
                CimMethod method = instance.Class.Chain.SelectMany(one => one.Methods).First(one => one.Name == name);
                if (method.Work == "")
                    throw CimError.NotModelled(name, instance.Class.CimClassName);
                List<CimDeclaration> inputs = method.Parameters.Where(one => (one.Flags & CimFlags.In) != 0).ToList();
                if (arguments.Length > inputs.Count)
                    throw CimError.Wrong($"{name} takes {inputs.Count} arguments: {string.Join(", ", inputs)}.");
                var given = new Hashtable();
                for (int i = 0; i < arguments.Length; i++)
                    given[inputs[i].Name] = arguments[i];
                Dictionary<string, object> results = CimMethods.Invoke(
                    instance.Row.Place,
                    instance.Class,
                    instance,
                    name,
                    given
                );
                if (results.Count == 0)
                    return null;
                var shown = new PSObject();
                foreach (KeyValuePair<string, object> one in results)
                    shown.Properties.Add(new PSNoteProperty(one.Key, one.Value));
                return (object)shown;
            });

        public object this[string name] => Shown.Properties[name]?.Value;

        public object GetPropertyValue(string name) => this[name];

        /// <summary>Writes the modified properties to the cluster.</summary>
        public void Put() =>
            Plainly(() =>
            {
                Addressed.Store();
                return 0;
            });

        /// <summary>Refreshes the properties from the cluster.</summary>
        public void Get() =>
            Plainly(() =>
            {
                using (CimRow row = Addressed.Row)
                    _instance = row.Current().Instance();
                foreach (PSPropertyInfo property in Properties)
                {
                    _shown.Properties.Remove(property.Name);
                    _shown.Properties.Add(property, true);
                }
                return 0;
            });

        /// <summary>Returns the associated objects, optionally only those of one class.</summary>
        public object[] GetRelated(string relatedClass = null) =>
            Plainly(() =>
                CimRows.Related(Addressed, null, relatedClass, null, null).Select(one => Read(one.Value)).ToArray()
            );

        public DateTime ConvertToDateTime(string text) => Windows.ManagementDateTimeConverter.ToDateTime(text);

        public string ConvertFromDateTime(DateTime date) => Windows.ManagementDateTimeConverter.ToDmtfDateTime(date);

        private static object Read(CimRow row)
        {
            using (row)
                return new ManagementObject(row.Instance(), null).Shown;
        }

        /// <summary>Rethrows errors as CimException, the type that scripts catch from Get-CimInstance.</summary>
        private static T Plainly<T>(Func<T> action)
        {
            try
            {
                return action();
            }
            catch (Exception e) when (e is CimError || e is ClusterCmdletException)
            {
                throw new CimException(e.Message, e);
            }
        }
    }
}

namespace Microsoft.PowerShell.Commands
{
    using Wsfcsim;

    [Cmdlet(VerbsCommon.Get, "WmiObject", DefaultParameterSetName = OfClass)]
    [Alias("gwmi")]
    [OutputType("System.Management.ManagementObject")]
    public sealed class GetWmiObjectCommand : CimCommand
    {
        private const string OfClass = "query",
            OfQuery = "WQLQuery",
            OfList = "list";

        [Parameter(Mandatory = true, Position = 0, ParameterSetName = OfClass)]
        [Parameter(Position = 1, ParameterSetName = OfList)]
        [Alias("ClassName")]
        public string Class { get; set; }

        [Parameter(Position = 1, ParameterSetName = OfClass)]
        public string[] Property { get; set; }

        [Parameter(ParameterSetName = OfClass)]
        public string Filter { get; set; }

        [Parameter(Mandatory = true, ParameterSetName = OfQuery)]
        public string Query { get; set; }

        [Parameter(Mandatory = true, ParameterSetName = OfList)]
        public SwitchParameter List { get; set; }

        [Parameter]
        [Alias("NS")]
        public string Namespace { get; set; } = "root\\cimv2";

        [Parameter]
        [Alias("Cn")]
        public string[] ComputerName { get; set; }

        /// <summary>Accepted and ignored: simulated hosts do not authenticate.</summary>
        [Parameter]
        [Credential]
        public PSCredential Credential { get; set; }

        [Parameter]
        public object Authentication { get; set; }

        [Parameter]
        public object Impersonation { get; set; }

        [Parameter]
        public SwitchParameter EnableAllPrivileges { get; set; }

        private string Asked =>
            Query
            ?? $"select {(Property == null ? "*" : string.Join(",", Property))} from {Class}"
                + (Filter == null ? "" : " where " + Filter);

        internal override ErrorRecord Record(CimError e)
        {
#pragma warning disable CA2201 // Scripts catch the COMException that Windows throws here.
            if (e.Category == ErrorCategory.ConnectionError)
                return new ErrorRecord(
                    new System.Runtime.InteropServices.COMException(
                        "The RPC server is unavailable. (Exception from HRESULT: 0x800706BA)",
                        unchecked((int)0x800706BA)
                    ),
                    "GetWMICOMException",
                    ErrorCategory.InvalidOperation,
                    null
                );
#pragma warning restore CA2201
            string what =
                e.Code == CimError.InvalidClass ? e.Subject.Substring(e.Subject.LastIndexOf(':') + 1)
                : e.Code == CimError.InvalidNamespace ? Namespace
                : e.Code == CimError.InvalidQuery ? Asked
                : null;
            return new ErrorRecord(
                new CimException(what == null ? e.Message : $"{e.Message}\"{what}\"", e),
                "GetWMIManagementException",
                e.Code == CimError.InvalidClass ? ErrorCategory.InvalidType
                    : e.Code == CimError.InvalidQuery || e.Code == CimError.InvalidNamespace
                        ? ErrorCategory.InvalidArgument
                    : ErrorCategory.InvalidOperation,
                null
            );
        }

        internal override ErrorRecord Record(ClusterCmdletException e) =>
            new ErrorRecord(
                new CimException(e.Message, e),
                "GetWMIManagementException",
                ErrorCategory.InvalidOperation,
                null
            );

        protected override void Run()
        {
            if (List)
            {
                var pattern = new WildcardPattern(Class ?? "*", WildcardOptions.IgnoreCase);
                IEnumerable<CimClass> classes = CimSchema
                    .Classes(Namespace)
                    .Concat(Wsfcsim.StandInRow.NewClasses(Namespace));
                foreach (CimClass one in classes.Where(one => pattern.IsMatch(one.CimClassName)))
                {
                    var shown = new PSObject();
                    shown.Properties.Add(new PSNoteProperty("Name", one.CimClassName));
                    shown.Properties.Add(new PSNoteProperty("Methods", one.CimClassMethods));
                    shown.Properties.Add(new PSNoteProperty("Properties", one.CimClassProperties));
                    WriteObject(shown);
                }
                return;
            }
            CimQuery query =
                Query != null
                    ? CimQuery.Parse(Namespace, Query)
                    : CimQuery.Of(CimSchema.Find(Namespace, Class), Filter, Property);
            At(ComputerName, null, place =>
            {
                foreach (CimInstance instance in query.Run(place, Namespace, false, false))
                    WriteObject(new ManagementObject(instance, query.Columns).Shown);
            });
        }
    }
}
