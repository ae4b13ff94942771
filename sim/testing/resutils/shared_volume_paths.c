/* Paths on Cluster Shared Volumes, for programs that back them up (sdk-api clustergetvolumepathname
 * and its siblings).  They ask the cluster of libclusapi.so, as a program on a node would ask the
 * node's. */
#include "model/resources/volume_path.h"
#include "model/state/object_name.h"
#include "model/state/status.h"
#include "sim/testing/resutils/resapi.h"
#include <stdlib.h>
#include <string.h>

enum {
  PATH_UNITS = 260,
  NO_DIRECT_IO = 1, /* VolumeStateNoDirectIO */
};

static BOOL fail(DWORD status) {
  SetLastError(status);
  return FALSE;
}

static size_t length_of(LPCWSTR text) {
  size_t length = 0;
  while (text[length] != 0)
    length++;
  return length;
}

/* Converts a path to UTF-8, truncating long ones: only the volume prefix matters. */
static bool narrow(LPCWSTR wide, char path[3 * PATH_UNITS + 1]) {
  uint8_t bytes[2 * (PATH_UNITS + 1)] = {0};
  size_t units = length_of(wide) < PATH_UNITS ? length_of(wide) : PATH_UNITS;
  if (units > 0 && (wide[units - 1] & 0xFC00) == 0xD800)
    units--; /* unpaired surrogate */
  for (size_t i = 0; i < units; i++) {
    bytes[2 * i] = (uint8_t)wide[i];
    bytes[2 * i + 1] = (uint8_t)(wide[i] >> 8);
  }
  return object_name_from_utf16le(bytes, 2 * units + 2, path, 3 * PATH_UNITS + 1);
}

/* --- what the cluster says --- */

/* "Id:offset" of the volume a path is on, as CLUSCTL_CLUSTER_GET_SHARED_VOLUME_ID answers. */
struct volume_id {
  WCHAR text[64];
};

static DWORD find_id(HCLUSTER cluster, LPCWSTR path, struct volume_id *id) {
  DWORD size = 0, bytes = (DWORD)((length_of(path) + 1) * sizeof(WCHAR));
  return ClusterControl(cluster, NULL, CLUSCTL_CLUSTER_GET_SHARED_VOLUME_ID, (LPVOID)(size_t)path,
                        bytes, id->text, sizeof id->text, &size);
}

/* Finds the volume with this resource Id and offset. */
static DWORD find_info(HCLUSTER cluster, struct volume_id *id, CLUS_CSV_VOLUME_INFO *info) {
  enum { VOLUMES_MAX = 64 };
  size_t colon = 0;
  uint64_t offset = 0;
  DWORD size = 0, room = VOLUMES_MAX * (sizeof *info + 12);
  while (id->text[colon] != ':')
    colon++;
  for (size_t i = colon + 1; id->text[i] != 0; i++)
    offset = offset * 10 + (uint64_t)(id->text[i] - '0');
  id->text[colon] = 0;
  HRESOURCE disk = OpenClusterResource(cluster, id->text);
  uint8_t *list = malloc(room);
  DWORD status =
      disk == NULL || list == NULL
          ? (DWORD)WIN32_NOT_ENOUGH_MEMORY
          : ClusterResourceControl(disk, NULL, CLUSCTL_RESOURCE_STORAGE_GET_SHARED_VOLUME_INFO,
                                   NULL, 0, list, room, &size);
  bool found = false;
  for (size_t at = 0; status == WIN32_SUCCESS && !found && at + 8 + sizeof *info <= size;) {
    CLUSPROP_VALUE head;
    memcpy(&head, list + at, sizeof head);
    memcpy(info, list + at + sizeof head, sizeof *info);
    found = info->VolumeOffset.QuadPart == offset;
    at += sizeof head + ((size_t)head.cbLength + 3) / 4 * 4;
  }
  free(list);
  if (disk != NULL)
    (void)CloseClusterResource(disk);
  return status != WIN32_SUCCESS || found ? status : (DWORD)WIN32_CLUSTER_NOT_SHARED_VOLUME;
}

/* Returns 0 if the path is on a Cluster Shared Volume, and fills `info` unless it is NULL. */
static DWORD ask(LPCWSTR path, CLUS_CSV_VOLUME_INFO *info) {
  struct volume_id id;
  if (path == NULL)
    return WIN32_INVALID_PARAMETER;
  HCLUSTER cluster = OpenCluster(NULL);
  if (cluster == NULL)
    return GetLastError();
  DWORD status = find_id(cluster, path, &id);
  if (status == WIN32_SUCCESS && info != NULL)
    status = find_info(cluster, &id, info);
  (void)CloseCluster(cluster);
  return status;
}

/* --- the functions --- */

BOOL WINAPI ClusterIsPathOnSharedVolume(LPCWSTR path) {
  DWORD status = ask(path, NULL);
  return status == WIN32_SUCCESS ? TRUE : fail(status);
}

/* The length of the path's mount point, without the trailing backslash. */
static DWORD mount_point(LPCWSTR path, size_t *length) {
  char text[3 * PATH_UNITS + 1];
  size_t name = 0;
  if (!narrow(path, text))
    return WIN32_INVALID_NAME;
  *length = volume_root(text);
  if (*length == 0)
    return WIN32_BAD_PATHNAME;
  DWORD status = ask(path, NULL);
  size_t folder = volume_shared_folder(text, &name);
  if (status == WIN32_SUCCESS && folder != 0)
    *length = folder; /* all of it ASCII, or there was no such volume */
  return status == WIN32_CLUSTER_NOT_SHARED_VOLUME ? (DWORD)WIN32_SUCCESS : status;
}

/* As GetVolumePathName. */
BOOL WINAPI ClusterGetVolumePathName(LPCWSTR path, LPWSTR mounted, DWORD units) {
  static const WCHAR current[] = {'C', ':', '\\', 0}; /* a relative path is on the current volume */
  size_t length = 0;
  if (path == NULL || mounted == NULL)
    return fail(WIN32_INVALID_PARAMETER);
  if (path[0] == 0)
    return fail(WIN32_SUCCESS);
  DWORD status = mount_point(path, &length);
  if (status == WIN32_BAD_PATHNAME && path[0] != '\\' && path[0] != '/') {
    path = current;
    length = 2;
  } else if (status != WIN32_SUCCESS) {
    return fail(status);
  }
  if (units < length + 2)
    return fail(ERROR_FILENAME_EXCED_RANGE);
  memmove(mounted, path, length * sizeof(WCHAR));
  mounted[length] = '\\';
  mounted[length + 1] = 0;
  return TRUE;
}

/* Only the mount point itself has a volume's name, and ends in a backslash. */
BOOL WINAPI ClusterGetVolumeNameForVolumeMountPoint(LPCWSTR mounted, LPWSTR name, DWORD units) {
  CLUS_CSV_VOLUME_INFO info = {0};
  size_t length = 0;
  if (mounted == NULL || name == NULL)
    return fail(WIN32_INVALID_PARAMETER);
  DWORD status = mount_point(mounted, &length);
  if (status != WIN32_SUCCESS)
    return fail(status);
  if (mounted[length] != '\\' || mounted[length + 1] != 0)
    return fail(WIN32_INVALID_NAME);
  status = ask(mounted, &info);
  if (status != WIN32_SUCCESS)
    return fail(status == WIN32_CLUSTER_NOT_SHARED_VOLUME ? (DWORD)WIN32_INVALID_PARAMETER
                                                          : status);
  if ((info.FaultState & NO_DIRECT_IO) != 0)
    return fail(WIN32_CSV_VOLUME_NOT_LOCAL);
  if (units <= length_of(info.szVolumeName))
    return fail(ERROR_FILENAME_EXCED_RANGE);
  memcpy(name, info.szVolumeName, (length_of(info.szVolumeName) + 1) * sizeof(WCHAR));
  return TRUE;
}

/* *units is the buffer size on input, and the required size with the NUL on output. */
static DWORD hand_over(LPCWSTR text, LPWSTR out, DWORD *units) {
  DWORD needed = (DWORD)length_of(text) + 1, room = *units;
  *units = needed;
  if (room < needed)
    return WIN32_MORE_DATA;
  memcpy(out, text, needed * sizeof(WCHAR));
  return WIN32_SUCCESS;
}

/* From 2012 on it only says where the volume is and what it is called. */
DWORD WINAPI ClusterPrepareSharedVolumeForBackup(LPCWSTR path, LPWSTR mounted,
                                                 LPDWORD mounted_units, LPWSTR name,
                                                 LPDWORD name_units) {
  CLUS_CSV_VOLUME_INFO info;
  WCHAR point[PATH_UNITS + 2];
  if (path == NULL || mounted == NULL || mounted_units == NULL || name == NULL ||
      name_units == NULL)
    return WIN32_INVALID_PARAMETER;
  DWORD status = ask(path, &info);
  if (status != WIN32_SUCCESS)
    return status == WIN32_CLUSTER_NOT_SHARED_VOLUME ? (DWORD)WIN32_INVALID_PARAMETER : status;
  if (!ClusterGetVolumePathName(path, point, sizeof point / sizeof point[0]))
    return GetLastError();
  status = hand_over(point, mounted, mounted_units);
  DWORD second = hand_over(info.szVolumeName, name, name_units);
  return status != WIN32_SUCCESS ? status : second;
}

/* A backup leaves no state here. */
DWORD WINAPI ClusterClearBackupStateForSharedVolume(LPCWSTR path) {
  DWORD status = ask(path, NULL);
  return status == WIN32_CLUSTER_NOT_SHARED_VOLUME ? (DWORD)WIN32_INVALID_PARAMETER : status;
}
