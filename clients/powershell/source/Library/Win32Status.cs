// The names and sentences of Win32 statuses; the table is model/state/status.def.
namespace Wsfcsim
{
    internal static partial class Win32Status
    {
        internal static string Describe(int status, string reason = null) =>
            All.TryGetValue(status, out string[] its)
                ? $"{reason ?? its[1]} ({Symbol(its[0])}, {status})"
                : $"Win32 error {status}";

        // As winerror.h has it.
        private static string Symbol(string name) =>
            name.StartsWith("RPC_") || name.StartsWith("EPT_") ? name : "ERROR_" + name;
    }
}
