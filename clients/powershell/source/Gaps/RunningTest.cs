// Fails the running test of Pester for a gap, so that its report agrees with the exit code. Like
// Should -ErrorAction Continue, this adds an error to the test's list, and the test goes on.
#nullable enable
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Runtime.InteropServices;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class RunningTest
    {
        private const string GapId = "NotModelled";

        [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
        private delegate void TestFailer(IntPtr message, bool isGap);

        [DllImport(ClusApi.Library)]
        private static extern void WsfcsimFailTestsWith(TestFailer failer);

        // A field, so that the delegate lives as long as the library can call it.
        private static readonly TestFailer Failer = Fail;

        internal static void Watch() => WsfcsimFailTestsWith(Failer);

        // Without a text, the record was erased, and the test no longer fails for its gaps so far.
        private static void Fail(IntPtr text, bool isGap)
        {
            if (Errors() is not IList errors)
                return;
            string? message = Marshal.PtrToStringUTF8(text);
            lock (errors)
            {
                var own = errors.OfType<ErrorRecord>().Where(one => one.Exception is TestFailure).ToList();
                if (message == null)
                    own.FindAll(one => one.FullyQualifiedErrorId == GapId).ForEach(errors.Remove);
                else if (!own.Exists(one => one.Exception.Message == message))
                    errors.Add(
                        new ErrorRecord(
                            new TestFailure(message),
                            isGap ? GapId : "Failed",
                            ErrorCategory.InvalidResult,
                            null
                        )
                    );
            }
        }

        // A remote block has a runspace of its own, for which the test's runspace waits.
        private static IList? Errors() =>
            NewRunspaces.All.Prepend(Runspace.DefaultRunspace).Select(ErrorsIn).FirstOrDefault(one => one != null);

        // Pester calls each test through a block with this parameter. A module's function could not see the variable.
        private static IList? ErrorsIn(Runspace? runspace) =>
            RunningScript
                .FramesOf(runspace)
                .Select(frame =>
                    StandIn.Bare(frame.InvocationInfo?.BoundParameters.GetValueOrDefault("______parameters"))
                )
                .OfType<IDictionary>()
                .Select(test => StandIn.Bare(test["ErrorRecord"]) as IList)
                .FirstOrDefault();

        private sealed class TestFailure(string message) : Exception(message);
    }
}
