// Names the sandbox in the error of a connection that fails there. Send-MailMessage and the web cmdlets copy the
// message of the socket's exception, so they stay PowerShell's own, and still reach a listener inside the sandbox.
#nullable enable
using System;
using System.Net.Sockets;
using System.Runtime.ExceptionServices;

namespace Wsfcsim
{
    internal static class SandboxNetwork
    {
        private const string Explanation =
            ". The sandbox has no network, and reaches only its own listeners. "
            + "To use your network, give wsfcsim the option --unconfined";

        internal static void Watch()
        {
            if (Environment.GetEnvironmentVariable("WSFCSIM_SANDBOX") != null)
                AppDomain.CurrentDomain.FirstChanceException += Explain;
        }

        // An exception is reported again each time that it is rethrown. Without .NET's field, it keeps its message.
        private static void Explain(object? sender, FirstChanceExceptionEventArgs thrown)
        {
            if (
                thrown.Exception is SocketException failure
                && IsUnreachable(failure.SocketErrorCode)
                && failure.TargetSite?.DeclaringType != typeof(Windows.HostDns) // that is the simulated network
                && typeof(Exception).GetField("_message", RunningScript.AnyMember) is { } field
                && field.GetValue(failure) is string message
                && !message.EndsWith(Explanation, StringComparison.Ordinal)
            )
                field.SetValue(failure, message + Explanation);
        }

        private static bool IsUnreachable(SocketError error) =>
            error
                is SocketError.ConnectionRefused
                    or SocketError.NetworkUnreachable
                    or SocketError.HostUnreachable
                    or SocketError.AddressNotAvailable
                    or SocketError.HostNotFound
                    or SocketError.TryAgain
                    or SocketError.NoData;
    }
}
