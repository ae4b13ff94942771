// The names and messages of Win32 error codes. compile.ps1 generates the table from model/state/status.def.
using System;

namespace Wsfcsim
{
    internal static partial class Win32Status
    {
        internal static string Describe(int status, string reason = null) =>
            All.TryGetValue(status, out string[] its)
                ? $"{reason ?? its[1]} ({Symbol(its[0])}, {status})"
                : $"Win32 error {status}";

        // The name of the constant in winerror.h.
        private static string Symbol(string name) =>
            name.StartsWith("RPC_", StringComparison.Ordinal) || name.StartsWith("EPT_", StringComparison.Ordinal)
                ? name
                : "ERROR_" + name;
    }
}
