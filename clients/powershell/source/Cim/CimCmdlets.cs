// The cmdlets of the CimCmdlets module, which PowerShell lacks on Linux, implemented for simulated hosts.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Runtime.CompilerServices;
using Microsoft.FailoverClusters.PowerShell;
using NativeErrorCode = Microsoft.Management.Infrastructure.NativeErrorCode;

namespace Wsfcsim
{
    /// <summary>Remembers a computer name. Unlike a real session, it holds no connection.</summary>
    public sealed class CimSession
    {
        public uint Id { get; }
        public string Name { get; }
        public Guid InstanceId { get; } = Guid.NewGuid();
        public string ComputerName { get; }
        public string Protocol { get; internal set; }

        internal CimSession(uint id, string name, string computer)
        {
            Id = id;
            Name = name ?? "CimSession" + id;
            ComputerName = computer;
        }

        public void Close() => Close(this);

        public void Dispose() => Close(this);

        public bool TestConnection() => HostFacts.Connect(ComputerName)?.Powered == true;

        /// <summary>A parameter of type CimSession also takes the name of a computer.</summary>
        public static implicit operator CimSession(string computer) => Create(computer);

        public static CimSession Create(string computer) => new CimSession(0, null, computer);

        private sealed class Sessions : List<CimSession>
        {
            internal uint Last;
        }

        /// <summary>The open sessions of each runspace.</summary>
        private static readonly ConditionalWeakTable<Runspace, Sessions> Open =
            new ConditionalWeakTable<Runspace, Sessions>();
        private static Sessions Mine => Open.GetOrCreateValue(Runspace.DefaultRunspace);

        internal static IReadOnlyList<CimSession> All => Mine;

        internal static void Close(CimSession session) => Mine.Remove(session);

        internal static CimSession Make(string name, string computer, string protocol)
        {
            var session = new CimSession(++Mine.Last, name, computer) { Protocol = protocol };
            Mine.Add(session);
            return session;
        }
    }

    /// <summary>Base class of the CIM cmdlets. Reports errors with the codes that CIM uses on Windows.</summary>
    public abstract class CimCommand : PSCmdlet
    {
        protected abstract void Run();

        protected override void ProcessRecord()
        {
            Try(Run);
            if (Library.TakeWarning() is string warning)
                WriteWarning(warning);
        }

        /// <summary>Runs the action and reports a CIM or cluster error as a non-terminating error.</summary>
        internal void Try(Action action)
        {
            try
            {
                action();
            }
            catch (WildcardPatternException e)
            {
                WriteError(Record(CimError.Wrong(e.Message)));
            }
            catch (CimError e)
            {
                WriteError(Record(e));
            }
            catch (ClusterCmdletException e)
            {
                WriteError(Record(e));
            }
        }

        private static ErrorRecord Record(
            Exception e,
            string id,
            NativeErrorCode status,
            ErrorCategory category,
            object subject
        )
        {
            var exception = new Microsoft.Management.Infrastructure.CimException(e.Message, e);
            // CimException takes these from the native CIM library only, so they are members that PowerShell adds.
            PSMemberInfoCollection<PSPropertyInfo> members = PSObject.AsPSObject(exception).Properties;
            members.Add(new PSNoteProperty("NativeErrorCode", status));
            members.Add(new PSNoteProperty("StatusCode", (uint)status));
            members.Add(new PSNoteProperty("MessageId", status == NativeErrorCode.Ok ? null : id));
            return new ErrorRecord(exception, id, category, subject);
        }

        internal virtual ErrorRecord Record(CimError e) => RecordOf(e);

        internal virtual ErrorRecord Record(ClusterCmdletException e) => RecordOf(e);

        internal static ErrorRecord RecordOf(CimError e) =>
            Record(e, e.Code == 0 ? "MiClientApiError_Ok" : $"HRESULT 0x{e.Code:x8}", e.Status, e.Category, e.Subject);

        /// <summary>Reports a Win32 error as an HRESULT with FACILITY_WIN32.</summary>
        internal static ErrorRecord RecordOf(ClusterCmdletException e) =>
            Record(
                e,
                $"HRESULT 0x{(e.ErrorCode == 0 ? CimError.Failed : 0x80070000 | (uint)e.ErrorCode):x8}",
                NativeErrorCode.Failed,
                e.Category,
                null
            );

        /// <summary>Runs the action for each session or named computer, or for the local computer.</summary>
        internal void At(string[] computers, CimSession[] sessions, Action<CimPlace> action)
        {
            foreach (string computer in sessions?.Select(one => one.ComputerName) ?? computers ?? new string[] { null })
                Try(() => action(CimPlace.Of(computer)));
        }
    }
}

namespace Microsoft.Management.Infrastructure.CimCmdlets
{
    using CimClass = Wsfcsim.CimClass;
    using CimCommand = Wsfcsim.CimCommand;
    using CimError = Wsfcsim.CimError;
    using CimInstance = Wsfcsim.CimInstance;
    using CimMethods = Wsfcsim.CimMethods;
    using CimPlace = Wsfcsim.CimPlace;
    using CimQuery = Wsfcsim.CimQuery;
    using CimRow = Wsfcsim.CimRow;
    using CimRows = Wsfcsim.CimRows;
    using CimSchema = Wsfcsim.CimSchema;
    using CimSession = Wsfcsim.CimSession;

    [Cmdlet(VerbsCommon.Get, "CimInstance", DefaultParameterSetName = OfClass)]
    [Alias("gcim")]
    [OutputType("Microsoft.Management.Infrastructure.CimInstance")]
    public sealed class GetCimInstanceCommand : CimCommand
    {
        private const string OfClass = "ClassNameComputerSet",
            OfQuery = "QueryComputerSet",
            OfInstance = "CimInstanceComputerSet";

        [Parameter(Mandatory = true, Position = 0, ValueFromPipelineByPropertyName = true, ParameterSetName = OfClass)]
        public string ClassName { get; set; }

        [Parameter(Mandatory = true, ValueFromPipelineByPropertyName = true, ParameterSetName = OfQuery)]
        public string Query { get; set; }

        [Parameter(Mandatory = true, Position = 0, ValueFromPipeline = true, ParameterSetName = OfInstance)]
        [Alias("CimInstance")]
        public CimInstance InputObject { get; set; }

        [Parameter(ParameterSetName = OfClass)]
        public string Filter { get; set; }

        [Parameter(ParameterSetName = OfClass)]
        [Alias("SelectProperties")]
        public string[] Property { get; set; }

        [Parameter(ParameterSetName = OfClass)]
        public SwitchParameter KeyOnly { get; set; }

        [Parameter(ParameterSetName = OfClass)]
        [Parameter(ParameterSetName = OfQuery)]
        public SwitchParameter Shallow { get; set; }

        [Parameter(ValueFromPipelineByPropertyName = true, ParameterSetName = OfClass)]
        [Parameter(ValueFromPipelineByPropertyName = true, ParameterSetName = OfQuery)]
        public string Namespace { get; set; }

        [Parameter(ParameterSetName = OfClass)]
        [Parameter(ParameterSetName = OfQuery)]
        [ValidateSet("WQL")]
        public string QueryDialect { get; set; }

        [Parameter(ValueFromPipelineByPropertyName = true, ParameterSetName = OfClass)]
        [Parameter(ValueFromPipelineByPropertyName = true, ParameterSetName = OfQuery)]
        [Parameter(ParameterSetName = OfInstance)]
        [Alias("CN", "ServerName")]
        public string[] ComputerName { get; set; }

        [Parameter(ValueFromPipeline = true, ParameterSetName = OfClass)]
        [Parameter(ValueFromPipeline = true, ParameterSetName = OfQuery)]
        [Parameter(ParameterSetName = OfInstance)]
        public CimSession[] CimSession { get; set; }

        [Parameter]
        [Alias("OT")]
        public uint OperationTimeoutSec { get; set; }

        protected override void Run()
        {
            if (InputObject != null)
            {
                using (CimRow row = InputObject.Row ?? throw CimError.Missing(InputObject.ToString()))
                    WriteObject(row.Current().Instance().Shown);
                return;
            }
            CimQuery query =
                Query != null
                    ? CimQuery.Parse(Namespace, Query)
                    : CimQuery.Of(CimSchema.Find(Namespace, ClassName), Filter, Property);
            At(ComputerName, CimSession, place =>
            {
                foreach (CimInstance instance in query.Run(place, Namespace, Shallow, KeyOnly))
                    WriteObject(instance.Shown);
            });
        }
    }

    [Cmdlet(VerbsCommon.Get, "CimAssociatedInstance")]
    [Alias("gcai")]
    [OutputType("Microsoft.Management.Infrastructure.CimInstance")]
    public sealed class GetCimAssociatedInstanceCommand : CimCommand
    {
        [Parameter(Mandatory = true, Position = 0, ValueFromPipeline = true)]
        [Alias("CimInstance")]
        public CimInstance InputObject { get; set; }

        [Parameter(Position = 1, ValueFromPipelineByPropertyName = true)]
        public string Association { get; set; }

        [Parameter]
        public string ResultClassName { get; set; }

        [Parameter]
        public SwitchParameter KeyOnly { get; set; }

        [Parameter(ValueFromPipelineByPropertyName = true)]
        public string Namespace { get; set; }

        [Parameter]
        [Alias("CN", "ServerName")]
        public string[] ComputerName { get; set; }

        [Parameter]
        public CimSession[] CimSession { get; set; }

        [Parameter]
        [Alias("OT")]
        public uint OperationTimeoutSec { get; set; }

        protected override void Run()
        {
            if (InputObject.Row == null)
                throw CimError.Missing(InputObject.ToString());
            foreach (
                CimRow row in CimRows
                    .Related(InputObject, Association, ResultClassName, null, null)
                    .Select(one => one.Value)
            )
                using (row)
                    WriteObject(row.Instance(one => !KeyOnly || one.IsKey).Shown);
        }
    }

    [Cmdlet(VerbsLifecycle.Invoke, "CimMethod", DefaultParameterSetName = OfClass, SupportsShouldProcess = true)]
    [Alias("icim")]
    public sealed class InvokeCimMethodCommand : CimCommand
    {
        private const string OfClass = "ClassNameComputerSet",
            OfQuery = "QueryComputerSet",
            OfInstance = "CimInstanceComputerSet";

        [Parameter(Mandatory = true, Position = 0, ValueFromPipelineByPropertyName = true, ParameterSetName = OfClass)]
        [Alias("Class")]
        public string ClassName { get; set; }

        [Parameter(Mandatory = true, ValueFromPipelineByPropertyName = true, ParameterSetName = OfQuery)]
        public string Query { get; set; }

        [Parameter(Mandatory = true, Position = 0, ValueFromPipeline = true, ParameterSetName = OfInstance)]
        [Alias("CimInstance")]
        public CimInstance InputObject { get; set; }

        [Parameter(Position = 1, ValueFromPipelineByPropertyName = true)]
        public IDictionary Arguments { get; set; }

        [Parameter(Mandatory = true, Position = 2, ValueFromPipelineByPropertyName = true)]
        [Alias("Name")]
        public string MethodName { get; set; }

        [Parameter(ValueFromPipelineByPropertyName = true, ParameterSetName = OfClass)]
        [Parameter(ValueFromPipelineByPropertyName = true, ParameterSetName = OfQuery)]
        public string Namespace { get; set; }

        [Parameter]
        [Alias("CN", "ServerName")]
        public string[] ComputerName { get; set; }

        [Parameter]
        public CimSession[] CimSession { get; set; }

        [Parameter]
        [Alias("OT")]
        public uint OperationTimeoutSec { get; set; }

        private void Call(CimPlace place, CimClass type, CimInstance instance)
        {
            if (!ShouldProcess(instance?.ToString() ?? type.CimClassName, MethodName))
                return;
            var result = new PSObject();
            foreach (
                KeyValuePair<string, object> one in CimMethods.Invoke(place, type, instance, MethodName, Arguments)
            )
                result.Properties.Add(new PSNoteProperty(one.Key, one.Value));
            result.Properties.Add(new PSNoteProperty("PSComputerName", place.Name));
            const string name = "Microsoft.Management.Infrastructure.CimMethodResult";
            result.TypeNames.Insert(0, name);
            result.TypeNames.Insert(0, $"{name}#{type.CimClassName}#{MethodName}");
            WriteObject(result);
        }

        protected override void Run()
        {
            if (InputObject != null)
                Call(
                    (InputObject.Row ?? throw CimError.Missing(InputObject.ToString())).Place,
                    InputObject.Class,
                    InputObject
                );
            else if (Query != null)
                At(ComputerName, CimSession, place =>
                {
                    foreach (
                        CimInstance instance in CimQuery
                            .Parse(Namespace, Query)
                            .Run(place, Namespace, false, false)
                            .ToList()
                    )
                        Try(() => Call(place, instance.Class, instance));
                });
            else
                At(ComputerName, CimSession, place => Call(place, CimSchema.Find(Namespace, ClassName), null));
        }
    }

    [Cmdlet(VerbsCommon.Set, "CimInstance", DefaultParameterSetName = OfInstance, SupportsShouldProcess = true)]
    [Alias("scim")]
    [OutputType("Microsoft.Management.Infrastructure.CimInstance")]
    public sealed class SetCimInstanceCommand : CimCommand
    {
        private const string OfQuery = "QueryComputerSet",
            OfInstance = "CimInstanceComputerSet";

        [Parameter(Mandatory = true, Position = 0, ValueFromPipeline = true, ParameterSetName = OfInstance)]
        [Alias("CimInstance")]
        public CimInstance InputObject { get; set; }

        [Parameter(Mandatory = true, Position = 0, ValueFromPipelineByPropertyName = true, ParameterSetName = OfQuery)]
        public string Query { get; set; }

        [Parameter(ValueFromPipelineByPropertyName = true, ParameterSetName = OfInstance)]
        [Parameter(Mandatory = true, ValueFromPipelineByPropertyName = true, ParameterSetName = OfQuery)]
        [Alias("Arguments")]
        public IDictionary Property { get; set; }

        [Parameter(ValueFromPipelineByPropertyName = true, ParameterSetName = OfQuery)]
        public string Namespace { get; set; }

        [Parameter]
        [Alias("CN", "ServerName")]
        public string[] ComputerName { get; set; }

        [Parameter]
        public CimSession[] CimSession { get; set; }

        [Parameter]
        [Alias("OT")]
        public uint OperationTimeoutSec { get; set; }

        [Parameter]
        public SwitchParameter PassThru { get; set; }

        private void Write(CimInstance instance)
        {
            instance.Assign(Property);
            if (!ShouldProcess(instance.ToString()))
                return;
            instance.Store();
            if (PassThru)
                using (CimRow row = instance.Row)
                    WriteObject(row.Instance().Shown);
        }

        protected override void Run()
        {
            if (InputObject != null)
                Write(InputObject);
            else
                At(ComputerName, CimSession, place =>
                {
                    foreach (
                        CimInstance instance in CimQuery
                            .Parse(Namespace, Query)
                            .Run(place, Namespace, false, false)
                            .ToList()
                    )
                        Try(() => Write(instance));
                });
        }
    }

    [Cmdlet(VerbsCommon.Get, "CimClass")]
    [Alias("gcls")]
    [OutputType("Microsoft.Management.Infrastructure.CimClass")]
    public sealed class GetCimClassCommand : CimCommand
    {
        [Parameter(Position = 0, ValueFromPipelineByPropertyName = true)]
        public string ClassName { get; set; } = "*";

        [Parameter(Position = 1, ValueFromPipelineByPropertyName = true)]
        public string Namespace { get; set; }

        [Parameter(ValueFromPipelineByPropertyName = true)]
        public string MethodName { get; set; }

        [Parameter(ValueFromPipelineByPropertyName = true)]
        public string PropertyName { get; set; }

        [Parameter(ValueFromPipelineByPropertyName = true)]
        [Alias("CN", "ServerName")]
        public string[] ComputerName { get; set; }

        [Parameter(ValueFromPipeline = true)]
        public CimSession[] CimSession { get; set; }

        [Parameter]
        [Alias("OT")]
        public uint OperationTimeoutSec { get; set; }

        private static bool Fits(string pattern, IEnumerable<string> names) =>
            pattern == null || names.Any(new WildcardPattern(pattern, WildcardOptions.IgnoreCase).IsMatch);

        protected override void Run() => At(ComputerName, CimSession, place =>
            {
                List<CimClass> found = Wsfcsim.StandIn.All(Wsfcsim.StandInKind.Class, ClassName).Any()
                    ? new() { CimSchema.Find(Namespace, ClassName) }
                    : CimSchema
                        .Classes(Namespace, ClassName)
                        .Concat(Wsfcsim.StandInRow.NewClasses(Namespace))
                        .Where(one => Fits(ClassName, new[] { one.CimClassName }))
                        .ToList();
                if (found.Count == 0 && !WildcardPattern.ContainsWildcardCharacters(ClassName))
                    throw CimError.AboutClass(Namespace, ClassName, CimError.Missing(ClassName));
                foreach (
                    CimClass one in found.Where(one =>
                        Fits(MethodName, one.CimClassMethods.Select(method => method.Name))
                        && Fits(PropertyName, one.CimClassProperties.Select(property => property.Name))
                    )
                )
                    WriteObject(one.Shown);
            });
    }

    public sealed class CimSessionOptions
    {
        internal string Protocol { get; set; }
    }

    /// <summary>The protocol is recorded, but makes no difference to a simulated host.</summary>
    [Cmdlet(VerbsCommon.New, "CimSessionOption")]
    [Alias("ncso")]
    public sealed class NewCimSessionOptionCommand : CimCommand
    {
        [Parameter(Mandatory = true, Position = 0, ValueFromPipelineByPropertyName = true)]
        [ValidateSet("Dcom", "Default", "Wsman")]
        public string Protocol { get; set; }

        protected override void Run() =>
            WriteObject(new CimSessionOptions { Protocol = CimSchema.Same(Protocol, "Dcom") ? "DCOM" : "WSMAN" });
    }

    [Cmdlet(VerbsCommon.New, "CimSession")]
    [Alias("ncms")]
    [OutputType("Microsoft.Management.Infrastructure.CimSession")]
    public sealed class NewCimSessionCommand : CimCommand
    {
        [Parameter(Position = 0, ValueFromPipelineByPropertyName = true)]
        [Alias("CN", "ServerName")]
        [ValidateNotNullOrEmpty]
        public string[] ComputerName { get; set; } = { "localhost" };

        [Parameter(Position = 1)]
        [Credential]
        public PSCredential Credential { get; set; }

        [Parameter(ValueFromPipelineByPropertyName = true)]
        public string Name { get; set; }

        // A simulated host takes every kind of authentication, on any port.
        [Parameter(ValueFromPipelineByPropertyName = true)]
        [ValidateSet("Default", "Digest", "Negotiate", "Basic", "Kerberos", "NtlmDomain", "CredSsp")]
        public string Authentication { get; set; }

        [Parameter(ValueFromPipelineByPropertyName = true)]
        public string CertificateThumbprint { get; set; }

        [Parameter(ValueFromPipelineByPropertyName = true)]
        public uint Port { get; set; }

        [Parameter]
        public SwitchParameter SkipTestConnection { get; set; }

        [Parameter(ValueFromPipelineByPropertyName = true)]
        public CimSessionOptions SessionOption { get; set; }

        [Parameter]
        [Alias("OT")]
        public uint OperationTimeoutSec { get; set; }

        protected override void Run()
        {
            foreach (string computer in ComputerName)
                Try(() =>
                {
                    if (!SkipTestConnection)
                        CimPlace.Of(computer);
                    WriteObject(CimSession.Make(Name, computer, SessionOption?.Protocol ?? "WSMAN"));
                });
        }
    }

    /// <summary>Base class of the cmdlets that select sessions by ID, name or computer.</summary>
    public abstract class CimSessionCommand : CimCommand
    {
        protected const string ByComputer = "ComputerNameSet",
            ById = "SessionIdSet",
            ByInstance = "InstanceIdSet",
            ByName = "NameSet";

        [Parameter(Mandatory = true, Position = 0, ValueFromPipelineByPropertyName = true, ParameterSetName = ById)]
        public uint[] Id { get; set; }

        [Parameter(Mandatory = true, ValueFromPipelineByPropertyName = true, ParameterSetName = ByInstance)]
        public Guid[] InstanceId { get; set; }

        [Parameter(Mandatory = true, ValueFromPipelineByPropertyName = true, ParameterSetName = ByName)]
        public string[] Name { get; set; }

        internal IEnumerable<CimSession> Find(string[] computers) =>
            Id != null ? Find("Id", Id, (one, id) => one.Id == id)
            : InstanceId != null ? Find("InstanceId", InstanceId, (one, id) => one.InstanceId == id)
            : Name != null
                ? Find("Name", Name, (one, name) =>
                    new WildcardPattern(name, WildcardOptions.IgnoreCase).IsMatch(one.Name)
                )
            : computers != null ? Find("ComputerName", computers, (one, name) => CimSchema.Same(one.ComputerName, name))
            : CimSession.All.ToList();

        private List<CimSession> Find<T>(string what, IEnumerable<T> wanted, Func<CimSession, T, bool> fits)
        {
            var all = new List<CimSession>();
            foreach (T one in wanted)
            {
                List<CimSession> found = CimSession.All.Where(session => fits(session, one)).ToList();
                if (found.Count == 0 && !WildcardPattern.ContainsWildcardCharacters(one.ToString()))
                    WriteError(Record(CimError.NoSession(what, one.ToString())));
                all.AddRange(found);
            }
            return all;
        }
    }

    [Cmdlet(VerbsCommon.Get, "CimSession", DefaultParameterSetName = ByComputer)]
    [Alias("gcms")]
    [OutputType("Microsoft.Management.Infrastructure.CimSession")]
    public sealed class GetCimSessionCommand : CimSessionCommand
    {
        [Parameter(Position = 0, ValueFromPipelineByPropertyName = true, ParameterSetName = ByComputer)]
        [Alias("CN", "ServerName")]
        public string[] ComputerName { get; set; }

        protected override void Run() => WriteObject(Find(ComputerName), true);
    }

    [Cmdlet(VerbsCommon.Remove, "CimSession", DefaultParameterSetName = Itself, SupportsShouldProcess = true)]
    [Alias("rcms")]
    public sealed class RemoveCimSessionCommand : CimSessionCommand
    {
        private const string Itself = "CimSessionSet";

        [Parameter(Mandatory = true, Position = 0, ValueFromPipeline = true, ParameterSetName = Itself)]
        public CimSession[] CimSession { get; set; }

        [Parameter(
            Mandatory = true,
            Position = 0,
            ValueFromPipelineByPropertyName = true,
            ParameterSetName = ByComputer
        )]
        [Alias("CN", "ServerName")]
        public string[] ComputerName { get; set; }

        protected override void Run()
        {
            foreach (
                CimSession session in (CimSession ?? Find(ComputerName)).Where(one => ShouldProcess(one.Name)).ToList()
            )
                Wsfcsim.CimSession.Close(session);
        }
    }
}
