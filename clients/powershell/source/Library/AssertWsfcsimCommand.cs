// Assert-Wsfcsim: a line of the scenario language for a test, which ends the test unless the line succeeds.
#nullable enable
using System;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    /// <summary>Throws if a line is invalid, if it is refused, or if what it asserts does not hold.</summary>
    [Cmdlet(VerbsLifecycle.Assert, "Wsfcsim")]
    public sealed class AssertWsfcsimCommand : WorldCmdlet
    {
        private static readonly char[] LineEnds = { '\r', '\n' };

        [Parameter(Mandatory = true, Position = 0, ValueFromPipeline = true, ValueFromRemainingArguments = true)]
        [LineWords]
        public string[] Command { get; set; } = Array.Empty<string>();

        public AssertWsfcsimCommand() => DisplayedErrors.Watch();

        internal static ErrorRecord ErrorOf(string line, Answer answer) =>
            new(
                new ClusterCmdletException($"{line}: {answer.Output.TrimEnd('\n')}"),
                answer.Failed ? "AssertionFailed" : "Refused",
                answer.Failed ? ErrorCategory.InvalidResult : ErrorCategory.InvalidOperation,
                line
            );

        // ThrowTerminatingError would end only the statement, and a plain script would go on and exit with 0.
        private static RuntimeException Thrown(ErrorRecord error)
        {
            RuntimeException thrown = new(error.Exception.Message, error.Exception, error)
            {
                WasThrownFromThrowStatement = true,
            };
            // SilentlyContinue and Ignore swallow even a throw statement, but not the error of -ErrorAction Stop.
            RunningScript.SetInternal(thrown, "SuppressPromptInInterpreter", true);
            return thrown;
        }

        // PowerShell has taken the quotes from: check resource 'Virtual Machine web' State Online
        private string Text =>
            Command.Length == 1
                ? Command[0]
                : string.Join(" ", Command.Select(word => IsUnquotedName(word) ? Lines.Quote(word) : word));

        private static bool IsUnquotedName(string word) =>
            word.Contains(' ') && word.AsSpan().IndexOfAny('"', '\'', '=') < 0;

        private static Answer Ask(string line)
        {
            try
            {
                return Library.Run(line);
            }
            catch (ClusterCmdletException e)
            {
                var invalid = new ClusterCmdletException($"{line}: {e.Message}", e);
                throw Thrown(new ErrorRecord(invalid, "InvalidLine", ErrorCategory.InvalidArgument, line));
            }
        }

        protected override void Run()
        {
            foreach (string line in Text.Split(LineEnds, StringSplitOptions.RemoveEmptyEntries))
            {
                Answer answer = Ask(line);
                HostDrives.ExportAfterLine(line);
                Warn(answer);
                PrintNote(line, answer);
                if (!answer.Succeeded)
                    throw Thrown(ErrorOf(line, answer));
            }
        }
    }
}
