// Commands for Storage Spaces, which simulated hosts do not have.
#nullable enable
using System.Management.Automation;

namespace Wsfcsim
{
    /// <summary>Also takes further arguments. The error is not terminating, so that -ErrorAction applies.</summary>
    public abstract class UnmodelledCommand : PSCmdlet, IUnmodelledCommand
    {
        [Parameter(ValueFromRemainingArguments = true, ValueFromPipeline = true)]
        public object[]? Arguments { get; set; }

        public bool HasBegun { get; private set; }

        protected override void BeginProcessing()
        {
            HasBegun = true;
            string name = MyInvocation.MyCommand.Name;
            HostCommands.WriteNotModelled(this, GapKind.Command, name, "The cmdlet " + name);
        }
    }

    /// <summary>The parameters that Windows gives every cmdlet which is made from a CIM class.</summary>
    public abstract class UnmodelledCimCommand : UnmodelledCommand
    {
        [Parameter, Alias("Session")]
        public object[]? CimSession { get; set; }

        [Parameter]
        public int ThrottleLimit { get; set; }

        [Parameter]
        public SwitchParameter AsJob { get; set; }
    }

    [Cmdlet(VerbsCommon.Get, "StoragePool")]
    public sealed class GetStoragePoolCommand : UnmodelledCimCommand
    {
        [Parameter(Position = 0)]
        public string[]? FriendlyName { get; set; }

        [Parameter]
        public string[]? Name { get; set; }

        [Parameter]
        public string[]? UniqueId { get; set; }

        [Parameter]
        public string[]? Usage { get; set; }

        [Parameter]
        public string[]? OtherUsageDescription { get; set; }

        [Parameter]
        public string[]? HealthStatus { get; set; }

        [Parameter]
        public bool[]? IsPrimordial { get; set; }

        [Parameter]
        public object? PhysicalDisk { get; set; }

        [Parameter]
        public object? ResiliencySetting { get; set; }

        [Parameter]
        public object? StorageJob { get; set; }

        [Parameter]
        public object? StorageNode { get; set; }

        [Parameter]
        public object? StorageSubSystem { get; set; }

        [Parameter]
        public object? StorageTier { get; set; }

        [Parameter]
        public object? VirtualDisk { get; set; }

        [Parameter]
        public object? Volume { get; set; }
    }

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
