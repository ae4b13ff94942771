// Makes PowerShell's own cmdlets read paths as Windows does: without regard to case, and with \\HOST\C$ and shares.
#nullable enable
using System;
using System.Collections;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Reflection;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    public static class WindowsPaths
    {
        private static readonly Regex Prefix = new Regex(
            @"^((Microsoft\.PowerShell\.Core\\)?FileSystem::(?=\\\\|[A-Z]:))?(\\\\[?.]\\(?=[A-Z]:))?",
            RegexOptions.IgnoreCase
        );

        // On Linux //tmp/x is a local path, so slashes begin a network path only if the share is a drive.
        private static readonly Regex NetworkPath = new Regex(
            @"^(?:\\\\(?:\?\\UNC\\)?|//(?=[^\\/]+[\\/]\w+\$))([^\\/]+)[\\/]*([^\\/]*)(.*)$",
            RegexOptions.Singleline
        );

        private static bool HasDrive(string path) =>
            path.Length >= 2 && path[1] == ':' && char.IsLetter(path[0]) && (path.Length == 2 || IsSeparator(path[2]));

        private static bool IsSeparator(char c) => c is '\\' or '/';

        /// <summary>
        /// True for \Temp, but not for a real path with replaced slashes, such as \home\me. An empty variable turns
        /// "$Root\bin\*" into \bin\*, so a real folder at the top is not enough.
        /// </summary>
        public static bool IsOnCurrentDrive(string path)
        {
            if (!HostFolders.Enabled || !path.StartsWith('\\'))
                return false;
            Match start = Regex.Match(path, @"^\\([^\\/]+)([\\/]+[^\\/*?]+([\\/]|$))?");
            string top = "/" + start.Groups[1].Value;
            bool isReal = start.Groups[2].Success
                ? Directory.Exists(top)
                : start.Success && top == Environment.CurrentDirectory;
            return !isReal && !NetworkPath.IsMatch(path);
        }

        // An existing folder wins, and Windows has no names that differ only in case.
        private static string Below(string folder, string path) =>
            folder + HostFolders.MatchCase(folder, path).Replace('\\', '/');

        /// <summary>Removes . and .. as Windows does, for which the parent of a root is the root.</summary>
        internal static string WithoutDots(string path)
        {
            var parts = new System.Collections.Generic.List<string>();
            foreach (string part in path.Split('\\', '/').Where(one => one is not ("" or ".")))
                if (part != "..")
                    parts.Add(part);
                else if (parts.Count > 0)
                    parts.RemoveAt(parts.Count - 1);
            bool isFolder = parts.Count == 0 || IsSeparator(path[path.Length - 1]);
            return string.Concat(parts.Select(part => '\\' + part)) + (isFolder ? @"\" : "");
        }

        private static string OfNetwork(Match path)
        {
            string server = path.Groups[1].Value,
                share = path.Groups[2].Value.ToUpperInvariant(),
                rest = WithoutDots(path.Groups[3].Value);
            HostFacts? host = HostFacts.Find(server);
            string? folder = share switch
            {
                "ADMIN$" => @"C:\Windows",
                "CLUSTERSTORAGE$" => @"C:\" + HostFolders.SharedVolumes,
                _ => Regex.IsMatch(share, @"^[A-Z]\$$") ? share[0] + ":" : null,
            };
            if (share is "" or "." or ".." || host?.Answers == false)
                return HostFolders.NotFound(path.Value);
            if (folder == null)
                return OfShare(host?.Name ?? server, path.Groups[2].Value, rest);
            if (host == null)
                Gaps.Record(GapKind.Path, $@"\\{server}\{share}");
            return host == null ? HostFolders.NotFound(path.Value) : OfDrive(host.Name, folder + rest);
        }

        // The cluster accepts any share for a witness or a VM, so every share exists here, too.
        private static string OfShare(string server, string share, string rest)
        {
            Gaps.Record(GapKind.Path, $@"\\{server}\{share}");
            string folder = Below(HostFolders.Server(server), "/" + share);
            HostDrives.Try(() => Directory.CreateDirectory(folder));
            return Below(folder, rest);
        }

        private static string OfDrive(string? host, string path)
        {
            if (!HostFolders.Letters.Contains(char.ToUpperInvariant(path[0])))
            {
                Gaps.Record(GapKind.Path, $@"{char.ToUpperInvariant(path[0])}:\");
                return HostFolders.NotFound(path);
            }
            HostDrives.Prepare(host);
            string real = Below(HostFolders.Drive(host, path[0]), WithoutDots(path.Substring(2)));
            WindowsFolders.RecordSystemFile(path.Substring(2), real); // without the drive, only files of VMs count
            VolumeFolders.RecordIfUnavailable(real, host);
            return real;
        }

        private static string OfRealPath(string path)
        {
            string real = path.Replace('\\', '/');
            if (!HostFolders.IsIn(real, HostFolders.Root))
                return real;
            VolumeFolders.RecordIfUnavailable(real, Library.Visited);
            return Below(HostFolders.Root, real.Substring(HostFolders.Root.Length));
        }

        /// <summary>The real path for a method of .NET, which knows no drives.</summary>
        public static string? ForDotNet(string? path)
        {
            if (string.IsNullOrEmpty(path))
                return path;
            path = Prefix.Replace(path, "");
            path = IsOnCurrentDrive(path) ? "C:" + path : path;
            Match network = NetworkPath.Match(path);
            if (!network.Success && !HasDrive(path))
                return OfRealPath(path);
            HostDrives.FollowSession();
            return network.Success ? OfNetwork(network) : OfDrive(Library.Visited, path);
        }

        /// <summary>The path for a cmdlet.  One on a PowerShell drive stays there, with the names that exist.</summary>
        internal static string ForProvider(SessionState session, string given)
        {
            if (!HostFolders.Enabled || given.Length == 0)
                return given;
            if (given.Contains("::") && Regex.IsMatch(given, @"(?i)(^|\\)Registry::HK(LM|CU|EY_LOCAL_M|EY_CURRENT_U)"))
                return new RegistryKey(given).Path;
            VolumeFolders.ImportRename();
            string path = Prefix.Replace(given, "");
            if (NetworkPath.IsMatch(path))
                return ForDotNet(path)!;
            if (IsOnCurrentDrive(path) && session.Path.CurrentLocation is { Provider.Name: "FileSystem" } here)
                given = path = (HasDrive(here.Path) ? here.Path.Substring(0, 2) : "C:") + path;
            if (path[0] == '/')
                return path.StartsWith(HostFolders.Root, StringComparison.Ordinal) ? OfRealPath(path) : given;
            if (path.IndexOf(':') < 0)
                return InFolder(session.Path.CurrentLocation.ProviderPath, path) ?? given;
            if (!HasDrive(path))
                return WindowsFolders.LogonKey(path) ?? given;
            string letter = path.Substring(0, 1).ToUpperInvariant();
            PSDriveInfo? drive = session.Drive.GetAll().FirstOrDefault(one => CimSchema.Same(one.Name, letter));
            if (drive == null)
                Gaps.Record(GapKind.Path, letter + @":\"); // only some drives of a host have files here
            if (InFolder(drive?.Root, path.Substring(2)) is not string rest)
                return given;
            WindowsFolders.RecordSystemFile($"{letter}:{rest}", drive!.Root + rest.Replace('\\', '/'));
            return $"{letter}:{rest}";
        }

        private static string? InFolder(string? folder, string path)
        {
            if (folder == null || !HostFolders.IsIn(folder, HostFolders.Root))
                return null;
            HostDrives.FollowSession();
            path = HostFolders.MatchCase(folder, path);
            VolumeFolders.RecordIfUnavailable(WithoutDots($"{folder}/{path}").Replace('\\', '/'), Library.Visited);
            return path;
        }

        /// <summary>The real path for a parameter of one of these modules' cmdlets.</summary>
        internal static string Resolve(PSCmdlet cmdlet, string path) =>
            cmdlet.GetUnresolvedProviderPathFromPSPath(ForProvider(cmdlet.SessionState, path));

        /// <summary>Lets the runspace of `commands` run a script by any Windows path to it.</summary>
        public static void FindScripts(CommandInvocationIntrinsics commands)
        {
            if (!HostFolders.Enabled)
                return;
            commands.CommandNotFoundAction ??= (sender, lookup) =>
            {
                string name = lookup.CommandName;
                if (
                    name.EndsWith(".ps1", StringComparison.OrdinalIgnoreCase)
                    && (HasDrive(name) || NetworkPath.IsMatch(name))
                    && ForDotNet(name) is string real
                    && File.Exists(real)
                )
                    lookup.Command = commands.GetCommand(real, CommandTypes.ExternalScript);
                else if (Library.IsRehearsal)
                    Rehearsal.Supply(lookup);
            };
        }

        private sealed class TransformationAttribute : ArgumentTransformationAttribute
        {
            public override object? Transform(EngineIntrinsics engineIntrinsics, object? inputData)
            {
                object? bare = inputData is PSObject wrapped ? wrapped.BaseObject : inputData;
                if (bare is string text)
                    return ForProvider(engineIntrinsics.SessionState, text) is var path && path != text
                        ? path
                        : inputData;
                if (bare is not IList list)
                    return inputData;
                object?[] given = list.Cast<object?>().ToArray(),
                    paths = Array.ConvertAll(given, one => one is IList ? one : Transform(engineIntrinsics, one));
                return paths.Zip(given, ReferenceEquals).All(same => same) ? inputData : paths;
            }
        }

        // Rename-Item accepts a full path in the item's own folder, but only in its real form.
        private sealed class NewNameAttribute : ArgumentTransformationAttribute
        {
            public override object? Transform(EngineIntrinsics engineIntrinsics, object? inputData) =>
                HostFolders.Enabled && HasDrive($"{inputData}") ? ForDotNet($"{inputData}") : inputData;
        }

        // --- installing the transformation ---

        private static readonly string[] Assemblies =
        {
            "Microsoft.PowerShell.Commands.Management",
            "Microsoft.PowerShell.Commands.Utility",
            "Microsoft.PowerShell.ConsoleHost",
        };

        private static readonly string[] Parameters =
        {
            "Path",
            "LiteralPath",
            "FilePath",
            "Destination",
            "InFile",
            "OutFile",
            "OutputAssembly",
            "OutputDirectory",
            "RedirectStandardError",
            "RedirectStandardInput",
            "RedirectStandardOutput",
            "Root",
            "WorkingDirectory",
        };

        // These work on the text of a path.
        private static readonly string[] Excluded = { "JoinPathCommand", "SplitPathCommand" };
        private static bool _installed;

        private const BindingFlags Any =
            BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static | BindingFlags.Instance;

        private static Type? Internal(string name) =>
            typeof(PSObject).Assembly.GetType("System.Management.Automation." + name);

        /// <summary>
        /// Adds the transformation to the cmdlets' parameters, for all runspaces.  Functions in front of the cmdlets
        /// would be slower, and callers that hold the cmdlet itself would bypass them.  PowerShell has no public way to
        /// do this.  If a later version lacks these members, paths keep their meaning on Linux.
        /// </summary>
        public static void Install()
        {
            lock (Parameters)
            {
                Type? metadata = Internal("InternalParameterMetadata");
                object? context = Internal("Runspaces.LocalPipeline")
                    ?.GetMethod("GetExecutionContextFromTLS", Any)
                    ?.Invoke(null, null);
                if (_installed || context == null)
                    return;
                _installed = true;
                Type[] signature = { typeof(Type), context.GetType(), typeof(bool) };
                MethodInfo? read = metadata?.GetMethod("Get", Any, null, signature, null);
                PropertyInfo? bindable = metadata?.GetProperty("BindableParameters", Any);
                if (read == null || bindable == null)
                    return;
                foreach (Type type in Assemblies.SelectMany(name => Assembly.Load(name).GetExportedTypes()))
                    if (TakesPaths(type) || type.Name == "StopProcessCommand")
                        AddTo(type, (IDictionary)bindable.GetValue(read.Invoke(null, new[] { type, context, false }))!);
            }
        }

        // Looking for a setter is several times as fast as looking for its property.
        private static bool TakesPaths(Type type) =>
            type.IsSubclassOf(typeof(Cmdlet))
            && !Excluded.Contains(type.Name)
            && Parameters.Any(name => type.GetMember("set_" + name, MemberTypes.Method, Any).Length > 0)
            && type.IsDefined(typeof(CmdletAttribute), false);

        private static void AddTo(Type type, IDictionary parameters)
        {
            foreach (object parameter in Parameters.Select(name => parameters[name]).OfType<object>())
                AddTo(parameter, new TransformationAttribute());
            if (parameters["NewName"] is object newName && !parameters.Contains("Name")) // not Rename-ItemProperty
                AddTo(newName, new NewNameAttribute());
            CmdletAttribute cmdlet = type.GetCustomAttribute<CmdletAttribute>()!;
            foreach (DictionaryEntry parameter in parameters)
                if (GuardedArguments.Of(cmdlet.VerbName + "-" + cmdlet.NounName, (string)parameter.Key) is { } guard)
                    AddTo(parameter.Value!, guard);
        }

        private static void AddTo(object parameter, ArgumentTransformationAttribute transformation)
        {
            FieldInfo? field = parameter.GetType().GetField("<ArgumentTransformationAttributes>k__BackingField", Any);
            if (field?.GetValue(parameter) is ArgumentTransformationAttribute[] others)
                field.SetValue(parameter, others.Append(transformation).ToArray());
        }
    }
}
