// The method GetSummaryInformation of Msvm_VirtualSystemManagementService.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    internal static class SummaryInformation
    {
        // The numbers of RequestedInformation, from the method's page.
        private static readonly Dictionary<uint, string> Properties = new Dictionary<uint, string>
        {
            [0] = "Name",
            [1] = "ElementName",
            [2] = "CreationTime",
            [3] = "Notes",
            [4] = "NumberOfProcessors",
            [5] = "ThumbnailImage",
            [6] = "ThumbnailImage",
            [7] = "ThumbnailImage",
            [8] = "AllocatedGPU",
            [9] = "VirtualSwitchNames",
            [10] = "Version",
            [11] = "Shielded",
            [100] = "EnabledState",
            [101] = "ProcessorLoad",
            [102] = "ProcessorLoadHistory",
            [103] = "MemoryUsage",
            [104] = "Heartbeat",
            [105] = "UpTime",
            [106] = "GuestOperatingSystem",
            [107] = "Snapshots",
            [108] = "AsynchronousTasks",
            [109] = "HealthState",
            [110] = "OperationalStatus",
            [111] = "StatusDescriptions",
            [112] = "MemoryAvailable",
            [113] = "AvailableMemoryBuffer",
            [114] = "ReplicationMode",
            [115] = "ReplicationState",
            [116] = "ReplicationHealth",
            [117] = "ApplicationHealth",
            [118] = "ReplicationStateEx",
            [119] = "ReplicationHealthEx",
            [120] = "SwapFilesInUse",
            [121] = "IntegrationServicesVersionState",
            [122] = "ReplicationProviderId",
            [123] = "MemorySpansPhysicalNumaNodes",
            [132] = "OtherEnabledState",
        };

        /// <summary>One instance for each setting, or for each VM. What was not requested is null.</summary>
        internal static PSObject[] Get(CimInstance service, Dictionary<string, object> arguments)
        {
            CimClass type = CimSchema.Find(service.Class.Space, "Msvm_SummaryInformation");
            List<CimRow> rows = CimRows.Of(service.Row.Place, type).ToList();
            var wanted = new HashSet<string> { "Name" };
            arguments.TryGetValue("RequestedInformation", out object? numbers);
            arguments.TryGetValue("SettingData", out object? settings);
            foreach (uint number in numbers as uint[] ?? Array.Empty<uint>())
                if (Properties.TryGetValue(number, out string? name))
                    wanted.Add(name);
                else
                    Gaps.Record(GapKind.Parameter, $"GetSummaryInformation RequestedInformation {number}");
            IEnumerable<CimRow?> selected = settings is object[] { Length: > 0 } given
                ? given.Select(one => Find(rows, one))
                : rows;
            return selected
                .Select(row =>
                    row?.Instance(property => wanted.Contains(property.Name))
                    ?? new CimInstance(type, null, type.CimClassProperties.Select(one => new CimProperty(one, null)))
                )
                .Select(instance => instance.Shown)
                .ToArray();
        }

        // An instance and its path both show the key, which for the current settings has the ID of the VM.
        private static CimRow? Find(List<CimRow> rows, object? settings)
        {
            string id = Regex.Match($"{settings}", "InstanceID ?= ?\"Microsoft:([^\"]+)\"").Groups[1].Value;
            CimRow? row = rows.Find(one => CimSchema.Same($"{((MachineRow)one).Machine.Id}", id));
            if (row == null && id != "")
                Gaps.Record(GapKind.Value, "the summary of a checkpoint, or of another host's VM");
            return row;
        }
    }
}
