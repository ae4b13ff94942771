#nullable enable
using System;
using System.Reflection;

namespace Wsfcsim
{
    /// <summary>Windows' modules show these numbers of the MSFT classes as words; Get-WmiObject does not.</summary>
    internal static class CimValueNames
    {
        internal enum AddressFamily
        {
            IPv4 = 2,
        }

        internal enum BusType
        {
            SAS = 10,
        }

        internal enum DriveType
        {
            Fixed = 3,
        }

        internal enum FileSystemType
        {
            Unknown = 0,
            FAT = 4,
            FAT32 = 6,
            NTFS = 14,
            ReFS = 15,
            CSVFS_NTFS = 0x8000,
            CSVFS_ReFS = 0x8001,
        }

        internal enum HealthStatus
        {
            Healthy = 0,
        }

        internal enum OperationalStatus
        {
            OK = 2,
            Online = 0xD010,
            Offline = 0xD013,
        }

        internal enum PartitionStyle
        {
            MBR = 1,
            GPT = 2,
        }

        internal static string? Of(CimClass type, CimProperty property) =>
            type.CimClassName.StartsWith("MSFT_", StringComparison.Ordinal)
            && property.Value is ushort or uint
            && typeof(CimValueNames).GetNestedType(property.Name, BindingFlags.NonPublic) is Type names
                ? Enum.GetName(names, property.Value)
                : null;
    }
}
