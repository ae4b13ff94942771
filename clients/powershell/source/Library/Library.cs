// Loads libclusapi, opens the simulated cluster of this process, and runs scenario commands in it.
using System;
using System.Collections.Generic;
using System.Globalization;
using System.IO;
using System.Linq;
using System.Management.Automation.Runspaces;
using System.Reflection;
using System.Runtime.ExceptionServices;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    public static class Library
    {
        internal static readonly object Lock = new object();
        private static string _path;
        private static bool _open;

        /// <summary>The folder of the modules.</summary>
        internal static string Modules { get; private set; }

        /// <summary>
        /// Chooses the library file: WSFCSIM_LIBRARY, else the first existing candidate, else the installed one.
        /// </summary>
        public static void Locate(string modules, IEnumerable<string> candidates)
        {
            lock (Lock)
            {
                if (_path != null)
                    return;
                Modules = modules;
                MarkSession();
                _path = Variable("WSFCSIM_LIBRARY") ?? candidates.FirstOrDefault(File.Exists) ?? Installed;
                NativeLibrary.SetDllImportResolver(typeof(Library).Assembly, Resolve);
                Gaps.Watch();
            }
        }

        // Child processes, such as those of Start-Job, inherit this variable. A cluster of their own is a gap.
        private static void MarkSession()
        {
            string own = Environment.ProcessId.ToString(CultureInfo.InvariantCulture),
                before = Variable("WSFCSIM_SESSION");
            _startedByAnother = before != null && before != own;
            Environment.SetEnvironmentVariable("WSFCSIM_SESSION", own);
        }

        private static bool _startedByAnother;
        private static string _warning;

        /// <summary>Returns the pending warning, or null, and clears it so that it is shown only once.</summary>
        internal static string TakeWarning() => System.Threading.Interlocked.Exchange(ref _warning, null);

        internal static void Warn(string text) =>
            _warning = _warning == null || _warning == text ? text : _warning + "\n" + text;

        private static IntPtr _library;

        internal static string Installed =>
            RuntimeInformation.IsOSPlatform(OSPlatform.Windows) ? "clusapi.dll"
            : RuntimeInformation.IsOSPlatform(OSPlatform.OSX) ? "libclusapi.0.dylib"
            : "libclusapi.so.0";

        private static IntPtr Resolve(string name, Assembly assembly, DllImportSearchPath? search)
        {
            if (name != ClusApi.Library)
                return IntPtr.Zero;
            try
            {
                // Load only once: a rebuilt file would load as a second library with a separate cluster.
                if (_library == IntPtr.Zero)
                    _library = NativeLibrary.Load(_path);
                return _library;
            }
            catch (Exception e) when (e is DllNotFoundException or BadImageFormatException)
            {
                throw new ClusterCmdletException(
                    $"The library of the simulated cluster ({_path}) cannot be loaded: "
                        + "build the project or install the package wsfcsim.",
                    e
                );
            }
        }

        /// <summary>Loads "clusapi" or "resutils" for a script's own imports. Returns zero for other names.</summary>
        internal static IntPtr LoadForScript(string name)
        {
            if (name != "clusapi" && name != "resutils")
                return IntPtr.Zero;
            // libresutils uses the libclusapi that is already loaded, so both see the session's cluster.
            IntPtr clusapi = Resolve(ClusApi.Library, null, null);
            if (name == "clusapi")
                return clusapi;
            // A sandbox has only the files with the full version, such as libclusapi.so.0.6.0.
            string sibling = Path.GetFileName(_path).StartsWith(Installed, StringComparison.Ordinal)
                ? Path.GetFileName(_path)
                : Installed;
            string file = Path.Combine(Path.GetDirectoryName(_path), sibling.Replace("clusapi", name));
            return NativeLibrary.TryLoad(file, out IntPtr library) ? library : IntPtr.Zero; // the caller records a gap
        }

        /// <summary>Counts calls to the library. Cached values are stale when it changes.</summary>
        internal static long Calls { get; private set; }

        /// <summary>The local node: that of the current remote script block, otherwise COMPUTERNAME.</summary>
        public static string Computer
        {
            get
            {
                lock (Lock)
                {
                    if (!_open || _early != null)
                        Begin();
                    int visit = Visits.FindIndex(one => one.Key == Runspace.DefaultRunspace);
                    return (
                        visit >= 0 ? Visits[visit].Value
                        : Visits.Count > 0 ? _home
                        : Variable("COMPUTERNAME")
                    ) ?? "localhost";
                }
            }
        }

        /// <summary>The host outside remote blocks, or null. Unlike Computer, it does not open a cluster.</summary>
        internal static string SessionHost
        {
            get
            {
                lock (Lock)
                    return Visits.Count > 0 ? _home : Variable("COMPUTERNAME");
            }
        }

        /// <summary>The node on which this runspace runs a remote script block, or null.</summary>
        internal static string Visited
        {
            get
            {
                lock (Lock)
                    return Visits.Find(one => one.Key == Runspace.DefaultRunspace).Value;
            }
        }

        // All runspaces share COMPUTERNAME. It names the node of the newest remote script block, and is restored from
        // _home when the last block ends.
        private static readonly List<KeyValuePair<Runspace, string>> Visits =
            new List<KeyValuePair<Runspace, string>>();
        private static string _home;

        /// <summary>Assigns a runspace to a node. A null node ends the assignment.</summary>
        public static void Visit(Runspace runspace, string node)
        {
            lock (Lock)
            {
                if (Visits.Count == 0)
                    _home = Variable("COMPUTERNAME");
                Visits.RemoveAll(one => one.Key == runspace);
                if (node != null)
                    Visits.Add(new KeyValuePair<Runspace, string>(runspace, node));
                BeOn(Visits.Count > 0 ? Visits.Last().Value : _home);
            }
        }

        // A session runs on the host that --node names. If a new cluster has none, it runs on the first node.
        private static void BeOnOwnNode()
        {
            string first = Variable("WSFCSIM_NODE") is string named ? HostFacts.Find(named)?.Name : null;
            try
            {
                first ??= ClusterHandle.NamesOf(null, ClusApi.EnumNode).FirstOrDefault();
            }
            catch (ClusterCmdletException)
            {
                first = Hosts.All.FirstOrDefault()?.Name; // there are hosts, and no cluster yet
            }
            BeOn(first);
            HostFacts host = first == null ? null : HostFacts.Find(first);
            HostVariables.Set("UserDnsDomain", host?.Domain.ToUpperInvariant());
            HostVariables.Set("UserDomain", host?.NetBiosDomain);
        }

        /// <summary>The folder that stands for the drive C: of the session's host.</summary>
        public static string MakeDrive() => Directory.CreateDirectory(HostFolders.Drive(null, 'C')).FullName;

        /// <summary>Sets COMPUTERNAME.</summary>
        public static void BeOn(string node) => HostVariables.Set("ComputerName", node);

        /// <summary>Whether a simulated host has this name, in the cluster or not.</summary>
        public static bool IsHost(string name) => IsValid("show node " + Lines.Quote(name));

        private static bool IsValid(string line)
        {
            try
            {
                Run(line);
                return true;
            }
            catch (ClusterCmdletException)
            {
                return false;
            }
        }

        /// <summary>Opens the cluster that the WSFCSIM_* variables describe, unless one is already open.</summary>
        public static void Begin()
        {
            lock (Lock)
            {
                Calls++;
                if (IsRehearsal)
                    Rehearsal.CountRead();
                RecordSeparateCluster();
                if (_early != null && _early != Described)
                    _open = false;
                _early = null;
                if (_open)
                    return;
                using var own = new OwnRequests();
                if (ClusApi.WsfcsimIsAttached() || Variable("WSFCSIM_SERVER") != null)
                {
                    Attach();
                    BeOnNamedNode();
                    return;
                }
                _isSeparate = _startedByAnother && (IsJob || Variable("WSFCSIM_DB") == null);
                if (IsJob && StandInFile.Name == "") // otherwise every job imports the modules, and only a use counts
                    RecordSeparateCluster();
                bool isSeparate = _isSeparate;
                _isSeparate = false; // opening is no use
                Open(Variable("WSFCSIM_SCENARIO"), Variable("WSFCSIM_DB"), Variable("WSFCSIM_CLOCK"));
                BeOnNamedNode();
                _isSeparate = isSeparate;
            }
        }

        /// <summary>Start-Job starts pwsh with -s.</summary>
        internal static bool IsJob => Environment.GetCommandLineArgs().ElementAtOrDefault(1) == "-s";

        // On Windows, a job or a second pwsh sees the same cluster as its caller.
        private static bool _isSeparate;

        private static void RecordSeparateCluster()
        {
            if (!_isSeparate)
                return;
            _isSeparate = false;
            Gaps.Record(GapKind.Feature, "the session's cluster in " + (IsJob ? "a job" : "another process"));
            Warn(
                "This process has a simulated cluster of its own. "
                    + "Changes made here are not visible in the session that started it."
            );
        }

        // `wsfcsim powershell --node` sets this variable. With a wrong name no cmdlet may run on another host.
        private static void BeOnNamedNode()
        {
            string name = Variable("WSFCSIM_NODE");
            if (name == null)
                return;
            HostFacts host = HostFacts.Find(name);
            _open = host != null;
            BeOn(host?.Name ?? throw new ClusterCmdletException($"There is no host '{name}' to run this session on."));
        }

        // The library reads the environment that the process started with, which a script cannot change.
        private static void Attach()
        {
            if (!ClusApi.WsfcsimIsAttached())
                throw new ClusterCmdletException("WSFCSIM_SERVER must be set before PowerShell starts.");
            if (Variable("WSFCSIM_SCENARIO") != null || Variable("WSFCSIM_DB") != null)
                throw new ClusterCmdletException("WSFCSIM_SERVER excludes WSFCSIM_SCENARIO and WSFCSIM_DB.");
            Adopt(ClusApi.WsfcsimCommand(new byte[1]));
        }

        private static string Described =>
            string.Join("\n", Variable("WSFCSIM_SCENARIO"), Variable("WSFCSIM_DB"), Variable("WSFCSIM_CLOCK"));
        private static string _early; // the value of Described at import; null once the cluster is used

        /// <summary>
        /// Opens the cluster at import, to set COMPUTERNAME. Begin opens it again if a script changes the WSFCSIM_*
        /// variables before its first cmdlet. Returns the error message, or null.
        /// </summary>
        public static string BeginEarly()
        {
            lock (Lock)
                try
                {
                    if (_open)
                        return null;
                    Begin();
                    _early = Described;
                    return null;
                }
                catch (ClusterCmdletException e)
                {
                    return e.Message; // each cmdlet that needs the cluster tries again
                }
        }

        /// <summary>Forgets what this process knows of the server's cluster, which others may have changed.</summary>
        internal static void Reattach()
        {
            lock (Lock)
            {
                JobSteps.FailAll();
                ClusterHandle.CloseConnections();
                Visits.Clear();
                _warning = null;
                _open = false;
                BeginEarly();
            }
        }

        private static string Variable(string name)
        {
            string value = Environment.GetEnvironmentVariable(name);
            return string.IsNullOrEmpty(value) ? null : value;
        }

        /// <summary>Replaces the cluster. Without a scenario or database, opens the default cluster.</summary>
        public static Answer Open(string scenario, string database, string clock)
        {
            if (_open)
                WaitingLine.EndAll();
            lock (Lock)
                return Adopt(ClusApi.WsfcsimOpen(Utf8(scenario), Utf8(database), Utf8(clock)));
        }

        private static Answer Adopt(IntPtr answer)
        {
            lock (Lock)
            {
                using var own = new OwnRequests();
                ClusterHandle.Forget(); // even if opening failed
                CimSubscription.Forget();
                Answer read = Read(answer);
                _open = true;
                _inLab = _isSeparate = false;
                _loads = read.Loads;
                _early = null;
                HostClock.Reset(read.Time);
                HostDrives.Reset(); // first, so that changes to the old cluster's files are not applied to this one
                BeOnOwnNode();
                WSManProvider.Lists.Clear();
                HostStore.Clear();
                return read;
            }
        }

        // --- labs ---

        private static bool _inLab;
        private static long _loads;

        /// <summary>Replaces the cluster with that of a lab. The answer's output is the lab's task.</summary>
        internal static Answer OpenLab(string file)
        {
            WaitingLine.EndAll();
            lock (Lock)
            {
                Calls++;
                Answer read = Adopt(ClusApi.WsfcsimCommand(Utf8("lab " + Lines.Quote(file))));
                _inLab = true;
                return read;
            }
        }

        /// <summary>Whether a lab is running. On a server, any client may have started it.</summary>
        public static bool IsInLab => ClusApi.WsfcsimIsAttached() ? IsValid("task") : _inLab;

        /// <summary>Runs a lab command, such as hint or grade. Throws if no lab is running.</summary>
        internal static Answer RunOfLab(string line) =>
            _inLab || ClusApi.WsfcsimIsAttached()
                ? Run(line)
                : throw new ClusterCmdletException("There is no lab. Start-SimulatedLab begins one.");

        /// <summary>Reports a cmdlet to the running lab, which may forbid it but cannot see ClusAPI calls.</summary>
        internal static void Tell(string command)
        {
            string line = "# " + command.Replace('\n', ' ').Replace('\0', ' ');
            TellPlace();
            if (ClusApi.WsfcsimIsAttached()) // any client of the server may have started a lab
                TellServer(line);
            else if (_inLab)
                Run(line);
        }

        internal static readonly bool IsRehearsal = Variable("WSFCSIM_REHEARSAL") != null;

        // The findings of `wsfcsim rehearse` name the line of the script.
        private static void TellPlace()
        {
            if (IsRehearsal && ClusApi.WsfcsimIsAttached())
                Rehearsal.Observe();
        }

        private static void TellServer(string line)
        {
            lock (Lock)
            {
                Answer answer;
                try
                {
                    Begin();
                    answer = Read(ClusApi.WsfcsimCommand(Utf8(line)));
                }
                catch (ClusterCmdletException)
                {
                    return; // the cmdlet reports a lost server in its own words
                }
                if (answer.Loads == _loads)
                    return;
                // Another client has loaded a cluster, which may have other hosts and files.
                _loads = answer.Loads;
                HostClock.Reset(answer.Time);
                HostDrives.Reset();
                WSManProvider.Lists.Clear();
                HostStore.Clear();
                if (Visits.Count == 0 && Variable("WSFCSIM_NODE") == null && HostFacts.Find(Computer) == null)
                    BeOnOwnNode();
            }
        }

        /// <summary>Runs a line of the scenario language.</summary>
        public static Answer Run(string line) => Run(line, null);

        /// <summary>While the line waits, `goesOn` receives its progress. It returns false to end the wait.</summary>
        internal static Answer Run(string line, Func<string, bool> goesOn, LineWatch watch = LineWatch.Changes)
        {
            bool hasWaited = false;
            ExceptionDispatchInfo thrown = null;
            bool CallBack(IntPtr context, IntPtr progress)
            {
                hasWaited = true;
                Calls++; // time has passed
                try
                {
                    JobSteps.ResumeAll();
                    return goesOn?.Invoke(Marshal.PtrToStringUTF8(progress)) ?? true;
                }
                catch (Exception e)
                {
                    thrown = ExceptionDispatchInfo.Capture(e); // it must not unwind the library's frames
                    return false;
                }
                finally
                {
                    Calls++; // and more will pass
                }
            }

            byte[] text = Prepare(line);
            if (goesOn == null && !JobSteps.AreAnyWaiting)
                return Read(ClusApi.WsfcsimCommand(text));
            IntPtr answer = ClusApi.WsfcsimWatchCommand(text, CallBack, goesOn == null ? LineWatch.EveryJump : watch);
            if (thrown != null)
                ClusApi.WsfcsimFree(answer);
            thrown?.Throw();
            if (hasWaited)
                JobSteps.ResumeAll();
            return Read(answer);
        }

        /// <summary>What must happen before a line runs. Returns the line as the library takes it.</summary>
        internal static byte[] Prepare(string line)
        {
            Begin();
            HostDrives.Import();
            TellPlace();
            return Terminated(line);
        }

        /// <summary>Runs a line without opening a cluster, and without counting as its first use.</summary>
        internal static Answer Ask(string line) => Read(ClusApi.WsfcsimCommand(Utf8(line)));

        /// <summary>Runs a query without counting as the cluster's first use. Empty if it cannot run.</summary>
        internal static IReadOnlyList<Record> Peek(string line)
        {
            try
            {
                return Ask(line).Values;
            }
            catch (ClusterCmdletException)
            {
                return Array.Empty<Record>();
            }
        }

        public static TimeSpan Time => Run("").Time;

        /// <summary>
        /// The cluster's time, or null. Unlike Time, it neither opens a cluster nor counts as its first use.
        /// </summary>
        internal static TimeSpan? PeekTime()
        {
            try
            {
                return _open ? Read(ClusApi.WsfcsimCommand(new byte[1])).Time : (TimeSpan?)null;
            }
            catch (ClusterCmdletException)
            {
                return null;
            }
        }

        /// <summary>How far the hosts' tick count is ahead of the real one. The library counts microseconds.</summary>
        internal static TimeSpan ClockLead => new(_library == IntPtr.Zero ? 0 : 10 * ClusApi.WsfcsimClockLead());

        // PowerShell passes $null to a string parameter as "", so both mean no value.
        private static byte[] Utf8(string text) => string.IsNullOrEmpty(text) ? null : Terminated(text);

        // The library would read only up to a character 0, and run a command that nobody gave.
        private static byte[] Terminated(string text) =>
            text?.Contains('\0') == true
                ? throw new ClusterCmdletException(
                    "A text with the character 0 cannot be passed to the cluster.",
                    ClusApi.InvalidParameter
                )
                : Encoding.UTF8.GetBytes(text + "\0");

        internal static Answer Read(IntPtr answer)
        {
            if (answer == IntPtr.Zero)
                throw new InsufficientMemoryException("The simulator ran out of memory.");
            string json = Marshal.PtrToStringUTF8(answer);
            ClusApi.WsfcsimFree(answer);
            return new Answer(Record.Parse(json));
        }
    }
}
