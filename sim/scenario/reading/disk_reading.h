#ifndef SIM_SCENARIO_READING_DISK_READING_H
#define SIM_SCENARIO_READING_DISK_READING_H
/* Disks as CLUSCTL_RESOURCE_STORAGE_GET_DISK_INFO_EX and its siblings describe them (mscs/value-
 * lists-for-storage-class-resources). */
#include "sim/scenario/reading/object_access.h"

enum { DISK_READING_PARTITIONS_MAX = 64, DISK_READING_ID_BYTES = 48 };

struct disk_reading {
  bool gpt;
  char id[DISK_READING_ID_BYTES]; /* its GUID without braces; "1A2B3C4D" of a signature */
  uint32_t signature;
  uint32_t number;
  uint64_t size;
  size_t partition_count;
  CLUS_PARTITION_INFO_EX partitions[DISK_READING_PARTITIONS_MAX];
};

/* Reads the disk at offset *at and advances past it. Returns false at the end of the list. */
bool disk_reading_next(const struct object_answer *list, size_t *at, struct disk_reading *disk);

#endif
