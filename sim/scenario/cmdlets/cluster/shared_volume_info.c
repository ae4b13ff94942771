#include "sim/scenario/cmdlets/cluster/shared_volume_info.h"
#include "model/resources/shared_volume.h"
#include "sim/scenario/reading/disk_reading.h"
#include <stdlib.h>
#include <string.h>

static const char *truth(bool value) {
  return value ? "True" : "False";
}

static void put_text(struct text *output, const char *label, const WCHAR *wide, size_t units) {
  char text[3 * MAX_PATH + 1];
  if (!object_name_from_utf16le((const uint8_t *)wide, units * sizeof *wide, text, sizeof text))
    text[0] = '\0';
  text_format(output, "%-22s : %s\n", label, text);
}

/* The names of VolumeStateNoDirectIO and the others behind it. */
static void put_faults(struct text *output, uint32_t faults) {
  static const char *const names[] = {"NoDirectIO", "NoAccess", "InMaintenance"};
  const char *comma = "";
  text_add(output, "FaultState         : ");
  for (unsigned i = 0; i < sizeof names / sizeof names[0]; i++)
    if (((faults >> i) & 1) != 0) {
      text_format(output, "%s%s", comma, names[i]);
      comma = ", ";
    }
  text_add(output, faults == 0 ? "NoFaults\n" : "\n");
}

static void put_info(struct text *output, const CLUS_CSV_VOLUME_INFO *info) {
  enum { NO_DIRECT_IO = 1, IN_MAINTENANCE = 4 };
  char path[3 * MAX_PATH + 1];
  uint32_t faults = (uint32_t)info->FaultState;
  if (!object_name_from_utf16le((const uint8_t *)info->szVolumeFriendlyName,
                                sizeof info->szVolumeFriendlyName, path, sizeof path))
    path[0] = '\0';
  put_faults(output, faults);
  text_format(
      output,
      "FriendlyVolumeName : %s\nMaintenanceMode    : %s\n"
      "Partition          : Microsoft.FailoverClusters.PowerShell.ClusterDiskPartitionInfo\n"
      "PartitionNumber    : %u\nRedirectedAccess   : %s\nVolumeOffset       : %llu\n",
      path, truth((faults & IN_MAINTENANCE) != 0), (unsigned)info->PartitionNumber,
      truth((faults & NO_DIRECT_IO) != 0), (unsigned long long)info->VolumeOffset.QuadPart);
}

static void put_partition(struct text *output, const CLUS_CSV_VOLUME_INFO *info,
                          const CLUS_PARTITION_INFO_EX *partition) {
  unsigned long long size = partition->TotalSizeInBytes.QuadPart,
                     left = partition->FreeSizeInBytes.QuadPart;
  text_add(output, "DriveLetter            :\nDriveLetterMask        : 0\n");
  put_text(output, "FileSystem", partition->szFileSystem,
           sizeof partition->szFileSystem / sizeof(WCHAR));
  text_format(output,
              "FreeSpace              : %llu\nHasDriveLetter         : False\n"
              "IsCompressed           : False\nIsDirty                : Unknown\n"
              "IsFormatted            : True\nIsNtfs                 : False\n"
              "IsPartitionNumberValid : True\nIsPartitionSizeValid   : True\n"
              "MountPoints            : {}\n",
              left);
  put_text(output, "Name", info->szVolumeName, sizeof info->szVolumeName / sizeof(WCHAR));
  text_format(output,
              "PartitionNumber        : %u\nPercentFree            : %.7g\n"
              "Size                   : %llu\nUsedSpace              : %llu\n",
              (unsigned)info->PartitionNumber, size == 0 ? 0 : 100 * (double)left / (double)size,
              size, size - left);
}

uint32_t shared_volume_info_print(struct scenario *scenario, HCLUSTER cluster, const char *disk,
                                  bool partition) {
  static struct disk_reading reading;
  const struct object_name object = {CONTROL_OBJECT_RESOURCE, disk};
  static const uint8_t during_move = SHARED_VOLUME_DURING_MOVE;
  struct object_answer volumes = {.option = scenario->world != NULL ? &during_move : NULL};
  struct object_answer partitions = volumes;
  size_t begin = 0;
  uint32_t status = object_read(scenario, cluster, &object,
                                CLUSCTL_RESOURCE_STORAGE_GET_SHARED_VOLUME_INFO, &volumes);
  if (status == WIN32_SUCCESS && partition)
    status = object_read(scenario, cluster, &object, CLUSCTL_RESOURCE_STORAGE_GET_DISK_INFO_EX,
                         &partitions);
  if (status == WIN32_SUCCESS && partition)
    (void)disk_reading_next(&partitions, &begin, &reading);
  CLUS_CSV_VOLUME_INFO info;
  for (size_t at = 0; status == WIN32_SUCCESS && at + 8 + sizeof info <= volumes.size;) {
    uint32_t length = 0;
    memcpy(&length, volumes.bytes + at + 4, sizeof length);
    memcpy(&info, volumes.bytes + at + 8, sizeof info);
    at += 8 + ((size_t)length + 3) / 4 * 4;
    if (!partition)
      put_info(&scenario->output, &info);
    for (size_t i = 0; partition && i < reading.partition_count; i++)
      if (reading.partitions[i].PartitionNumber == info.PartitionNumber)
        put_partition(&scenario->output, &info, &reading.partitions[i]);
  }
  free(volumes.bytes);
  free(partitions.bytes);
  return status;
}
