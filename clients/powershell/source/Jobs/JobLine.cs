// A line of a job that waits for the cluster. It runs the same C function as the command without -AsJob, so it needs
// a stack of its own. Its thread runs only while another thread waits for it, and never moves the clock.
#nullable enable
using System;
using System.Threading;

namespace Wsfcsim
{
    internal sealed class JobLine
    {
        private const int StackBytes = 8 << 20;

        [ThreadStatic]
        private static string? _place;

        private readonly object _turn = new();
        private bool _hasTurn = true,
            _isAbandoned;
        private IntPtr _answer;

        /// <summary>Runs the line until it waits or ends. Its gaps are recorded for `place`.</summary>
        internal JobLine(string line, string place)
        {
            byte[] text = Library.Prepare(line);
            new Thread(() => Run(text, place), StackBytes) { IsBackground = true }.Start();
            AwaitTurn(ofLine: false);
        }

        /// <summary>On the thread of a line, where the script started its job. Otherwise null.</summary>
        internal static string? Place => _place;

        internal bool HasEnded { get; private set; }

        /// <summary>Call this once, after the line has ended. It throws as Library.Run does.</summary>
        internal Answer TakeAnswer() => Library.Read(_answer);

        /// <summary>Lets the line go on if its wait is over.</summary>
        internal void Resume()
        {
            GiveTurn(toLine: true);
            AwaitTurn(ofLine: false);
        }

        /// <summary>Ends the wait. What the line has begun goes on.</summary>
        internal void Abandon()
        {
            _isAbandoned = true;
            while (!HasEnded)
                Resume();
            ClusApi.WsfcsimFree(_answer);
        }

        private void Run(byte[] text, string place)
        {
            _place = place;
            _answer = ClusApi.WsfcsimWatchCommand(text, Pause, LineWatch.Job);
            HasEnded = true;
            GiveTurn(toLine: false);
        }

        private bool Pause(IntPtr context, IntPtr progress)
        {
            GiveTurn(toLine: false);
            AwaitTurn(ofLine: true);
            return !_isAbandoned;
        }

        private void GiveTurn(bool toLine)
        {
            lock (_turn)
            {
                _hasTurn = toLine;
                Monitor.PulseAll(_turn);
            }
        }

        private void AwaitTurn(bool ofLine)
        {
            lock (_turn)
                while (_hasTurn != ofLine)
                    Monitor.Wait(_turn);
        }
    }
}
