// The volumes and partitions of a shared disk, decoded from value lists of CLUS_CSV_VOLUME_INFO and
// CLUS_PARTITION_INFO_EX (sim/clusapi/sdk/cluster_storage.h).
using System;
using System.Collections.Generic;
using System.Linq;
using System.Text;
using Wsfcsim;

namespace Microsoft.FailoverClusters.PowerShell
{
    [Flags]
    public enum SharedVolumeFaultState
    {
        NoFaults = 0,
        NoDirectIO = 1,
        NoAccess = 2,
        InMaintenance = 4,
    }

    public sealed class ClusterSharedVolumeInfo
    {
        private const int ResourceNotOnline = 5004;
        internal static readonly byte[] DuringMove = [0xC5]; // as in model/resources/shared_volume.h

        public SharedVolumeFaultState FaultState { get; private set; }
        public string FriendlyVolumeName { get; private set; }
        public bool MaintenanceMode => (FaultState & SharedVolumeFaultState.InMaintenance) != 0;
        public ClusterDiskPartitionInfo Partition { get; private set; }
        public uint PartitionNumber { get; private set; }
        public bool RedirectedAccess => (FaultState & SharedVolumeFaultState.NoDirectIO) != 0;
        public ulong VolumeOffset { get; private set; }

        public override string ToString() => FriendlyVolumeName;

        /// <summary>Null for a volume that is offline or has failed. What Windows reports then is not known.</summary>
        internal static List<ClusterSharedVolumeInfo> Read(ClusterHandle disk)
        {
            byte[] list;
            try
            {
                list = disk.Ask(ClusterHandle.SharedVolumeInfo, DuringMove);
            }
            catch (ClusterCmdletException e) when (e.ErrorCode == ResourceNotOnline)
            {
                return null;
            }
            List<ClusterDiskPartitionInfo> partitions = ClusterDiskPartitionInfo.Read(disk);
            return ValueList
                .Places(list)
                .Select(at => new ClusterSharedVolumeInfo
                {
                    VolumeOffset = BitConverter.ToUInt64(list, at.Value),
                    PartitionNumber = BitConverter.ToUInt32(list, at.Value + 8),
                    FaultState = (SharedVolumeFaultState)BitConverter.ToUInt32(list, at.Value + 12),
                    FriendlyVolumeName = ValueList.Text(list, at.Value + 20, 260),
                    Partition = partitions
                        .Find(partition => partition.PartitionNumber == BitConverter.ToUInt32(list, at.Value + 8))
                        ?.Named(ValueList.Text(list, at.Value + 20 + 520, 50)),
                })
                .ToList();
        }
    }

    public sealed class ClusterDiskPartitionInfo
    {
        private const uint PartitionInfoEx = 0xD0001;

        private string _device; // "E:", or the GUID path of a volume without a letter

        public string DriveLetter => HasDriveLetter ? _device.Substring(0, 1) : "";
        public uint DriveLetterMask => HasDriveLetter ? 1u << (_device[0] - 'A') : 0;
        public string FileSystem { get; private set; }
        public ulong FreeSpace { get; private set; }
        public bool HasDriveLetter => _device.Length == 2;
        public bool IsCompressed { get; }
        public string IsDirty { get; } = "Unknown";
        public bool IsFormatted => FileSystem != "RAW";
        public bool IsNtfs => FileSystem == "NTFS";
        public bool IsPartitionNumberValid => PartitionNumber > 0;
        public bool IsPartitionSizeValid => Size > 0;
        public IReadOnlyList<string> MountPoints { get; } = Array.Empty<string>();
        public string Name { get; private set; }
        public uint PartitionNumber { get; private set; }
        public float PercentFree => Size == 0 ? 0 : 100f * FreeSpace / Size;
        public ulong Size { get; private set; }
        public ulong UsedSpace => Size - FreeSpace;

        public override string ToString() => Name;

        internal ClusterDiskPartitionInfo Named(string name)
        {
            Name = name;
            return this;
        }

        internal static List<ClusterDiskPartitionInfo> Read(ClusterHandle disk)
        {
            byte[] list = disk.Ask(ClusterHandle.DiskInfo, ClusterSharedVolumeInfo.DuringMove);
            return ValueList
                .Places(list)
                .Where(value => value.Key == PartitionInfoEx)
                .Select(value => At(list, value.Value))
                .ToList();
        }

        internal static ClusterDiskPartitionInfo At(byte[] list, int at) =>
            new ClusterDiskPartitionInfo
            {
                _device = ValueList.Text(list, at + 4, 260),
                Name = ValueList.Text(list, at + 4, 260),
                FileSystem = ValueList.Text(list, at + 1056, 32),
                Size = BitConverter.ToUInt64(list, at + 1120),
                FreeSpace = BitConverter.ToUInt64(list, at + 1128),
                PartitionNumber = BitConverter.ToUInt32(list, at + 1140),
            };
    }

    internal static class ValueList
    {
        /// <summary>Returns the syntax code and byte offset of each value.</summary>
        internal static IEnumerable<KeyValuePair<uint, int>> Places(byte[] list)
        {
            for (
                int at = 0;
                at + 8 <= list.Length && BitConverter.ToUInt32(list, at) != 0;
                at += 8 + (BitConverter.ToInt32(list, at + 4) + 3) / 4 * 4
            )
                yield return new KeyValuePair<uint, int>(BitConverter.ToUInt32(list, at), at + 8);
        }

        internal static string Text(byte[] list, int at, int units) =>
            Encoding.Unicode.GetString(list, at, 2 * units).Split('\0')[0];
    }
}
