// What [Diagnostics.Stopwatch] means in a rehearsal: it follows the clock of the hosts, as Get-Date does.
#nullable enable
using System;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;

namespace Wsfcsim.Windows
{
    public sealed class HostStopwatch : Stopwatch
    {
        private TimeSpan _earlier;
        private DateTime? _started;

        public new bool IsRunning => _started != null;
        public new TimeSpan Elapsed => _earlier + (_started is DateTime started ? Now - started : TimeSpan.Zero);
        public new long ElapsedMilliseconds => (long)Elapsed.TotalMilliseconds;
        public new long ElapsedTicks => (long)(Elapsed.TotalSeconds * Frequency);

        private static DateTime Now => HostClock.Now().ToUniversalTime();

        [SuppressMessage("Naming", "CA1711", Justification = "It is the name in .NET.")]
        public static new HostStopwatch StartNew() => new() { _started = Now };

        public new void Start() => _started ??= Now;

        public new void Stop() => (_earlier, _started) = (Elapsed, null);

        public new void Reset() => (_earlier, _started) = (TimeSpan.Zero, null);

        public new void Restart() => (_earlier, _started) = (TimeSpan.Zero, Now);

        public override string ToString() => Elapsed.ToString();
    }
}
