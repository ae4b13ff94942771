// Catches what the file of stand-ins writes to the console, past PowerShell's streams. Other threads write as before.
#nullable enable
using System;
using System.Diagnostics;
using System.IO;
using System.Linq;
using System.Reflection;
using System.Text;

namespace Wsfcsim
{
    internal sealed class ConsoleGuard : TextWriter
    {
        private static readonly object Lock = new();
        private readonly TextWriter _console;

        private ConsoleGuard(TextWriter console) => (_console, NewLine) = (console, console.NewLine);

        internal static void Install()
        {
            lock (Lock)
            {
                Wrap("s_out", Console.Out);
                Wrap("s_error", Console.Error);
            }
        }

        // After Console.SetOut, a new OutputEncoding would no longer reopen the stream. A kept PowerShell needs that.
        private static void Wrap(string field, TextWriter console)
        {
            if (console is not ConsoleGuard)
                typeof(Console)
                    .GetField(field, BindingFlags.NonPublic | BindingFlags.Static)
                    ?.SetValue(null, new ConsoleGuard(console));
        }

        private TextWriter For(string? text)
        {
            if (!StandInFile.IsRunning)
                return _console;
            // Only a terminal shows progress, and a file must not be wrong only there.
            if (!new StackTrace().GetFrames().Any(frame => frame.GetMethod()?.Name == "WriteProgress"))
                StandInFile.Reject(text);
            return Null;
        }

        public override Encoding Encoding => _console.Encoding;

        public override void Flush() => _console.Flush();

        public override void Write(char value) => Write(value.ToString());

        public override void Write(char[] buffer, int index, int count) =>
            For(new string(buffer, index, count)).Write(buffer, index, count);

        public override void Write(string? value) => For(value).Write(value);

        public override void WriteLine() => For("").WriteLine();

        public override void WriteLine(string? value) => For(value).WriteLine(value);
    }
}
