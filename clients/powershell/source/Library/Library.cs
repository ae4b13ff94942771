// Where libclusapi.so is, and the simulated world behind it.
using System;
using System.Collections.Generic;
using System.Globalization;
using System.IO;
using System.Linq;
using System.Management.Automation.Runspaces;
using System.Reflection;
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

        /// <summary>Says which file the library is; the one that is named, the first of them that exists, else the installed one.</summary>
        public static void Locate(string modules, IEnumerable<string> candidates)
        {
            lock (Lock)
            {
                if (_path != null)
                    return;
                Modules = modules;
                MarkSession();
                _path = Variable("WSFCSIM_LIBRARY") ?? candidates.FirstOrDefault(File.Exists) ?? Installed;
                // .NET Standard 2.0 does not declare NativeLibrary; every PowerShell 7 has it.
                Type native = Type.GetType(
                    "System.Runtime.InteropServices.NativeLibrary, System.Runtime.InteropServices",
                    true
                );
                Type resolver = Type.GetType(
                    "System.Runtime.InteropServices.DllImportResolver, System.Runtime.InteropServices",
                    true
                );
                _load = native.GetMethod("Load", new[] { typeof(string) });
                native
                    .GetMethod("SetDllImportResolver")
                    .Invoke(
                        null,
                        new object[]
                        {
                            typeof(Library).Assembly,
                            Delegate.CreateDelegate(
                                resolver,
                                typeof(Library).GetMethod(nameof(Resolve), BindingFlags.NonPublic | BindingFlags.Static)
                            ),
                        }
                    );
            }
        }

        // Processes that this one starts inherit the mark: Start-Job's, and another pwsh.
        private static void MarkSession()
        {
            string own = System.Diagnostics.Process.GetCurrentProcess().Id.ToString(CultureInfo.InvariantCulture),
                before = Variable("WSFCSIM_SESSION");
            _startedByAnother = before != null && before != own;
            Environment.SetEnvironmentVariable("WSFCSIM_SESSION", own);
        }

        private static bool _startedByAnother;
        private static string _warning;

        /// <summary>Said once, by the cmdlet that needs the cluster first; null after that.</summary>
        internal static string TakeWarning() => System.Threading.Interlocked.Exchange(ref _warning, null);

        private static MethodInfo _load;
        private static IntPtr _library;

        private static string Installed =>
            RuntimeInformation.IsOSPlatform(OSPlatform.Windows) ? "clusapi.dll"
            : RuntimeInformation.IsOSPlatform(OSPlatform.OSX) ? "libclusapi.0.dylib"
            : "libclusapi.so.0";

        private static IntPtr Resolve(string name, Assembly assembly, DllImportSearchPath? search)
        {
            if (name != ClusApi.Library)
                return IntPtr.Zero;
            try
            {
                // Once: a file that was built anew would be another library, with a cluster of its own.
                if (_library == IntPtr.Zero)
                    _library = (IntPtr)_load.Invoke(null, new object[] { _path });
                return _library;
            }
            catch (TargetInvocationException e)
            {
                throw new ClusterCmdletException(
                    $"The library of the simulated cluster ({_path}) cannot be loaded: build the project or install the package wsfcsim.",
                    e.InnerException
                );
            }
        }

        /// <summary>How often somebody asked the cluster something: what was read before may be old.</summary>
        internal static long Calls { get; private set; }

        /// <summary>The node that this runspace stands for: COMPUTERNAME, as scripts have it, unless it runs a block on another.</summary>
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

        /// <summary>The node that this runspace runs a block on; null: none.</summary>
        internal static string Visited
        {
            get
            {
                lock (Lock)
                    return Visits.Find(one => one.Key == Runspace.DefaultRunspace).Value;
            }
        }

        // The environment is the process's: it names the node of the block that began last, and then the session's again.
        private static readonly List<KeyValuePair<Runspace, string>> Visits =
            new List<KeyValuePair<Runspace, string>>();
        private static string _home;

        /// <summary>A runspace stands for a node from now on; null: no longer.</summary>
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

        // Environment variables have one spelling on Linux, and scripts have several.
        private static void BeOnFirstNode()
        {
            string first;
            try
            {
                first = ClusterHandle.NamesOf(null, ClusApi.EnumNode).FirstOrDefault();
            }
            catch (ClusterCmdletException)
            {
                first = Hosts.All.FirstOrDefault()?.Name; // there are hosts, and no cluster yet
            }
            BeOn(first);
        }

        /// <summary>What stands for C:.  It goes with the process, unless something was written there.</summary>
        public static string MakeDrive()
        {
            string folder = Path.Combine(
                Path.GetTempPath(),
                "wsfcsim-" + System.Diagnostics.Process.GetCurrentProcess().Id
            );
            Directory.CreateDirectory(folder);
            AppDomain.CurrentDomain.ProcessExit += (sender, e) =>
            {
                if (Directory.Exists(folder) && !Directory.EnumerateFileSystemEntries(folder).Any())
                    Directory.Delete(folder);
            };
            return folder;
        }

        /// <summary>The session stands for this node from now on.</summary>
        public static void BeOn(string node)
        {
            foreach (string name in new[] { "COMPUTERNAME", "ComputerName", "computername" })
                Environment.SetEnvironmentVariable(name, node);
        }

        /// <summary>Whether a simulated host has this name, in the cluster or not.</summary>
        public static bool IsHost(string name)
        {
            try
            {
                Run("show node " + Lines.Quote(name));
                return true;
            }
            catch (ClusterCmdletException)
            {
                return false;
            }
        }

        /// <summary>Opens the cluster that the environment of this session describes, unless there is one.</summary>
        public static void Begin()
        {
            lock (Lock)
            {
                Calls++;
                if (_early != null && _early != Described)
                    _open = false;
                _early = null;
                if (_open)
                    return;
                Open(Variable("WSFCSIM_SCENARIO"), Variable("WSFCSIM_DB"), Variable("WSFCSIM_CLOCK"));
                if (_startedByAnother)
                    _warning =
                        "This process has a simulated cluster of its own. The session that started it sees nothing of what is done here.";
            }
        }

        private static string Described =>
            string.Join("\n", Variable("WSFCSIM_SCENARIO"), Variable("WSFCSIM_DB"), Variable("WSFCSIM_CLOCK"));
        private static string _early; // what the environment described at the import, until the cluster is used

        /// <summary>At the import, so that COMPUTERNAME is there.  A script may still set the variables before its first cmdlet.</summary>
        public static void BeginEarly()
        {
            lock (Lock)
                try
                {
                    if (_open)
                        return;
                    Begin();
                    _early = Described;
                }
                catch (ClusterCmdletException)
                {
                    // The first cmdlet that needs the cluster says why there is none.
                }
        }

        private static string Variable(string name)
        {
            string value = Environment.GetEnvironmentVariable(name);
            return string.IsNullOrEmpty(value) ? null : value;
        }

        /// <summary>Replaces the cluster of this process; null and null: the small lab.</summary>
        public static Answer Open(string scenario, string database, string clock)
        {
            lock (Lock)
            {
                IntPtr answer = ClusApi.WsfcsimOpen(Utf8(scenario), Utf8(database), Utf8(clock));
                ClusterHandle.Forget(); // in any case
                CimSubscription.Forget();
                Answer read = Read(answer);
                _open = true;
                _inLab = false;
                _early = null;
                HostClock.Reset(read.Time);
                BeOnFirstNode();
                return read;
            }
        }

        // --- labs ---

        private static bool _inLab;

        /// <summary>Replaces the cluster by a lab's; the output is the task.</summary>
        internal static Answer OpenLab(string file)
        {
            lock (Lock)
            {
                Calls++;
                IntPtr answer = ClusApi.WsfcsimCommand(Utf8("lab " + Lines.Quote(file)));
                ClusterHandle.Forget(); // in any case
                CimSubscription.Forget();
                Answer read = Read(answer);
                _open = _inLab = true;
                _early = null;
                HostClock.Reset(read.Time);
                BeOnFirstNode();
                return read;
            }
        }

        /// <summary>A line about the lab.</summary>
        internal static Answer RunOfLab(string line) =>
            _inLab ? Run(line) : throw new ClusterCmdletException("There is no lab. Start-SimulatedLab begins one.");

        /// <summary>A lab may forbid a command: it hears of those that reach the cluster by ClusAPI.</summary>
        internal static void Tell(string command)
        {
            if (_inLab)
                Run("# " + command.Replace('\n', ' '));
        }

        /// <summary>Runs a line of the scenario language.</summary>
        public static Answer Run(string line)
        {
            Begin();
            return Read(ClusApi.WsfcsimCommand(Encoding.UTF8.GetBytes(line + "\0")));
        }

        public static TimeSpan Time => Run("").Time;

        /// <summary>The cluster's time, or null. Unlike Time, it neither opens a cluster nor counts as its first use.</summary>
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

        // $null is "" for a method's text.
        private static byte[] Utf8(string text) =>
            string.IsNullOrEmpty(text) ? null : Encoding.UTF8.GetBytes(text + "\0");

        private static string TakeText(IntPtr answer)
        {
            if (answer == IntPtr.Zero)
                throw new OutOfMemoryException();
            int length = 0;
            while (Marshal.ReadByte(answer, length) != 0)
                length++;
            var bytes = new byte[length];
            Marshal.Copy(answer, bytes, 0, length);
            ClusApi.WsfcsimFree(answer);
            return Encoding.UTF8.GetString(bytes);
        }

        private static Answer Read(IntPtr answer) => new Answer(Json.Read(TakeText(answer)));
    }
}
