// Reports answers that are not modelled to the library's record of gaps (docs/gaps.md).
#nullable enable
using System.Runtime.InteropServices;
using System.Text;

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
    }

    public static class Gaps
    {
        [DllImport(ClusApi.Library)]
        private static extern void WsfcsimNoteGap(byte[] kind, byte[] name, byte[]? place);

        /// <summary>Counts one use of something that is not modelled, at the current place in the script.</summary>
        public static void Record(GapKind kind, string name) =>
            WsfcsimNoteGap(Utf8(kind.ToString().ToLowerInvariant()), Utf8(name), null);

        private static byte[] Utf8(string text) => Encoding.UTF8.GetBytes(text + "\0");
    }
}
