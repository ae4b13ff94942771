// Commands for Storage Spaces, which simulated hosts do not have.
#nullable enable
using System.Management.Automation;

namespace Wsfcsim
{
    /// <summary>Takes any arguments. The error is not terminating, so that -ErrorAction applies.</summary>
    public abstract class UnmodelledCommand : PSCmdlet
    {
        [Parameter(ValueFromRemainingArguments = true, ValueFromPipeline = true)]
        public object[]? Arguments { get; set; }

        protected override void EndProcessing() =>
            HostCommands.WriteNotModelled(this, "The cmdlet " + MyInvocation.MyCommand.Name);
    }

    [Cmdlet(VerbsCommon.Get, "StoragePool")]
    public sealed class GetStoragePoolCommand : UnmodelledCommand { }

    [Cmdlet(VerbsCommon.Get, "PhysicalDisk")]
    public sealed class GetPhysicalDiskCommand : CimListCommand
    {
        [Parameter(Position = 0)]
        public string[]? FriendlyName { get; set; }

        internal override string ClassName => "MSFT_PhysicalDisk";
    }

    /// <summary>A cluster on shared disks has no storage spaces, so nothing is the true answer.</summary>
    [Cmdlet(VerbsCommon.Get, "VirtualDisk")]
    public sealed class GetVirtualDiskCommand : CimListCommand
    {
        [Parameter(Position = 0)]
        public string[]? FriendlyName { get; set; }

        internal override string ClassName => "MSFT_VirtualDisk";
    }

    [Cmdlet(VerbsCommon.Get, "StorageJob")]
    public sealed class GetStorageJobCommand : CimListCommand
    {
        [Parameter(Position = 0)]
        public string[]? Name { get; set; }

        internal override string ClassName => "MSFT_StorageJob";
    }

    internal static class StorageSpacesDirect
    {
        internal static void Get(ClusterCmdlet cmdlet) =>
            cmdlet.WriteObject(
                CustomObject.From(
                    cmdlet.OutputName,
                    new
                    {
                        new Microsoft.FailoverClusters.PowerShell.Cluster(cmdlet.ClusterName).Name,
                        State = "Disabled",
                    }
                )
            );
    }
}
