#nullable enable
using System;

namespace Wsfcsim.Windows
{
    /// <summary>Replaces System.Diagnostics.EventLog, which scripts ask before Write-EventLog.</summary>
    public sealed class HostEventLog
    {
        public HostEventLog(params object[] arguments) => GetEventLogs(arguments);

        public static bool Exists(params string[] names) => true;

        public static bool SourceExists(params string[] names) => true;

        public static void CreateEventSource(params object[] arguments) { }

        public static void WriteEntry(params object[] arguments) { }

        public static void GetEventLogs(params object[] arguments)
        {
            Gaps.Record(GapKind.Feature, ".NET System.Diagnostics.EventLog");
            throw new NotSupportedException("Opening an event log through .NET is not modelled.");
        }
    }
}
