// The error of a cmdlet: a message about what failed, followed by the text of the Win32 status.
using System;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell
{
    public sealed class ClusterCmdletException : Exception
    {
        private const int FileNotFound = 2,
            BadArguments = 160,
            NotFound = 1168;

        internal const int ResourceNotFound = 5007;

        /// <summary>The Win32 status, or 0 if the error did not come from a ClusAPI call.</summary>
        public int ErrorCode { get; }

        /// <summary>Whether this is a terminating error.</summary>
        internal bool EndsCommand { get; private set; }

        /// <summary>Whether no cluster answers. A cmdlet reports that as a non-terminating error.</summary>
        internal bool IsNoConnection { get; private set; }

        /// <summary>The status of this error in the table of error records, if it is not ErrorCode.</summary>
        internal int? CountsAs { get; private set; }

        /// <summary>These apply if that table has no row for the error, or the error has no status.</summary>
        internal string Id { get; private set; }
        internal ErrorCategory Category { get; private set; }

        /// <summary>The library's text for the status, or null for the usual one.</summary>
        internal string Reason { get; }

        internal ClusterCmdletException(string sentence, int status = 0, string reason = null)
            : base(Sentence(sentence, status, reason))
        {
            ErrorCode = status;
            Reason = reason;
        }

        internal ClusterCmdletException(string sentence, Exception inner)
            : base(sentence, inner)
        {
            EndsCommand = true;
            Id = "ClusterEndpointNotRegistered";
            Category = ErrorCategory.ConnectionError;
        }

        private ClusterCmdletException(int status, string sentence)
            : base(sentence)
        {
            ErrorCode = status;
        }

        /// <summary>Sets ErrorCode without appending the status text to the message.</summary>
        internal static ClusterCmdletException Said(string sentence, int status) =>
            new ClusterCmdletException(status, sentence);

        /// <summary>An error of the library's answer.</summary>
        internal static ClusterCmdletException From(Wsfcsim.Record error) =>
            new(error.Text("message"), unchecked((int)error.Get<uint>("status")), error.Text("reason"))
            {
                Id = error.Get<string>("id"),
                Category = error.Get<ErrorCategory?>("category") ?? ErrorCategory.NotSpecified,
            };

        private static string Sentence(string sentence, int status, string given)
        {
            string reason = status == 0 ? null : Wsfcsim.Win32Status.Describe(status, given);
            return sentence == null ? reason
                : reason == null ? sentence
                : sentence + "\n    " + reason;
        }

        /// <summary>Returns the same status with a new message. A terminating error is unchanged.</summary>
        internal ClusterCmdletException About(string sentence) =>
            EndsCommand ? this : new ClusterCmdletException(sentence, ErrorCode, Reason);

        internal static ClusterCmdletException NoConnection(string name, int status) =>
            new ClusterCmdletException(
                (name == null ? "The cluster does not answer" : $"The cluster '{name}' does not answer")
                    + (
                        status == Wsfcsim.ClusterHandle.EndpointNotRegistered
                            ? ": the cluster service is not running."
                            : "."
                    ),
                status
            )
            {
                EndsCommand = true,
                IsNoConnection = true,
                Id = "ClusterEndpointNotRegistered",
                Category = ErrorCategory.ConnectionError,
            };

        /// <summary>The not-found error of the cmdlets that Windows implements with CIM.</summary>
        internal static ClusterCmdletException NoInstance(string name) =>
            new ClusterCmdletException($"No instance with the name '{name}' was found.")
            {
                Id = "CmdletizationQuery_NotFound_Name",
                Category = ErrorCategory.ObjectNotFound,
            };

        /// <summary>The same for a list that has no value that an object could have.</summary>
        internal static ClusterCmdletException NoValue(string parameter) =>
            new ClusterCmdletException($"-{parameter}: $null, an empty list and the character 0 match no object.")
            {
                Id = "CmdletizationQuery_NotFound_" + parameter,
                Category = ErrorCategory.ObjectNotFound,
            };

        internal static ClusterCmdletException NoMachine(string name) => NoMachine("name", name, NotFound);

        internal static ClusterCmdletException NoMachine(Guid id) => NoMachine("id", id.ToString(), FileNotFound);

        private static ClusterCmdletException NoMachine(string key, string value, int status) =>
            new ClusterCmdletException($"Hyper-V was unable to find a virtual machine with {key} \"{value}\".")
            {
                CountsAs = status,
                Id = "InvalidParameter",
                Category = ErrorCategory.InvalidArgument,
            };

        internal static ClusterCmdletException NoRole(Guid id) =>
            new ClusterCmdletException($"No clustered virtual machine has the id '{id}'.", ResourceNotFound)
            {
                CountsAs = BadArguments,
            };

        internal static ClusterCmdletException NoEvents() =>
            new ClusterCmdletException("No events were found that match the specified selection criteria.")
            {
                Id = "NoMatchingEventsFound",
                Category = ErrorCategory.ObjectNotFound,
            };

        internal static ClusterCmdletException NotModelled(string cmdlet, string parameter = null) =>
            new ClusterCmdletException(
                $"The {(parameter == null ? "cmdlet" : $"parameter -{parameter} of")} {cmdlet} is not modelled."
            )
            {
                EndsCommand = true,
                Id = "NotModelled",
                Category = ErrorCategory.NotImplemented,
            };
    }
}
