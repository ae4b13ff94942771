#ifndef MODEL_RESOURCES_VOLUME_H
#define MODEL_RESOURCES_VOLUME_H
/* The volumes of the cluster's disks, and the paths that lead to them: a drive letter, the folder
 * of a Cluster Shared Volume, or the volume's GUID (model/resources/volume_path.h). */
#include "model/resources/disk.h"

struct volume {
  uint32_t resource;  /* the Physical Disk */
  uint32_t partition; /* index into disk.partitions */
  struct disk disk;
};

enum { VOLUME_PATH_BYTES = 64 };

/* Returns "\\?\Volume{...}", without a trailing backslash. */
const char *volume_guid_path(const struct disk_partition *partition, char room[VOLUME_PATH_BYTES]);

/* Where the volume is mounted: "S:\", "C:\ClusterStorage\Volume1\"; "" where it is nowhere. */
const char *volume_mount_point(const struct cluster *cluster, const struct volume *volume,
                               char room[VOLUME_PATH_BYTES]);

/* Finds the cluster volume that contains a path. Only disks that are online are considered. */
bool volume_find(const struct cluster *cluster, const char *path, struct volume *volume);

/* The same, including disks that are not online. */
bool volume_find_any(const struct cluster *cluster, const char *path, struct volume *volume);

#endif
