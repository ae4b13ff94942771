// Turns a cmdlet's error into an error record.  The library has the table of IDs, categories and exception types
// (sim/scenario/cmdlets/error_record.def).
#nullable enable
using System;
using System.Linq;
using System.Management.Automation;
using System.Reflection;
using Microsoft.FailoverClusters.PowerShell;
using Microsoft.HyperV.PowerShell;

namespace Microsoft.HyperV.PowerShell
{
    public sealed class VirtualizationException : Exception
    {
        /// <summary>The Win32 status, or 0.  Hyper-V's own class lacks this property.</summary>
        public int ErrorCode => Error.ErrorCode;
        internal ClusterCmdletException Error { get; }

        internal VirtualizationException(ClusterCmdletException error)
            : base(error.Message, error.InnerException)
        {
            Error = error;
        }
    }
}

namespace Wsfcsim
{
    internal static class ErrorRecords
    {
        internal const string VhdCmdlets = "Microsoft.Vhd.PowerShell.Cmdlets";

        internal static ErrorRecord Of(ClusterCmdlet cmdlet, ClusterCmdletException error, object? target)
        {
            string name = cmdlet.CmdletName;
            int status = error.CountsAs ?? error.ErrorCode;
            Record? row = Library.Peek($"show error {name} {unchecked((uint)status)}").FirstOrDefault();
            (string id, ErrorCategory category) =
                status == ClusApi.InvalidHandle ? ("InvalidHandle", ErrorCategory.InvalidArgument)
                : row == null || row.Text("Id") == name || (status == 0 && error.Id != null)
                    ? (error.Id ?? name, error.Category)
                : (row.Text("Id"), row.Get<ErrorCategory>("Category"));
            Exception exception =
                row?.Text("Exception") == nameof(VirtualizationException)
                    ? new VirtualizationException(error)
                    : (Exception)error;
            return new ErrorRecord(exception, id, category, target);
        }

        /// <summary>Keeps the ID of a remote script's error when Invoke-Command writes the error again.</summary>
        internal static ErrorRecord KeepId(ErrorRecord record)
        {
            // PowerShell has no public way to set the whole ID. Its remoting uses this field.
            typeof(ErrorRecord)
                .GetField("_serializedFullyQualifiedErrorId", BindingFlags.Instance | BindingFlags.NonPublic)
                ?.SetValue(record, record.FullyQualifiedErrorId);
            return record;
        }
    }
}
