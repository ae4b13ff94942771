// The shared disks as the cluster's control codes describe them.  The public properties are sources of the classes of
// root/MSCluster in data/Cim/properties.csv.
#nullable enable
using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal sealed class SharedDisk
    {
        private const uint AvailableDisks = 0x1F5;

        // CLUSPROP_SYNTAX_*
        private const uint SignatureSyntax = 0x50002,
            GuidSyntax = 0xB0003,
            NumberSyntax = 0x70002,
            SizeSyntax = 0xC0006,
            PartitionSyntax = 0xD0001;

        private bool _lacksInfo;

        public uint? Signature { get; private set; }

        /// <summary>With braces, as in DiskIdGuid; null for an MBR disk.</summary>
        public string? Guid { get; private set; }
        public string? Id => Guid ?? Signature?.ToString(CultureInfo.InvariantCulture);
        public uint DiskNumber { get; private set; }
        public ulong Size { get; private set; }
        public string? Resource { get; private set; }

        /// <summary>Selects the disk for Get-Disk and its relatives.</summary>
        public string ObjectId => @"\\.\PHYSICALDRIVE" + DiskNumber;
        internal List<SharedDiskVolume> Volumes { get; } = new List<SharedDiskVolume>();

        /// <summary>Reads a value list, in which each disk begins with its signature or GUID.</summary>
        private static List<SharedDisk> Parse(byte[] list)
        {
            var disks = new List<SharedDisk>();
            foreach (KeyValuePair<uint, int> value in ValueList.Places(list))
                switch (value.Key)
                {
                    case SignatureSyntax:
                        disks.Add(new SharedDisk { Signature = BitConverter.ToUInt32(list, value.Value) });
                        break;
                    case GuidSyntax:
                        disks.Add(new SharedDisk { Guid = ValueList.Text(list, value.Value, 39) });
                        break;
                    case NumberSyntax:
                        disks.Last().DiskNumber = BitConverter.ToUInt32(list, value.Value);
                        break;
                    case SizeSyntax:
                        disks.Last().Size = BitConverter.ToUInt64(list, value.Value);
                        break;
                    case PartitionSyntax:
                        disks.Last().Volumes.Add(new SharedDiskVolume(disks.Last(), list, value.Value));
                        break;
                }
            return disks;
        }

        internal static List<SharedDisk> Available(string? cluster)
        {
            using ClusterHandle type = ClusterHandle.Open(Kind.ResourceType, "Physical Disk", cluster);
            return Parse(type.Ask(AvailableDisks));
        }

        internal static List<SharedDisk> Clustered(string? cluster) =>
            ClusterHandle
                .NamesOf(cluster, ClusApi.EnumResource)
                .Select(name => new ClusterResource(name, cluster))
                .Where(resource => resource.ResourceType.Equals("Physical Disk"))
                .Select(Read)
                .ToList();

        private static SharedDisk Read(ClusterResource resource)
        {
            using ClusterHandle handle = resource.Open();
            SharedDisk disk = Parse(handle.Ask(ClusterHandle.DiskInfo, ClusterSharedVolumeInfo.DuringMove))[0];
            disk.Resource = resource.ObjectName;
            if (handle.Change(ClusterRow.IsSharedVolume, null) != ClusApi.Success)
                return disk;
            List<ClusterSharedVolumeInfo>? infos = ClusterSharedVolumeInfo.Read(handle);
            disk._lacksInfo = infos == null;
            foreach (ClusterSharedVolumeInfo info in infos ?? [])
                disk.Volumes.First(one => one.PartitionNumber == info.PartitionNumber).Shared = info;
            return disk;
        }

        internal static IEnumerable<SharedDiskVolume> ClusteredVolumes(string? cluster) =>
            Clustered(cluster).SelectMany(disk => disk.Volumes);

        /// <summary>Leaves out a volume that is offline or has failed, and records that as a gap.</summary>
        internal static IEnumerable<SharedDiskVolume> SharedVolumes(string? cluster)
        {
            List<SharedDisk> disks = Clustered(cluster);
            if (disks.Exists(disk => disk._lacksInfo))
                Gaps.Record(GapKind.Value, "ClusterSharedVolume.SharedVolumeInfo");
            return disks.SelectMany(disk => disk.Volumes).Where(one => one.Shared != null);
        }
    }

    internal sealed class SharedDiskVolume
    {
        private readonly SharedDisk _disk;

        /// <summary>Reads a CLUS_PARTITION_INFO_EX.</summary>
        internal SharedDiskVolume(SharedDisk disk, byte[] list, int at)
        {
            _disk = disk;
            Info = ClusterDiskPartitionInfo.At(list, at);
            Label = ValueList.Text(list, at + 524, 260);
            SerialNumber = BitConverter.ToUInt32(list, at + 1044);
            Guid = new Guid(list.Skip(at + 1144).Take(16).ToArray());
        }

        internal ClusterDiskPartitionInfo Info { get; }
        internal ClusterSharedVolumeInfo? Shared { get; set; }
        public string Label { get; }
        public uint SerialNumber { get; }
        public Guid Guid { get; }
        public string? DiskId => _disk.Id;
        public string? Resource => _disk.Resource;
        public string ClusterPath => Info.Name;
        public string FileSystem => Info.FileSystem;
        public uint PartitionNumber => Info.PartitionNumber;
        public ulong SizeMegabytes => Math.Min(Info.Size >> 20, uint.MaxValue);
        public ulong FreeMegabytes => Math.Min(Info.FreeSpace >> 20, uint.MaxValue);
        public string? SharedPath => Shared?.FriendlyVolumeName;
        public SharedVolumeFaultState? FaultState => Shared?.FaultState;
        public ulong? VolumeOffset => Shared?.VolumeOffset;
        public string ObjectId => $@"\\?\Volume{Guid:B}\";
        public string[] MountPoints =>
            new[] { SharedPath ?? (Info.HasDriveLetter ? Info.Name : null) }.OfType<string>().ToArray();
    }
}
