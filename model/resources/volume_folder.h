#ifndef MODEL_RESOURCES_VOLUME_FOLDER_H
#define MODEL_RESOURCES_VOLUME_FOLDER_H
/* The folders in C:\ClusterStorage that an administrator has renamed.  `place` counts the shared
 * volumes of a disk from 0. */
#include "model/resources/volume.h"
#include "model/storage/pool.h"

enum { VOLUME_FOLDER_LENGTH_MAX = VOLUME_PATH_BYTES - 2 }; /* a backslash and a NUL follow it */

static inline uint64_t volume_folder_key(const struct cluster *cluster, uint32_t resource,
                                         uint32_t place) {
  assert(place < DISK_PARTITIONS_MAX);
  return pool_link(cluster, resource) * DISK_PARTITIONS_MAX + place;
}

/* The device HW_VOLUME_FOLDER, or CLUSTER_NONE if the folder was not renamed. */
static inline uint32_t volume_folder_of(const struct cluster *cluster, uint32_t resource,
                                        uint32_t place) {
  return hardware_rows_exist(cluster, HW_VOLUME_FOLDER)
             ? hardware_next_with_key(cluster, HW_VOLUME_FOLDER_KEY,
                                      volume_folder_key(cluster, resource, place), CLUSTER_NONE)
             : CLUSTER_NONE;
}

#endif
