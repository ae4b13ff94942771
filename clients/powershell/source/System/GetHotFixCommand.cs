#nullable enable
using System.Management.Automation;

namespace Wsfcsim
{
    /// <summary>A host runs its release without updates.</summary>
    [Cmdlet(VerbsCommon.Get, "HotFix")]
    public sealed class GetHotFixCommand : PSCmdlet, IUnmodelledCommand
    {
        [Parameter(Position = 0)]
        [Alias("HFID")]
        public string[]? Id { get; set; }

        [Parameter]
        public string[]? Description { get; set; }

        [Parameter(ValueFromPipelineByPropertyName = true)]
        [Alias("CN", "__Server", "IPAddress")]
        public string[]? ComputerName { get; set; }

        [Parameter]
        [Credential]
        public PSCredential? Credential { get; set; }

        public bool HasBegun { get; private set; }

        protected override void BeginProcessing()
        {
            HasBegun = true;
            Gaps.Record(GapKind.Command, "Get-HotFix");
        }

        protected override void ProcessRecord()
        {
            foreach (string host in HostCommands.Targets(this, ComputerName))
                if (Id != null)
                    HostCommands.WriteMissing(
                        this,
                        $"Cannot find the requested hotfix on the '{host}' computer.",
                        "GetHotFixNoEntriesFound",
                        host
                    );
                else
                    WriteWarning($"The list of installed updates is not modelled: that of {host} is empty.");
        }
    }
}
