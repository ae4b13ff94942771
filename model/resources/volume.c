#include "model/resources/volume.h"
#include "model/resources/shared_volume.h"
#include "model/resources/volume_folder.h"
#include "model/resources/volume_path.h"
#include <string.h>

/* --- volumes --- */

static char *append(char *to, const char *text) {
  while (*text != '\0')
    *to++ = *text++;
  *to = '\0';
  return to;
}

const char *volume_guid_path(const struct disk_partition *partition, char room[VOLUME_PATH_BYTES]) {
  append(append(append(room, "\\\\?\\Volume{"), partition->volume), "}");
  return room;
}

/* The place of the volume among the shared ones of its disk. */
static uint32_t shared_place(const struct volume *volume) {
  uint32_t place = 0;
  for (uint32_t i = 0; i < volume->partition; i++)
    place += disk_partition_can_be_shared(&volume->disk.partitions[i]);
  return place;
}

const char *volume_mount_point(const struct cluster *cluster, const struct volume *volume,
                               char room[VOLUME_PATH_BYTES]) {
  const struct disk_partition *partition = &volume->disk.partitions[volume->partition];
  room[0] = '\0';
  if (shared_volume_exists(cluster, volume->resource)) {
    char path[SHARED_VOLUME_NAME_MAX];
    if (disk_partition_can_be_shared(partition))
      append(
          append(room, shared_volume_path(cluster, volume->resource, shared_place(volume), path)),
          "\\");
  } else if (partition->letter != 0) {
    append(room, (const char[]){partition->letter, ':', '\\', '\0'});
  }
  return room;
}

enum { STORAGE_PREFIX_LENGTH = sizeof "C:\\ClusterStorage\\" - 1 };

/* Whether the path begins with where the volume is mounted, or with its GUID. */
static bool leads_to(const struct cluster *cluster, const struct volume *volume, const char *path) {
  char room[VOLUME_PATH_BYTES];
  size_t name = 0, prefix = volume_path_part(path, "\\\\?");
  const struct disk_partition *partition = &volume->disk.partitions[volume->partition];
  if (volume_path_part(path, volume_guid_path(partition, room)) != 0)
    return true;
  size_t length = strlen(volume_mount_point(cluster, volume, room));
  if (length == 0)
    return false;
  room[length - 1] = '\0';
  if (shared_volume_exists(cluster, volume->resource))
    return volume_shared_folder(path, &name) != 0 &&
           volume_path_part(path + name, room + STORAGE_PREFIX_LENGTH) != 0;
  return volume_path_part(path + (prefix == 0 ? 0 : prefix + 1), room) != 0;
}

/* What a path tells about its disk.  Most disks are ruled out by this, which spares decoding them.
 */
struct clue {
  bool has_guid;      /* it may lead to any disk */
  const char *folder; /* the path from the name of its folder in ClusterStorage on, or NULL */
  uint32_t number;    /* at the end of that name */
};

static struct clue clue_of(const char *path, size_t root) {
  size_t name = 0, end = volume_shared_folder(path, &name);
  struct clue clue = {.has_guid = path[root - 1] == '}', .folder = end == 0 ? NULL : path + name};
  for (size_t i = name; i < end; i++)
    clue.number =
        path[i] >= '0' && path[i] <= '9' ? 10 * clue.number + (uint32_t)(path[i] - '0') : 0;
  return clue;
}

/* Only the disk's record says how many volumes it has, so this allows for the most. */
static bool may_be_later_volume(const struct cluster *cluster, uint32_t resource, uint32_t number) {
  for (uint32_t place = 1; place < DISK_PARTITIONS_MAX; place++)
    if (number == cluster_resource(cluster, resource)->shared_volume + place ||
        volume_folder_of(cluster, resource, place) != CLUSTER_NONE)
      return true;
  return false;
}

static bool may_lead_to(const struct cluster *cluster, uint32_t resource, const struct clue *clue) {
  char room[SHARED_VOLUME_NAME_MAX];
  if (clue->has_guid)
    return true;
  if (!shared_volume_exists(cluster, resource))
    return clue->folder == NULL; /* no disk has the letter C */
  if (clue->folder == NULL)
    return false;
  const char *first = shared_volume_path(cluster, resource, 0, room) + STORAGE_PREFIX_LENGTH;
  return volume_path_part(clue->folder, first) != 0 ||
         may_be_later_volume(cluster, resource, clue->number);
}

static bool find(const struct cluster *cluster, const char *path, bool online,
                 struct volume *volume) {
  size_t root = volume_root(path);
  if (root == 0)
    return false;
  const struct clue clue = clue_of(path, root);
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++) {
    if (cluster_resource(cluster, i)->type != TYPE_PHYSICAL_DISK ||
        cluster_resource(cluster, i)->deleted ||
        (online && cluster_resource(cluster, i)->state != RESOURCE_ONLINE) ||
        !may_lead_to(cluster, i, &clue))
      continue;
    volume->resource = i;
    disk_of_resource(cluster, i, &volume->disk);
    for (volume->partition = 0; volume->partition < volume->disk.partition_count;
         volume->partition++)
      if (leads_to(cluster, volume, path))
        return true;
  }
  return false;
}

bool volume_find(const struct cluster *cluster, const char *path, struct volume *volume) {
  return find(cluster, path, true, volume);
}

bool volume_find_any(const struct cluster *cluster, const char *path, struct volume *volume) {
  return find(cluster, path, false, volume);
}
