/* Control codes that find the disk or Cluster Shared Volume of a path. They do not check that the
 * file exists (docs/fidelity.md "paths"). */
#include "model/control/value_list.h"
#include "model/resources/shared_volume.h"
#include "model/resources/volume.h"
#include "model/resources/volume_path.h"
#include "model/state/object_guid.h"
#include <string.h>

enum { PATH_UNITS = 260, PATH_BYTES = 3 * PATH_UNITS + 1 };

/* Reads the input path, truncating long ones: only the prefix matters. False if it is invalid. */
static bool read_path(const struct control_request *request, char path[PATH_BYTES]) {
  uint8_t wide[2 * PATH_UNITS] = {0};
  size_t size = 0;
  while (size + 2 < sizeof wide && size + 1 < request->in_size &&
         (request->in[size] | request->in[size + 1]) != 0)
    size += 2;
  if (size > 0 && (request->in[size - 1] & 0xFC) == 0xD8)
    size -= 2; /* unpaired surrogate */
  if (request->in == NULL || size + 1 >= request->in_size)
    return false;
  memcpy(wide, request->in, size);
  return object_name_from_utf16le(wide, size + 2, path, PATH_BYTES);
}

/* MS-CMRP 3.1.4.3.1.39, mscs/clusctl-resource-storage-is-path-valid */
struct control_answer control_is_path_valid(const struct cluster *cluster,
                                            const struct control_request *request) {
  char path[PATH_BYTES];
  struct volume volume;
  if (cluster_resource(cluster, request->holder.index)->type != TYPE_PHYSICAL_DISK)
    return control_refused(WIN32_INVALID_FUNCTION);
  if (!read_path(request, path))
    return control_refused(WIN32_INVALID_PARAMETER);
  if (volume_root(path) == 0)
    return control_refused(WIN32_BAD_PATHNAME);
  return volume_find(cluster, path, &volume) && volume.resource == request->holder.index
             ? control_output(request, 0)
             : control_refused(WIN32_PATH_NOT_FOUND);
}

/* mscs/clusctl-resource-type-storage-get-resourceid: the Id opens the resource. */
struct control_answer control_disk_of_path(const struct cluster *cluster,
                                           const struct control_request *request) {
  char path[PATH_BYTES], id[GUID_TEXT];
  struct volume volume;
  if (request->holder.index != TYPE_PHYSICAL_DISK)
    return control_refused(WIN32_INVALID_FUNCTION);
  if (!read_path(request, path))
    return control_refused(WIN32_INVALID_PARAMETER);
  if (!volume_find(cluster, path, &volume))
    return control_refused(WIN32_RESOURCE_NOT_FOUND);
  cluster_guid(cluster, OBJECT_RESOURCE, volume.resource, id);
  return control_text(request, id);
}

/* mscs/clusctl-resource-type-storage-get-diskid */
struct control_answer control_disk_id_of_path(const struct cluster *cluster,
                                              const struct control_request *request) {
  char path[PATH_BYTES];
  struct volume volume;
  struct value_list list = {.request = request};
  if (request->holder.index != TYPE_PHYSICAL_DISK)
    return control_refused(WIN32_INVALID_FUNCTION);
  if (!read_path(request, path))
    return control_refused(WIN32_INVALID_PARAMETER);
  if (!volume_find(cluster, path, &volume))
    return control_refused(WIN32_PATH_NOT_FOUND);
  value_list_disk_id(&list, &volume.disk.id);
  return value_list_answer(&list);
}

static bool find_shared(const struct cluster *cluster, const char *path, struct volume *volume) {
  return volume_find(cluster, path, volume) && shared_volume_exists(cluster, volume->resource) &&
         disk_partition_can_be_shared(&volume->disk.partitions[volume->partition]);
}

/* MS-CMRP 3.1.4.3.2.31 */
struct control_answer control_is_on_shared_volume(const struct cluster *cluster,
                                                  const struct control_request *request) {
  char path[PATH_BYTES];
  struct volume volume;
  if (!read_path(request, path))
    return control_refused(WIN32_INVALID_PARAMETER);
  return find_shared(cluster, path, &volume) ? control_output(request, 0)
                                             : control_refused(WIN32_CLUSTER_NOT_SHARED_VOLUME);
}

/* MS-CMRP 3.1.4.3.7.17: "Id:offset" of the volume that a path is on. */
struct control_answer control_shared_volume_id(const struct cluster *cluster,
                                               const struct control_request *request) {
  char path[PATH_BYTES], id[GUID_TEXT + 1 + 20], digits[20];
  struct volume volume;
  size_t at = GUID_TEXT - 1, count = 0;
  if (!read_path(request, path))
    return control_refused(WIN32_INVALID_PARAMETER);
  if (!find_shared(cluster, path, &volume))
    return control_refused(WIN32_CLUSTER_NOT_SHARED_VOLUME);
  cluster_guid(cluster, OBJECT_RESOURCE, volume.resource, id);
  id[at++] = ':';
  for (uint64_t n = volume.disk.partitions[volume.partition].offset; n > 0; n /= 10)
    digits[count++] = (char)('0' + n % 10);
  while (count > 0)
    id[at++] = digits[--count];
  id[at] = '\0';
  return control_text(request, id);
}
