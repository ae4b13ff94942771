// The drive WSMan:, with the one setting that scripts change before they connect: TrustedHosts.  It has no effect.
#nullable enable
using System;
using System.Collections.Concurrent;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Provider;

namespace Wsfcsim
{
    [CmdletProvider(Name, ProviderCapabilities.ShouldProcess)]
    public sealed class WSManProvider : NavigationCmdletProvider
    {
        internal const string Name = "SimulatedWSMan";
        private const string TrustedHosts = @"\localhost\Client\TrustedHosts\";

        /// <summary>The list of each host that has one.</summary>
        internal static ConcurrentDictionary<string, string> Lists { get; } = new(StringComparer.OrdinalIgnoreCase);

        public sealed class SetItemParameters
        {
            [Parameter]
            public SwitchParameter Concatenate { get; set; }
        }

        private static string Normal(string path) =>
            string.Concat(path.Split('\\', '/').Where(part => part != "").Select(part => '\\' + part)) + '\\';

        private static bool IsSetting(string path) => CimSchema.Same(Normal(path), TrustedHosts);

        private static void RecordGap(string path) => Gaps.Record(GapKind.Path, "WSMan:" + Normal(path).TrimEnd('\\'));

        /// <summary>Gives a session the drive, unless it has the real one.</summary>
        public static void AddDrive(DriveManagementIntrinsics drives, CmdletProviderManagementIntrinsics providers)
        {
            if (!drives.GetAll().Any(drive => drive.Name == "WSMan"))
                drives.New(MakeDrive(providers), "global");
        }

        internal static PSDriveInfo MakeDrive(CmdletProviderManagementIntrinsics providers) =>
            new("WSMan", providers.GetOne(Name), "", "", null);

        protected override bool IsValidPath(string path) => true;

        protected override bool ItemExists(string path)
        {
            bool exists = TrustedHosts.StartsWith(Normal(path), StringComparison.OrdinalIgnoreCase);
            if (!exists)
                RecordGap(path);
            return exists;
        }

        protected override bool IsItemContainer(string path) => !IsSetting(path) && ItemExists(path);

        protected override void GetItem(string path)
        {
            if (!IsSetting(path))
            {
                RecordGap(path);
                return;
            }
            string value = Lists.TryGetValue(Library.Computer, out string? list) ? list : "";
            WriteItemObject(
                CustomObject.From(
                    "Microsoft.WSMan.Management.WSManConfigLeafElement",
                    new
                    {
                        Type = "System.String",
                        Name = "TrustedHosts",
                        Value = value,
                    }
                ),
                path,
                false
            );
        }

        protected override void GetChildItems(string path, bool recurse) => GetItem(path);

        protected override object SetItemDynamicParameters(string path, object value) => new SetItemParameters();

        protected override void SetItem(string path, object value)
        {
            if (!IsSetting(path))
            {
                RecordGap(path);
                var error = new NotSupportedException($"The setting WSMan:{Normal(path)} is not modelled.");
                WriteError(new ErrorRecord(error, "NotModelled", ErrorCategory.NotImplemented, path));
                return;
            }
            string given = string.Join(",", Lines.Items(value));
            bool adds = DynamicParameters is SetItemParameters { Concatenate.IsPresent: true };
            if (ShouldProcess(path))
                Lists.AddOrUpdate(Library.Computer, given, (host, old) => adds && old != "" ? $"{old},{given}" : given);
        }

        protected override void ClearItem(string path) => SetItem(path, "");
    }
}
