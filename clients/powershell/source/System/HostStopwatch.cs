// What [Diagnostics.Stopwatch] means in scripts: it follows the clock of the hosts, as Get-Date does.
#nullable enable
using System;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;

namespace Wsfcsim.Windows
{
    public sealed class HostStopwatch : Stopwatch
    {
        private static readonly object Gate = new();
        private static TimeSpan _now,
            _real,
            _lead; // at the last reading

        private readonly Stopwatch? _original;
        private TimeSpan _earlier;
        private TimeSpan? _started;

        public HostStopwatch() { }

        /// <summary>
        /// PowerShell converts a stopwatch of compiled code through this constructor. On Windows there is only one
        /// object, so the result reads, starts and stops the original.
        /// </summary>
        public HostStopwatch(Stopwatch original) => _original = original;

        public new bool IsRunning => _original?.IsRunning ?? _started != null;
        public new TimeSpan Elapsed =>
            _original?.Elapsed ?? _earlier + (_started is TimeSpan started ? Now - started : TimeSpan.Zero);
        public new long ElapsedMilliseconds => (long)Elapsed.TotalMilliseconds;
        public new long ElapsedTicks => ToTimestamp(Elapsed);

        /// <summary>The hosts' tick count. Reading it opens no cluster and takes no simulated time.</summary>
        internal static TimeSpan Now
        {
            get
            {
                lock (Gate)
                {
                    TimeSpan lead = Library.ClockLead,
                        real = FromTimestamp(Stopwatch.GetTimestamp());
                    long jumped = (lead - _lead).Ticks,
                        passed = (real - _real).Ticks;
                    // The result of a rehearsal must not depend on how long its commands really take.
                    _now += new TimeSpan(Library.IsRehearsal ? Math.Max(jumped, passed) : jumped + passed);
                    (_lead, _real) = (lead, real);
                    return _now;
                }
            }
        }

        private static double TicksPerTimestamp => (double)TimeSpan.TicksPerSecond / Frequency;

        private static TimeSpan FromTimestamp(long timestamp) => new((long)(timestamp * TicksPerTimestamp));

        private static long ToTimestamp(TimeSpan time) => (long)(time.Ticks / TicksPerTimestamp);

        public static new long GetTimestamp() => ToTimestamp(Now);

        public static new TimeSpan GetElapsedTime(long start) => GetElapsedTime(start, GetTimestamp());

        public static new TimeSpan GetElapsedTime(long start, long end) => FromTimestamp(end - start);

        [SuppressMessage("Naming", "CA1711", Justification = "It is the name in .NET.")]
        public static new HostStopwatch StartNew()
        {
            var watch = new HostStopwatch();
            watch.Start();
            return watch;
        }

        // Compiled code sees only the base class, which therefore runs too, in real time.
        public new void Start()
        {
            base.Start();
            _original?.Start();
            _started ??= Now;
        }

        public new void Stop()
        {
            base.Stop();
            _original?.Stop();
            (_earlier, _started) = (Elapsed, null);
        }

        public new void Reset()
        {
            base.Reset();
            _original?.Reset();
            (_earlier, _started) = (TimeSpan.Zero, null);
        }

        public new void Restart()
        {
            Reset();
            Start();
        }

        public override string ToString() => Elapsed.ToString();
    }
}
