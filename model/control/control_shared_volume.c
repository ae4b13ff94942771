/* Codes of Cluster Shared Volumes (MS-CMRP a9d8bbc8 and its siblings). */
#include "model/control/value_list.h"
#include "model/nodes/node.h"
#include "model/resources/shared_volume.h"
#include "model/resources/volume.h"
#include <string.h>

enum { GUID_PATH_UNITS = 50 }; /* as CLUS_CSV_VOLUME_INFO has them */

/* "\\?\Volume{...}\" */
static const char *guid_path(const struct disk_partition *partition, char room[VOLUME_PATH_BYTES]) {
  size_t length = strlen(volume_guid_path(partition, room));
  memcpy(room + length, "\\", 2);
  return room;
}

/* VolumeStateNoFaults, NoDirectIO, NoAccess, InMaintenance: CLUSTER_CSV_VOLUME_FAULT_STATE. */
static uint32_t fault_state(const struct cluster *cluster, uint32_t index) {
  const struct resource *disk = cluster_resource(cluster, index);
  uint32_t owner = cluster_group(cluster, disk->group)->owner;
  bool lacks_access = shared_volume_state(cluster, index, owner) == SHARED_VOLUME_PAUSED &&
                      !shared_volume_changes_owner(cluster, index);
  return (disk->redirected ? 1u : 0u) | (lacks_access ? 2u : 0u) |
         (disk->maintenance != 0 ? 4u : 0u);
}

/* CLUS_CSV_VOLUME_INFO: offset, partition, fault state, backup state, friendly name, name. */
static void put_volume(struct value_list *list, const struct cluster *cluster,
                       const struct volume *volume) {
  enum { INFO_BYTES = 8 + 3 * 4 + 2 * VALUE_PATH_UNITS + 2 * GUID_PATH_UNITS };
  const struct disk_partition *partition = &volume->disk.partitions[volume->partition];
  char path[VOLUME_PATH_BYTES];
  value_list_begin(list, PROPERTY_SYNTAX_BINARY, INFO_BYTES);
  value_list_number(list, partition->offset, 8);
  value_list_number(list, partition->number, 4);
  value_list_number(list, fault_state(cluster, volume->resource), 4);
  value_list_number(list, 0, 4);
  (void)volume_mount_point(cluster, volume, path);
  path[strlen(path) - 1] = '\0';
  value_list_text(list, path, VALUE_PATH_UNITS);
  value_list_text(list, guid_path(partition, path), GUID_PATH_UNITS);
}

/* A value for each partition of the disk that is a volume. */
struct control_answer control_shared_volume_info(const struct cluster *cluster,
                                                 const struct control_request *request) {
  struct value_list list = {.request = request};
  struct volume volume = {.resource = request->holder.index};
  if (!shared_volume_exists(cluster, volume.resource))
    return control_refused(WIN32_INVALID_FUNCTION);
  if (!shared_volume_is_described(cluster, volume.resource, request->in, request->in_size))
    return control_refused(WIN32_RESOURCE_NOT_ONLINE);
  disk_of_resource(cluster, volume.resource, &volume.disk);
  for (; volume.partition < volume.disk.partition_count; volume.partition++)
    if (disk_partition_can_be_shared(&volume.disk.partitions[volume.partition]))
      put_volume(&list, cluster, &volume);
  return value_list_close(&list);
}

/* A CLUSTER_SHARED_VOLUME_STATE_INFO for every volume and every node that takes part: volume, node,
 * state (docs/fidelity.md row "shared-volume-states"). */
struct control_answer control_shared_volume_states(const struct cluster *cluster,
                                                   const struct control_request *request) {
  struct value_list list = {.request = request};
  char path[SHARED_VOLUME_NAME_MAX];
  uint32_t index = request->holder.index;
  if (!shared_volume_exists(cluster, index))
    return control_refused(WIN32_INVALID_FUNCTION);
  for (uint32_t place = 0; place < disk_volumes(cluster, index); place++)
    for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++) {
      if (!node_takes_part(cluster, node))
        continue;
      value_list_text(&list, shared_volume_path(cluster, index, place, path), VALUE_PATH_UNITS);
      value_list_text(&list, cluster_name(cluster, OBJECT_NODE, node), VALUE_PATH_UNITS);
      value_list_number(&list, shared_volume_state_at(cluster, index, place, node), 4);
    }
  return value_list_answer(&list);
}

/* The partition whose volume somebody names: by its path, or the last part of it. */
static bool find_named(const struct cluster *cluster, const struct control_request *request,
                       struct volume *volume) {
  char asked[NAME_BYTES_MAX], path[VOLUME_PATH_BYTES];
  if (request->in == NULL ||
      !object_name_from_utf16le(request->in, request->in_size, asked, sizeof asked))
    return false;
  volume->resource = request->holder.index;
  disk_of_resource(cluster, volume->resource, &volume->disk);
  for (volume->partition = 0; volume->partition < volume->disk.partition_count;
       volume->partition++) {
    size_t length = strlen(volume_mount_point(cluster, volume, path));
    if (length == 0)
      continue;
    path[length - 1] = '\0';
    if (object_name_is(asked, path) ||
        object_name_is(asked, path + sizeof "C:\\ClusterStorage\\" - 1) ||
        object_name_is(asked, guid_path(&volume->disk.partitions[volume->partition], path)))
      return true;
  }
  return false;
}

/* The input names the volume (mscs/clusctl-resource-enable-shared-volume-directio); the output is
 * the path with its GUID.  It holds for all volumes of the disk. */
static struct control_answer direct_io(const struct cluster *cluster,
                                       const struct control_request *request, bool redirected) {
  char guid[VOLUME_PATH_BYTES];
  struct volume volume;
  uint32_t index = request->holder.index;
  if (!shared_volume_exists(cluster, index))
    return control_refused(WIN32_INVALID_FUNCTION);
  if (!find_named(cluster, request, &volume))
    return control_refused(WIN32_INVALID_PARAMETER);
  if (cluster_resource(cluster, index)->state != RESOURCE_ONLINE)
    return control_refused(WIN32_RESOURCE_NOT_ONLINE);
  struct control_answer written =
      control_text(request, guid_path(&volume.disk.partitions[volume.partition], guid));
  if (written.status == WIN32_SUCCESS) {
    written.acts = true;
    written.event = (struct event){
        .kind = EVENT_REDIRECT_SHARED_VOLUME, .subject = index, .argument = redirected};
  }
  return written;
}

struct control_answer control_enable_direct_io(const struct cluster *cluster,
                                               const struct control_request *request) {
  return direct_io(cluster, request, false);
}

struct control_answer control_disable_direct_io(const struct cluster *cluster,
                                                const struct control_request *request) {
  return direct_io(cluster, request, true);
}
