// Ends lines of text with CR LF for the clients of WinRM and SSH. Bytes, and text that is written without a line end,
// stay as they are.
#nullable enable
using System;
using System.IO;
using System.Text;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    internal sealed class WindowsLineEnds : TextWriter
    {
        private readonly Stream _stream;

        private WindowsLineEnds(Stream stream)
        {
            _stream = stream;
            NewLine = "\r\n";
        }

        internal static void InstallIfWanted()
        {
            if (Environment.GetEnvironmentVariable("WSFCSIM_CRLF") != "1")
                return;
            Console.SetOut(new WindowsLineEnds(Console.OpenStandardOutput()));
            Console.SetError(new WindowsLineEnds(Console.OpenStandardError()));
        }

        public override Encoding Encoding => Console.OutputEncoding;

        public override void Write(char value) => Write(value.ToString());

        // Errors of an encoded command are XML, in which the line ends are escaped.
        public override void Write(char[] buffer, int index, int count)
        {
            string text = new string(buffer, index, count);
            bool hasErrors = text.Contains("<S S=\"Error\">", StringComparison.Ordinal);
            Write(hasErrors ? Regex.Replace(text, "(?<!_x000D_)_x000A_", "_x000D__x000A_") : text);
        }

        // PowerShell's host writes a line and Environment.NewLine one after the other. ConvertTo-Json and Out-String
        // give it several lines as one text, which on Windows has CR LF inside.
        public override void Write(string? value)
        {
            string? command = value?.IndexOf('\n') >= 0 ? RunningScript.Command?.Name.ToUpperInvariant() : null;
            bool hasLines =
                command is "OUT-DEFAULT" or "OUT-HOST" or "OUT-LINEOUTPUT"
                || (ReferenceEquals(value, Environment.NewLine) && command != "WRITE-HOST");
            Put(hasLines ? Lines(value) : value);
        }

        public override void WriteLine() => WriteLine("");

        // Windows PowerShell ends the line of Write-Host with a line feed alone.
        public override void WriteLine(string? value) =>
            Put(RunningScript.Command?.Name == "Write-Host" ? value + "\n" : Lines(value) + NewLine);

        private string? Lines(string? text) => text?.Replace(NewLine, "\n").Replace("\n", NewLine);

        private void Put(string? text)
        {
            byte[] bytes = Encoding.GetBytes(text ?? "");
            _stream.Write(bytes, 0, bytes.Length);
        }
    }
}
