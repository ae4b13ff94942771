// Get-ClusterAvailableDisk and Add-ClusterDisk.
using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class Disks
    {
        private const int AlreadyExists = 5010;

        // Each disk gets a name "Cluster Disk N" that no resource uses yet.
        internal static void Get(ClusterCmdlet cmdlet)
        {
            string cluster = cmdlet.ClusterName;

            var taken = new HashSet<string>(
                ClusterHandle.NamesOf(cluster, ClusApi.EnumResource),
                StringComparer.OrdinalIgnoreCase
            );
            foreach (SharedDisk disk in SharedDisk.Available(cluster))
                cmdlet.WriteObject(
                    new ClusterDiskInfo
                    {
                        Cluster = new Cluster(cluster),
                        Id = disk.Guid?.Trim('{', '}') ?? disk.Signature?.ToString("X8", CultureInfo.InvariantCulture),
                        Name = FreeName(taken),
                        Number = disk.DiskNumber,
                        Size = disk.Size,
                        Partitions = disk.Volumes.Select(volume => volume.Info).ToArray(),
                    }
                );
        }

        private static string FreeName(HashSet<string> taken)
        {
            int number = 1;
            while (!taken.Add($"Cluster Disk {number}"))
                number++;
            return $"Cluster Disk {number}";
        }

        private static object NumberOfStorageDisk(object item) =>
            item is CimInstance disk && disk.Class.CimClassName == "MSFT_Disk" ? disk["Number"] : null;

        // The C function takes its disks only from a pipeline.
        internal static void Add(ClusterCmdlet cmdlet) =>
            cmdlet.Each(Lines.Items(cmdlet.Value<object>("InputObject")), item =>
            {
                object number = (item as ClusterDiskInfo)?.Number
                    ?? NumberOfStorageDisk(item)
                    ?? throw new ClusterCmdletException(
                        "A disk of Get-ClusterAvailableDisk or Get-Disk is expected.",
                        ClusApi.InvalidParameter
                    );
                object id = (item as ClusterDiskInfo)?.Id ?? number;
                string line =
                    $"Get-ClusterAvailableDisk{Lines.Side(cmdlet)}"
                    + $" | Where-Object Number -eq {number} | Add-ClusterDisk";
                cmdlet.WriteObject(
                    ObjectCall.Send(cmdlet, line).FirstOrDefault()
                        ?? throw new ClusterCmdletException($"The disk '{id}' could not be added.", AlreadyExists)
                );
            });
    }
}
