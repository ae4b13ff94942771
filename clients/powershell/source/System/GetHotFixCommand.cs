#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    /// <summary>A host has one update from the start, and those that scripts have installed on it.</summary>
    [Cmdlet(VerbsCommon.Get, "HotFix")]
    public sealed class GetHotFixCommand : PSCmdlet
    {
        private const string FirstUpdate = "KB9000000",
            Kind = "Security Update";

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

        protected override void ProcessRecord()
        {
            // A script that looks for one of Microsoft's updates would get another answer on Windows.
            if (Id?.Any(id => !Regex.IsMatch(id, @"(?i)^(KB)?9\d{6}$")) == true)
                Gaps.Record(GapKind.Command, "Get-HotFix");
            foreach (string host in HostCommands.Targets(this, ComputerName))
            {
                var found = Installed(host).Where(update => IsWanted(update.Key)).ToList();
                foreach (KeyValuePair<string, DateTime> update in found)
                    WriteObject(Describe(host, update.Key, update.Value));
                if (found.Count == 0 && Id != null)
                    HostCommands.WriteMissing(
                        this,
                        $"Cannot find the requested hotfix on the '{host}' computer.",
                        "GetHotFixNoEntriesFound",
                        host
                    );
            }
        }

        private bool IsWanted(string id) =>
            Id?.Any(wanted => CimSchema.Same(wanted, id) || CimSchema.Same("KB" + wanted, id)) != false
            && Description?.Any(pattern => new WildcardPattern(pattern, WildcardOptions.IgnoreCase).IsMatch(Kind))
                != false;

        private static Dictionary<string, DateTime> Installed(string host)
        {
            var updates = new Dictionary<string, DateTime> { [FirstUpdate] = HostFacts.InstallDate };
            foreach (KeyValuePair<string, object?> update in HostUpdates.Installed(host).Read())
                updates[update.Key] = (DateTime)update.Value!;
            // An updating run or a scenario may have installed some, and nothing has kept their names.
            if (updates.Count == 1 && HostUpdates.Pending(host).Count == 0)
                Gaps.Record(GapKind.Command, "Get-HotFix");
            return updates;
        }

        private static PSObject Describe(string host, string id, DateTime installed) =>
            CustomObject.From(
                "System.Management.ManagementObject#root\\cimv2\\Win32_QuickFixEngineering",
                new
                {
                    Source = host,
                    Description = Kind,
                    HotFixID = id,
                    InstalledBy = "NT AUTHORITY\\SYSTEM",
                    InstalledOn = installed.Date,
                    CSName = host,
                    PSComputerName = host,
                }
            );
    }
}
