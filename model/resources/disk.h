#ifndef MODEL_RESOURCES_DISK_H
#define MODEL_RESOURCES_DISK_H
/* Disks on the shared storage. As on Windows, a Physical Disk resource identifies its disk by the
 * signature or GUID in its private properties. A resource that names no defined disk gets a default
 * one (docs/fidelity.md "disk-identity"). */
#include "model/state/effects.h"
#include "model/state/object_guid.h"

enum {
  DISK_NUMBER_MAX = 1023,   /* simulator limit; disk 0 is each host's system disk */
  DISK_PARTITIONS_MAX = 16, /* simulator limit */
  DISK_LABEL_UNITS_MAX = 32,
  DISK_LABEL_BYTES = 3 * DISK_LABEL_UNITS_MAX + 1,
  DISK_RECORD_MAX = 1024, /* bytes */
};

/* A disk's identity: an MBR signature or a GPT GUID. */
struct disk_id {
  bool gpt;
  uint32_t signature;
  char guid[GUID_TEXT];
};

enum disk_file_system {
  FILE_SYSTEM_NTFS,
  FILE_SYSTEM_REFS,
  FILE_SYSTEM_FAT32,
  FILE_SYSTEM_EXFAT,
  FILE_SYSTEM_RAW, /* not formatted */
  FILE_SYSTEM_COUNT
};

struct disk_partition {
  uint32_t number; /* as Windows counts them: the first of a GPT disk is reserved */
  uint64_t offset, size, free;
  char letter; /* 'S'; 0: none */
  enum disk_file_system file_system;
  char label[DISK_LABEL_BYTES];
  char volume[GUID_TEXT];
};

struct disk {
  uint32_t number;
  struct disk_id id;
  uint64_t size;
  uint32_t partition_count;
  struct disk_partition partitions[DISK_PARTITIONS_MAX];
};

/* Whether a partition can be a Cluster Shared Volume. */
static inline bool disk_partition_can_be_shared(const struct disk_partition *partition) {
  return partition->file_system == FILE_SYSTEM_NTFS || partition->file_system == FILE_SYSTEM_REFS;
}

/* "NTFS" */
const char *disk_file_system_name(enum disk_file_system file_system);

/* The drive letters of the disk's partitions as a mask; bit 0 is A. */
uint32_t disk_letters(const struct disk *disk);

/* The index of the smallest NTFS partition that is large enough for the quorum files, or
 * DISK_PARTITIONS_MAX. */
uint32_t disk_quorum_partition(const struct disk *disk);

/* The bytes available for partitions. */
uint64_t disk_room(const struct disk *disk);

/* Fills in a new disk's defaults: derives an identity from the seed, gives the rest of the disk to
 * a last partition without a size, and limits each partition's free space to what it can hold. */
void disk_complete(const struct cluster *cluster, struct disk *disk);

/* Serialises the number, identity, sizes, letters, file systems and labels; the rest is derived.
 * Returns the record's size, or 0 if it does not fit. */
size_t disk_write(const struct disk *disk, uint8_t record[DISK_RECORD_MAX]);

/* Returns false if the record is invalid. */
bool disk_read(const uint8_t *record, size_t size, struct disk *disk);

/* Reads the defined disk with this index. Returns false after the last one. */
bool disk_at(const struct cluster *cluster, uint32_t place, struct disk *disk);

/* The disk of a Physical Disk resource; its identity alone; and how many of its partitions can be
 * Cluster Shared Volumes. */
void disk_of_resource(const struct cluster *cluster, uint32_t resource, struct disk *disk);
uint32_t disk_volumes(const struct cluster *cluster, uint32_t resource);
struct disk_id disk_id_of_resource(const struct cluster *cluster, uint32_t resource);

/* The resource that stands for a disk; CLUSTER_NONE while the cluster does not own it. */
uint32_t disk_resource(const struct cluster *cluster, const struct disk_id *id);

/* The holder of the records among stored properties, beside the registry and registered types. */
#define DISK_HOLDER ((struct property_holder){CONTROL_OBJECT_USER, 1 + REGISTERED_TYPES_MAX})

/* Event handler, see event.def. */
bool disk_define(struct cluster *cluster, const struct event *event, struct effects *effects);

#endif
