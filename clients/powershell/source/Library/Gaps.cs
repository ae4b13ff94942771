// Reports answers that are not modelled to the library's record of gaps (docs/gaps.md).
#nullable enable
using System;
using System.Linq;
using System.Management.Automation;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    /// <summary>The record shows these names in lower case.</summary>
    public enum GapKind
    {
        /// <summary>Named as Get-VMVideo.</summary>
        Command,

        /// <summary>Named as Get-VM -Credential.</summary>
        Parameter,

        /// <summary>Named as VirtualMachine.SizeOfSystemFiles.</summary>
        Property,

        /// <summary>Named as Win32_PageFileUsage.</summary>
        Class,

        /// <summary>Named as MSCluster_Cluster.Rename.</summary>
        Method,

        /// <summary>A value that nobody has set, such as a load, or a list that is empty only here.</summary>
        Value,
        Module,
        Path,

        /// <summary>Any other part of Windows, such as an event log or a service.</summary>
        Feature,

        /// <summary>A known difference from Windows, named as in sim/requests/differences.def.</summary>
        Behaviour,
    }

    public static class Gaps
    {
        [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
        private delegate void PlaceFinder(IntPtr place, uint size);

        [DllImport(ClusApi.Library)]
        private static extern void WsfcsimNoteGap(byte[] kind, byte[] name, byte[] place);

        [DllImport(ClusApi.Library)]
        private static extern void WsfcsimFindPlacesWith(PlaceFinder finder);

        [DllImport(ClusApi.Library)]
        private static extern void WsfcsimJudgeGapsBy(byte[] strict, byte[] allowed, bool isAtPrompt);

        // A field, so that the delegate lives as long as the library can call it.
        private static readonly PlaceFinder Finder = WritePlace;

        /// <summary>Counts one use of something that is not modelled, at the current place in the script.</summary>
        public static void Record(GapKind kind, string name) =>
            Note(kind.ToString().ToLowerInvariant(), name, ScriptPlace.Current());

        /// <summary>Gives an object of a script module its type name, and the gaps of that type.</summary>
        public static void AddLacking(PSObject shown, string typeName)
        {
            shown.TypeNames.Insert(0, typeName);
            PropertyGaps.AddLacking(shown);
        }

        internal static void Note(string kind, string name, string place)
        {
            if (Library.IsRehearsal && kind is not ("behaviour" or "used stand-in" or "displayed error"))
                ShownErrors.ExcuseLine(place);
            RealFolderGuard.NoteGap(kind, name);
            SendPolicy(); // the script may have set a variable since
            WsfcsimNoteGap(Utf8(kind), Utf8(name), Utf8(place));
        }

        /// <summary>Whether the processes that this one starts add their gaps to the same record.</summary>
        internal static bool AreShared =>
            !string.IsNullOrEmpty(Environment.GetEnvironmentVariable("WSFCSIM_GAP_FILE"))
            || !string.IsNullOrEmpty(Environment.GetEnvironmentVariable("WSFCSIM_SERVER"));

        /// <summary>Starts to watch the whole process. Call it once, when the library has been located.</summary>
        internal static void Watch()
        {
            try
            {
                WsfcsimFindPlacesWith(Finder);
            }
            catch (ClusterCmdletException)
            {
                return; // the first cmdlet reports that the library cannot be loaded
            }
            SendPolicy();
            RunningTest.Watch();
            AppDomain.CurrentDomain.ProcessExit += (sender, e) =>
            {
                StrayPaths.FindWritten();
                SendPolicy();
            };
            StrayPaths.Watch();
            MissingNames.Watch();
            WindowsLibraries.Watch();
            PrivateMembers.Check();
        }

        /// <summary>For a process that goes on to another command.</summary>
        internal static void EndCommand()
        {
            StrayPaths.FindWritten();
            StrayPaths.Watch();
        }

        private static void WritePlace(IntPtr place, uint size)
        {
            SendPolicy();
            byte[] text = Utf8(ScriptPlace.Current());
            if (text.Length <= size)
                Marshal.Copy(text, 0, place, text.Length);
        }

        // A session at a prompt is no test, so it only lists its gaps.
        private static void SendPolicy() =>
            WsfcsimJudgeGapsBy(
                Utf8(Environment.GetEnvironmentVariable("WSFCSIM_STRICT") ?? (ConsolePrompt.IsShown ? "0" : "")),
                Utf8(Environment.GetEnvironmentVariable("WSFCSIM_ALLOW_GAP") ?? ""),
                ConsolePrompt.IsShown
            );

        internal static byte[] Utf8(string text) => Encoding.UTF8.GetBytes(text.Replace('\0', '?') + "\0");

        /// <summary>Windows' cmdlets take many CIM instances as input that ours do not.</summary>
        internal static void RecordInput(PSObject input, string cmdlet)
        {
            string type = input.TypeNames[0];
            if (type.Contains("CimInstance#"))
                Record(GapKind.Feature, $"{type.Split('/', '#').Last()} | {cmdlet}");
        }
    }
}
