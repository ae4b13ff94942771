/* A volume's number is its kind in the top two bits; then a host and a letter, a resource and a
 * partition, or the hash of a share's name. */
#include "model/hardware/file_volume.h"
#include "model/hardware/file_path.h"
#include "model/hardware/hardware.h"
#include "model/machines/memory_file.h"
#include "model/resources/maintenance_mode.h"
#include "model/resources/shared_volume.h"
#include "model/resources/storage.h"
#include "model/resources/volume.h"
#include "model/resources/volume_path.h"
#include <string.h>

enum { KIND_SHIFT = 30, PARTS = 32, KEY_SIZE = 9 };

#define SHARE_SIZE (UINT64_C(64) << 40) /* docs/fidelity/virtual-disks.md, "volumes" */

static uint32_t number_of(enum file_volume_kind kind, uint32_t rest) {
  return (uint32_t)kind << KIND_SHIFT | rest;
}

static uint32_t object_of(uint32_t volume, enum file_volume_kind kind) {
  return file_volume_kind(volume) == kind ? (volume - number_of(kind, 0)) / PARTS : CLUSTER_NONE;
}

enum file_volume_kind file_volume_kind(uint32_t volume) {
  return (enum file_volume_kind)(volume >> KIND_SHIFT);
}

uint32_t file_volume_local(uint32_t host, char letter) {
  return number_of(FILE_VOLUME_LOCAL, host * PARTS + (uint32_t)letter % PARTS);
}

uint32_t file_volume_of_disk(uint32_t resource, uint32_t partition) {
  return number_of(FILE_VOLUME_DISK, resource * PARTS + partition);
}

uint32_t file_volume_of_path(const struct cluster *cluster, uint32_t host, const char *path) {
  struct volume found;
  if (path[0] == '\\') {
    char share[FILE_PATH_SIZE] = "";
    memcpy(share, path, file_path_root(path));
    return number_of(FILE_VOLUME_SHARE, object_name_hash(share) >> 3); /* never CLUSTER_NONE */
  }
  bool shared = volume_path_part(path, "C:\\ClusterStorage") != 0;
  if ((shared || volume_path_part(path, "C:") == 0) && volume_find_any(cluster, path, &found))
    return file_volume_of_disk(found.resource, found.partition);
  return shared ? CLUSTER_NONE : file_volume_local(host, path[0]);
}

uint32_t file_volume_host(uint32_t volume) {
  return object_of(volume, FILE_VOLUME_LOCAL);
}

uint32_t file_volume_resource(const struct cluster *cluster, uint32_t volume) {
  uint32_t index = object_of(volume, FILE_VOLUME_DISK);
  if (index >= cluster->count[OBJECT_RESOURCE])
    return CLUSTER_NONE;
  const struct resource *disk = cluster_resource(cluster, index);
  return disk->type == TYPE_PHYSICAL_DISK && !disk->deleted ? index : CLUSTER_NONE;
}

uint32_t file_volume_csv(const struct cluster *cluster, uint32_t volume) {
  uint32_t disk = file_volume_resource(cluster, volume);
  return disk != CLUSTER_NONE && shared_volume_exists(cluster, disk) ? disk : CLUSTER_NONE;
}

bool file_volume_is_mounted(const struct cluster *cluster, uint32_t volume, uint32_t host) {
  enum file_volume_kind kind = file_volume_kind(volume);
  uint32_t index = file_volume_resource(cluster, volume);
  if (kind == FILE_VOLUME_DEFAULT)
    return storage_reached(cluster, host);
  if (index == CLUSTER_NONE)
    return kind == FILE_VOLUME_SHARE ? volume != CLUSTER_NONE : file_volume_host(volume) == host;
  const struct resource *disk = cluster_resource(cluster, index);
  if (disk->shared_volume != 0)
    return disk->maintenance == MAINTENANCE_NONE &&
           shared_volume_state(cluster, index, host) != SHARED_VOLUME_UNAVAILABLE;
  return disk->state == RESOURCE_ONLINE && cluster_group(cluster, disk->group)->owner == host &&
         storage_reached(cluster, host);
}

/* --- space --- */

/* The number as a text, because texts are indexed. */
static const char *key_of(uint32_t volume, char key[KEY_SIZE]) {
  for (unsigned i = 0; i < KEY_SIZE - 1; i++)
    key[i] = "0123456789abcdef"[volume >> (28 - 4 * i) & 15];
  key[KEY_SIZE - 1] = '\0';
  return key;
}

static uint32_t use_of(const struct cluster *cluster, uint32_t volume) {
  char key[KEY_SIZE];
  return hardware_next_with_text(cluster, HW_VOLUME_USE_KEY, key_of(volume, key), CLUSTER_NONE);
}

uint64_t file_volume_used(const struct cluster *cluster, uint32_t volume) {
  return hardware_number(cluster, use_of(cluster, volume), HW_VOLUME_USE_BYTES);
}

/* `stated` is the size of the memory files that the free space of a disk allows for. */
static uint64_t capacity_of(const struct cluster *cluster, uint32_t volume, uint64_t stated) {
  uint32_t resource = file_volume_resource(cluster, volume), host = file_volume_host(volume);
  struct disk disk;
  if (host != CLUSTER_NONE)
    return hardware_number(cluster, hardware_of_host(host), HW_HOST_DRIVE_SIZE);
  if (resource == CLUSTER_NONE)
    return file_volume_kind(volume) == FILE_VOLUME_DISK ? 0 : SHARE_SIZE;
  disk_of_resource(cluster, resource, &disk);
  if (volume % PARTS >= disk.partition_count)
    return 0;
  uint64_t capacity = disk.partitions[volume % PARTS].free + stated;
  uint64_t size = disk.partitions[volume % PARTS].size;
  return capacity < size ? capacity : size;
}

uint64_t file_volume_free(const struct cluster *cluster, uint32_t volume) {
  struct memory_file_use memory = memory_file_use_of(cluster, volume);
  uint64_t capacity = capacity_of(cluster, volume, memory.stated);
  uint64_t used = file_volume_used(cluster, volume) + memory.taken;
  return capacity > used ? capacity - used : 0;
}

void file_volume_take(struct cluster *cluster, uint32_t volume, uint64_t bytes,
                      struct effects *effects) {
  uint32_t use = use_of(cluster, volume);
  char key[KEY_SIZE];
  if (bytes == 0)
    return;
  if (use == CLUSTER_NONE) {
    if (!hardware_has_free_slots(cluster, FILE_VOLUME_ROWS, 1))
      return;
    use = hardware_add(cluster, HARDWARE_CLUSTER, HW_VOLUME_USE, effects);
    hardware_set_text(cluster, use, HW_VOLUME_USE_KEY, key_of(volume, key), effects);
  }
  hardware_set(cluster, use, HW_VOLUME_USE_BYTES,
               hardware_number(cluster, use, HW_VOLUME_USE_BYTES) + bytes, effects);
}

void file_volume_release(struct cluster *cluster, uint32_t volume, uint64_t bytes,
                         struct effects *effects) {
  uint32_t use = use_of(cluster, volume);
  uint64_t used = hardware_number(cluster, use, HW_VOLUME_USE_BYTES);
  hardware_set(cluster, use, HW_VOLUME_USE_BYTES, used > bytes ? used - bytes : 0, effects);
}
