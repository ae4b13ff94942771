// The CIM classes of a simulated host, read from data/Cim/*.csv, and the errors of CIM requests.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using CimFlags = Microsoft.Management.Infrastructure.CimFlags;
using CimType = Microsoft.Management.Infrastructure.CimType;
using NativeErrorCode = Microsoft.Management.Infrastructure.NativeErrorCode;

namespace Wsfcsim
{
    /// <summary>A CIM error, with the message and code that Windows reports.</summary>
    internal sealed class CimError : Exception
    {
        internal const uint Failed = 0x80041001,
            NotFound = 0x80041002,
            InvalidNamespace = 0x8004100e,
            InvalidClass = 0x80041010,
            InvalidQuery = 0x80041017,
            NotSupported = 0x8004100c,
            OfClient = 0,
            NoAnswer = 0x80338126,
            NameNotResolved = 0x803381b9;

        internal uint Code { get; }
        internal ErrorCategory Category { get; }

        /// <summary>The target object of the error record, or null.</summary>
        internal string Subject { get; }

        /// <summary>The CIM status that corresponds to the WMI code.</summary>
        internal NativeErrorCode Status =>
            Code switch
            {
                OfClient => NativeErrorCode.Ok,
                NotFound => NativeErrorCode.NotFound,
                InvalidNamespace => NativeErrorCode.InvalidNamespace,
                InvalidClass => NativeErrorCode.InvalidClass,
                InvalidQuery => NativeErrorCode.InvalidQuery,
                NotSupported => NativeErrorCode.NotSupported,
                _ => NativeErrorCode.Failed,
            };

        private CimError(string sentence, uint code, ErrorCategory category, string subject)
            : base(sentence)
        {
            Code = code;
            Category = category;
            Subject = subject;
        }

        /// <summary>Also records a gap, because other products add namespaces to a real host.</summary>
        internal static CimError NoSpace(string space, string name)
        {
            Gaps.Record(GapKind.Class, CimSchema.Plain(space));
            return new CimError("Invalid namespace ", InvalidNamespace, ErrorCategory.MetadataError, $"{space}:{name}");
        }

        // WMI's messages end with a space.
        internal static CimError NoClass(string space, string name) =>
            new CimError("Invalid class ", InvalidClass, ErrorCategory.MetadataError, space + ":" + name);

        internal static CimError Query() =>
            new CimError("Invalid query ", InvalidQuery, ErrorCategory.InvalidArgument, null);

        internal static CimError Missing(string what) =>
            new CimError("Not found ", NotFound, ErrorCategory.ObjectNotFound, what);

        internal static CimError NoKey(CimClass type, string key) =>
            Wrong($"The {type.CimClassName} cannot be identified: expected a value for its key {key}.");

        internal static CimError NoMethod(string name, string type) =>
            new CimError($"Method \"{name}\" not found", NotFound, ErrorCategory.ObjectNotFound, type);

        internal static CimError Unwritable(string property, object instance) =>
            new CimError(
                $"Could not modify readonly property '{property}' of object '{instance}'.",
                OfClient,
                ErrorCategory.NotSpecified,
                null
            );

        internal static CimError NoProperty(string property, object instance) =>
            new CimError(
                $"Unable to add property '{property}' to input object '{instance}'. "
                    + "The class schema does not contain the property.",
                OfClient,
                ErrorCategory.NotSpecified,
                null
            );

        /// <summary>Also records the gap.</summary>
        private static CimError NotModelled(GapKind kind, string name, string subject, string target)
        {
            Gaps.Record(kind, name);
            return new CimError(subject + " is not modelled.", NotSupported, ErrorCategory.NotImplemented, target);
        }

        internal static CimError NotModelled(string method, string type) =>
            NotModelled(GapKind.Method, $"{type}.{method}", $"The method {method} of {type}", type);

        internal static CimError NotModelled(string keyword) =>
            NotModelled(GapKind.Feature, "WQL " + keyword, "The WQL keyword " + keyword, keyword);

        /// <summary>"Not modelled" if Windows has the class, and otherwise `unknown`.</summary>
        internal static CimError AboutClass(string space, string name, CimError unknown) =>
            WindowsCatalog.HasClass(CimSchema.Plain(space ?? CimSchema.DefaultSpace), name)
                ? UnmodelledClass(name)
                : unknown;

        internal static CimError UnmodelledClass(string name) =>
            NotModelled(GapKind.Class, name, "The class " + name, name);

        /// <summary>"Not modelled" if the class has the property on Windows, and otherwise `unknown`.</summary>
        internal static CimError AboutProperty(CimClass type, string name, CimError unknown) =>
            type.UnmodelledProperties.FirstOrDefault(one => CimSchema.Same(one, name)) is string property
                ? NotModelled(
                    GapKind.Property,
                    $"{type.CimClassName}.{property}",
                    $"The property {property} of {type.CimClassName}",
                    property
                )
                : unknown;

        internal static CimError NoSession(string what, string value) =>
            new CimError(
                $"Could not find CimSession with the given {what} = {value}",
                OfClient,
                ErrorCategory.ObjectNotFound,
                value
            );

        internal static CimError Wrong(string sentence) =>
            new CimError(sentence, Failed, ErrorCategory.InvalidArgument, null);

        internal static CimError Silent(string computer) =>
            new CimError(
                $"WinRM cannot complete the operation. The computer '{computer}' does not answer.",
                NoAnswer,
                ErrorCategory.ConnectionError,
                computer
            );

        internal static CimError Unknown(string computer) =>
            new CimError(
                $"The WinRM client cannot process the request because the server name '{computer}' cannot be resolved.",
                NameNotResolved,
                ErrorCategory.ConnectionError,
                computer
            );
    }

    /// <summary>A property of a class, or a parameter of a method.</summary>
    public sealed class CimDeclaration
    {
        public string Name { get; }
        public CimType CimType { get; }
        public CimFlags Flags { get; }

        /// <summary>The class that a reference leads to.</summary>
        public string ReferenceClassName { get; }

        /// <summary>The name of a cluster property, or of a value that CimRows.cs computes.</summary>
        internal string Source { get; }
        internal bool IsKey => (Flags & CimFlags.Key) != 0;
        internal bool IsWritable => (Flags & CimFlags.ReadOnly) == 0;
        internal bool IsOutput => (Flags & CimFlags.Out) != 0;

        internal CimDeclaration(string name, string type, CimFlags flags, string source)
        {
            Name = name;
            Flags = flags;
            Source = source == "" ? name : source;
            string[] parts = type.Split(':');
            ReferenceClassName = parts.Length > 1 ? parts[1] : null;
            CimType = Words.TryGetValue(parts[0], out CimType its)
                ? its
                : Enum.Parse<CimType>(parts[0].Replace("[]", "Array"), true);
        }

        private static readonly Dictionary<string, CimType> Words = new Dictionary<string, CimType>
        {
            ["object"] = CimType.Instance,
            ["object[]"] = CimType.InstanceArray,
            ["ref"] = CimType.Reference,
        };

        public override string ToString() => Name;
    }

    public sealed class CimMethod
    {
        public string Name { get; }
        public CimType ReturnType { get; }
        public IReadOnlyList<CimDeclaration> Parameters { get; }

        /// <summary>The implementation, in the notation of CimMethods; empty if it is not modelled.</summary>
        internal string Work { get; }

        /// <summary>An output parameter and the property that supplies it, as in NodeNames=OwnerNodes.</summary>
        internal string[] Results { get; }

        internal CimMethod(string name, string parameters, string work, string results)
        {
            Name = name;
            Work = work;
            string[] words = results.Split(' ');
            ReturnType =
                words.Length > 1 ? new CimDeclaration("", words[0], CimFlags.None, "").CimType : CimType.Unknown;
            Results = words.Last().Split('=');
            Parameters = parameters
                .Split(';', StringSplitOptions.RemoveEmptyEntries)
                .Select(text => text.Split(' '))
                .Select(word => new CimDeclaration(
                    word.Last(),
                    word[word.Length - 2],
                    CimFlags.Parameter | (word.Length > 2 ? CimFlags.Out : CimFlags.In),
                    ""
                ))
                .ToList();
        }

        public override string ToString() => Name;
    }

    /// <summary>A CIM class, with the member names of Microsoft.Management.Infrastructure.CimClass.</summary>
    public sealed class CimClass
    {
        internal CimClass Parent { get; }

        /// <summary>The kind of object that its instances represent; empty for an abstract class.</summary>
        internal string Instances { get; }
        internal List<CimDeclaration> Own { get; } = new List<CimDeclaration>();
        internal List<CimMethod> Methods { get; } = new List<CimMethod>();
        private List<CimDeclaration> _all;
        private PSObject _shown;
        internal PSObject Shown => _shown ?? (_shown = CimValues.Show(this));

        public string CimClassName { get; }
        public string CimSuperClassName => Parent?.CimClassName;
        public CimSystemProperties CimSystemProperties { get; }
        public IReadOnlyList<CimDeclaration> CimClassProperties =>
            _all
            ?? (
                _all = (Parent?.CimClassProperties ?? Array.Empty<CimDeclaration>())
                    .Where(inherited => !Own.Exists(one => one.Name == inherited.Name))
                    .Concat(Own)
                    .ToList()
            );
        public IReadOnlyList<CimMethod> CimClassMethods => Methods;

        internal CimClass(string space, string name, CimClass parent, string instances)
        {
            Parent = parent;
            Instances = instances;
            CimClassName = name;
            CimSystemProperties = new CimSystemProperties(space, name, null);
        }

        internal string Space => CimSystemProperties.Namespace;
        internal IEnumerable<CimClass> Chain => Parent == null ? new[] { this } : new[] { this }.Concat(Parent.Chain);

        internal bool Is(string name) => Chain.Any(one => CimSchema.Same(one.CimClassName, name));

        internal CimDeclaration Property(string name) =>
            CimClassProperties.FirstOrDefault(one => CimSchema.Same(one.Name, name));

        private string[] _unmodelled;

        /// <summary>The further properties that the class has on Windows.</summary>
        internal string[] UnmodelledProperties =>
            _unmodelled ??= WindowsCatalog.Properties(CimClassName).Where(name => Property(name) == null).ToArray();

        /// <summary>Whether Windows may have this property, although the class does not declare it here.</summary>
        internal bool Lacks(string name) =>
            Property(name) == null
            && (
                Instances == StandInRow.Instances
                || UnmodelledProperties.Concat(StandInProperties.Names(CimClassName)).Contains(name, StandIn.AnyCase)
            );

        /// <summary>On Windows this class has no key, because it has only one instance.</summary>
        internal bool IsSingleton => CimClassName == "Win32_OperatingSystem";

        internal bool IsAssociation => Own.Count(one => one.CimType == CimType.Reference && one.IsKey) == 2;

        public override string ToString() => Space + ":" + CimClassName;
    }

    public sealed class CimSystemProperties
    {
        public string Namespace { get; }
        public string ServerName { get; }
        public string ClassName { get; }
        public string Path => null; // also null in real CIM sessions

        internal CimSystemProperties(string space, string name, string server)
        {
            Namespace = space;
            ClassName = name;
            ServerName = server;
        }
    }

    internal static partial class CimSchema
    {
        internal const string DefaultSpace = "root/cimv2";

        /// <summary>The classes of each namespace. root and root/cimv2 exist even without classes.</summary>
        private static readonly Dictionary<string, List<CimClass>> Spaces = Read();

        internal static bool Same(string a, string b) => string.Equals(a, b, StringComparison.OrdinalIgnoreCase);

        private static IEnumerable<string[]> Rows(string table) =>
            table
                .Split(new[] { '\r', '\n' }, StringSplitOptions.RemoveEmptyEntries)
                .Skip(1)
                .Select(line => line.Split(','));

        private static Dictionary<string, List<CimClass>> Read()
        {
            var spaces = new Dictionary<string, List<CimClass>>(StringComparer.OrdinalIgnoreCase)
            {
                ["root"] = new List<CimClass>(),
                [DefaultSpace] = new List<CimClass>(),
            };
            foreach (string[] row in Rows(ClassesTable))
            {
                if (!spaces.TryGetValue(row[0], out List<CimClass> space))
                    spaces[row[0]] = space = new List<CimClass>();
                space.Add(new CimClass(row[0], row[1], space.Find(one => one.CimClassName == row[2]), row[3]));
            }
            foreach (string[] row in Rows(PropertiesTable))
                spaces[row[0]]
                    .Find(one => one.CimClassName == row[1])
                    .Own.Add(
                        new CimDeclaration(
                            row[2],
                            row[3],
                            CimFlags.Property
                                | (row[4] == "key" ? CimFlags.Key : 0)
                                | (row[4] == "write" ? 0 : CimFlags.ReadOnly),
                            row[5]
                        )
                    );
            foreach (string[] row in Rows(MethodsTable))
                spaces
                    .Values.SelectMany(space => space)
                    .First(one => one.CimClassName == row[0])
                    .Methods.Add(new CimMethod(row[1], row[2], row[3], row[4]));
            foreach (CimClass type in spaces.Values.SelectMany(space => space))
            {
                var known = type.Chain.SelectMany(one => one.Methods).Select(one => one.Name).ToList();
                foreach (
                    string name in WindowsCatalog
                        .Methods(type.CimClassName)
                        .Except(known, StringComparer.OrdinalIgnoreCase)
                )
                    type.Methods.Add(new CimMethod(name, "", "", ""));
            }
            return spaces;
        }

        /// <summary>Normalises a namespace: \\NODE1\root\MSCluster becomes root/MSCluster.</summary>
        internal static string Plain(string space)
        {
            string plain = space.Replace('\\', '/');
            if (plain.StartsWith("//", StringComparison.Ordinal))
                plain = plain.Substring(plain.IndexOf('/', 2) + 1);
            return plain.Trim('/');
        }

        internal static IReadOnlyList<CimClass> Classes(string space, string about = "") =>
            Spaces.TryGetValue(Plain(space ?? DefaultSpace), out List<CimClass> all)
                ? all
                : throw (
                    WindowsCatalog.HasNamespace(Plain(space))
                        ? CimError.AboutClass(space, about == "" || about == null ? Plain(space) : about, null)
                        : CimError.NoSpace(space, about)
                );

        internal static CimClass Find(string space, string name) =>
            (
                Spaces.TryGetValue(Plain(space ?? DefaultSpace), out List<CimClass> all)
                    ? all.Find(one => Same(one.CimClassName, name))
                    : null
            )
            ?? StandInRow.ClassOf(Plain(space ?? DefaultSpace), name)
            ?? Classes(space, name).FirstOrDefault(one => Same(one.CimClassName, name)) // checks the namespace
            ?? throw CimError.AboutClass(space, name, CimError.NoClass(space ?? DefaultSpace, name));
    }
}
