// Starts a program of the simulated host for a script. It is one of those that `wsfcsim remote` knows, and never a
// program of the real computer.
#nullable enable
using System;
using System.Collections;
using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.IO;
using System.Management.Automation;
using System.Text;
using System.Text.RegularExpressions;
using System.Threading.Tasks;

namespace Wsfcsim
{
    /// <summary>A program that has ended.</summary>
    public sealed class HostProcess
    {
        private const int FileNotFound = 2,
            DirectoryInvalid = 267;

        private HostProcess(string output, string errors, uint exitCode)
        {
            (Output, Errors, ExitCode) = (output, errors, exitCode);
        }

        public string Output { get; }
        public string Errors { get; }
        public uint ExitCode { get; }

        /// <summary>The input is a text or bytes. An empty encoding is UTF-8.</summary>
        public static HostProcess Run(
            string line,
            string? folder,
            IDictionary? variables,
            object? input,
            string? encoding
        )
        {
            string exitFile = Path.GetTempFileName();
            try
            {
                ProcessStartInfo start = StartOf(line, folder, variables);
                start.Environment["WSFCSIM_EXIT_FILE"] = exitFile;
                start.StandardOutputEncoding = start.StandardErrorEncoding = Encoding.GetEncoding(
                    string.IsNullOrEmpty(encoding) ? "utf-8" : encoding
                );
                HostDrives.Synchronize(); // the program must find what the script has done to disk files
                using Process process = Process.Start(start)!;
                Task<string> output = process.StandardOutput.ReadToEndAsync(),
                    errors = process.StandardError.ReadToEndAsync();
                Send(process.StandardInput.BaseStream, input is PSObject wrapped ? wrapped.BaseObject : input);
                process.WaitForExit();
                if (
                    long.TryParse(
                        File.ReadAllText(exitFile),
                        NumberStyles.Integer,
                        CultureInfo.InvariantCulture,
                        out long code
                    )
                )
                    return new HostProcess(output.Result, errors.Result, unchecked((uint)code));
                string program = Regex.Match(line, @"""[^""]*""|\S+").Value.Trim('"');
                Gaps.Record(GapKind.Command, program);
                throw new Win32Exception(
                    FileNotFound,
                    $"The program '{program}' is not modelled. {errors.Result}".Trim()
                );
            }
            finally
            {
                File.Delete(exitFile);
            }
        }

        private static ProcessStartInfo StartOf(string line, string? folder, IDictionary? variables)
        {
            var start = new ProcessStartInfo
            {
                FileName = Environment.GetEnvironmentVariable("WSFCSIM_PROGRAM"),
                ArgumentList = { "--as", "program", line },
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                WorkingDirectory = WindowsPaths.ForDotNet(folder) ?? "",
            };
            if (start.WorkingDirectory != "" && !Directory.Exists(start.WorkingDirectory))
                throw new Win32Exception(DirectoryInvalid, $"The directory name '{folder}' is invalid.");
            foreach (DictionaryEntry variable in variables ?? new Hashtable())
                start.Environment[$"{variable.Key}"] = $"{variable.Value}";
            return start;
        }

        private static void Send(Stream stream, object? input)
        {
            byte[] bytes = input as byte[] ?? Encoding.UTF8.GetBytes($"{input}");
            try
            {
                using (stream)
                    stream.Write(bytes, 0, bytes.Length);
            }
            catch (IOException)
            {
                // The program has ended without reading all of it.
            }
        }
    }
}
