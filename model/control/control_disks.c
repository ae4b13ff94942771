/* Codes that describe disks: those of Physical Disk resources, and those that the cluster does not
 * own yet (mscs/value-lists-for-storage-class-resources, MS-CMRP 3.1.4.3.1.38, .45 and .61). */
#include "model/control/value_list.h"
#include "model/hardware/file_volume.h"
#include "model/resources/shared_volume.h"
#include "model/resources/storage.h"
#include "model/resources/volume.h"
#include "model/resources/volume_serial.h"
#include "model/state/digest.h"
#include <string.h>

/* Which version of CLUS_PARTITION_INFO to write. */
enum detail { DETAIL_BASIC, DETAIL_EX, DETAIL_EX2 };

/* CLUSPROP_PIFLAGS */
enum {
  FLAG_STICKY = 0x1, /* it has a drive letter */
  FLAG_USABLE = 0x4,
  FLAG_DEFAULT_QUORUM = 0x8,
  FLAG_USABLE_FOR_CSV = 0x10,
  FLAG_RAW = 0x40,
};

enum {
  SECTOR_BYTES = 512,
  FILE_SYSTEM_UNITS = 32,
  COMPONENT_MAX = 255,
  FLAGS_FAT = 0x6,  /* FS_CASE_IS_PRESERVED, FS_UNICODE_STORED_ON_DISK */
  FLAGS_NTFS = 0xF, /* and FS_CASE_SENSITIVE, FS_PERSISTENT_ACLS */
  BASIC_BYTES = 4 + 2 * VALUE_PATH_UNITS + 2 * VALUE_PATH_UNITS + 3 * 4 + 2 * FILE_SYSTEM_UNITS,
  EX_BYTES = BASIC_BYTES + 8 + 8 + 4 + 4 + GUID_BYTES,
  EX2_BYTES = EX_BYTES + GUID_BYTES + 2 * VALUE_PATH_UNITS + 4,
};

static uint32_t flags_of(const struct volume *volume, bool has_letter) {
  const struct disk_partition *partition = &volume->disk.partitions[volume->partition];
  return (has_letter ? FLAG_STICKY : 0u) |
         (partition->file_system == FILE_SYSTEM_NTFS ? FLAG_USABLE : 0u) |
         (disk_quorum_partition(&volume->disk) == volume->partition ? FLAG_DEFAULT_QUORUM : 0u) |
         (disk_partition_can_be_shared(partition) ? FLAG_USABLE_FOR_CSV : 0u) |
         (partition->file_system == FILE_SYSTEM_RAW ? FLAG_RAW : 0u);
}

/* From 2012 on a Cluster Shared Volume has a file system of its own above the disk's. */
static const char *file_system_of(const struct cluster *cluster, const struct volume *volume) {
  const struct disk_partition *partition = &volume->disk.partitions[volume->partition];
  return volume->resource != CLUSTER_NONE && shared_volume_exists(cluster, volume->resource) &&
                 disk_partition_can_be_shared(partition) && cluster->level >= LEVEL_WS2012
             ? "CSVFS"
             : disk_file_system_name(partition->file_system);
}

static uint32_t file_system_flags(enum disk_file_system file_system) {
  if (file_system == FILE_SYSTEM_RAW)
    return 0;
  return file_system == FILE_SYSTEM_NTFS || file_system == FILE_SYSTEM_REFS ? FLAGS_NTFS
                                                                            : FLAGS_FAT;
}

/* Writes CLUS_PARTITION_INFO or an extended form. The device name is the drive letter ("S:") or the
 * volume's GUID path (docs/fidelity.md "disk-partitions"). */
static void put_partition(struct value_list *list, const struct cluster *cluster,
                          const struct volume *volume, enum detail detail) {
  static const struct {
    uint32_t syntax;
    size_t bytes;
  } heads[] = {[DETAIL_BASIC] = {VALUE_PARTITION_INFO, BASIC_BYTES},
               [DETAIL_EX] = {VALUE_PARTITION_INFO_EX, EX_BYTES},
               [DETAIL_EX2] = {VALUE_PARTITION_INFO_EX2, EX2_BYTES}};
  const struct disk_partition *partition = &volume->disk.partitions[volume->partition];
  bool is_shared =
      volume->resource != CLUSTER_NONE && shared_volume_exists(cluster, volume->resource);
  bool has_letter = partition->letter != 0 && !is_shared,
       raw = partition->file_system == FILE_SYSTEM_RAW;
  char device[VOLUME_PATH_BYTES] = {partition->letter, ':', '\0'};
  value_list_begin(list, heads[detail].syntax, heads[detail].bytes);
  value_list_number(list, flags_of(volume, has_letter), 4);
  value_list_text(list, has_letter ? device : volume_guid_path(partition, device),
                  VALUE_PATH_UNITS);
  value_list_text(list, partition->label, VALUE_PATH_UNITS);
  value_list_number(list, volume_serial_number(partition), 4);
  value_list_number(list, raw ? 0 : COMPONENT_MAX, 4);
  value_list_number(list, file_system_flags(partition->file_system), 4);
  value_list_text(list, file_system_of(cluster, volume), FILE_SYSTEM_UNITS);
  if (detail == DETAIL_BASIC)
    return;
  value_list_number(list, partition->size, 8);
  value_list_number(
      list,
      volume->resource == CLUSTER_NONE
          ? partition->free
          : file_volume_free(cluster, file_volume_of_disk(volume->resource, volume->partition)),
      8);
  value_list_number(list, volume->disk.number, 4);
  value_list_number(list, partition->number, 4);
  value_list_guid(list, partition->volume);
  if (detail == DETAIL_EX)
    return;
  char id[GUID_TEXT] = "";
  if (volume->disk.id.gpt)
    object_guid_write(
        digest_text(digest_number(DIGEST_START, partition->number), partition->volume), id);
  value_list_guid(list, id);
  value_list_text(list, volume->disk.id.gpt ? "Basic data partition" : "", VALUE_PATH_UNITS);
  value_list_number(list, 0, 4); /* not encrypted */
}

/* "{...}", the value of DiskIdGuid */
static void put_guid_text(struct value_list *list, const char *guid) {
  char text[GUID_TEXT + 2] = "{";
  memcpy(text + 1, guid, GUID_TEXT - 1);
  memcpy(text + GUID_TEXT, "}", 2);
  value_list_begin(list, VALUE_DISK_GUID, 2 * sizeof text);
  value_list_text(list, text, sizeof text);
  value_list_end(list);
}

static void put_disk(struct value_list *list, const struct cluster *cluster, struct volume *volume,
                     enum detail detail, bool mounted) {
  const struct disk *disk = &volume->disk;
  if (disk->id.gpt)
    put_guid_text(list, disk->id.guid);
  else
    value_list_add(list, VALUE_DISK_SIGNATURE, disk->id.signature, 4);
  value_list_add(list, VALUE_SCSI_ADDRESS, disk->number << 24, 4); /* the LUN is its number */
  value_list_add(list, VALUE_DISK_NUMBER, disk->number, 4);
  value_list_add(list, VALUE_DISK_SIZE, disk->size, 8);
  for (volume->partition = 0; mounted && volume->partition < disk->partition_count;
       volume->partition++)
    put_partition(list, cluster, volume, detail);
}

/* --- of a resource --- */

/* MS-CMRP: only storage-class resources support these codes. */
static bool is_disk(const struct cluster *cluster, const struct control_request *request) {
  return cluster_resource(cluster, request->holder.index)->type == TYPE_PHYSICAL_DISK;
}

static bool is_online(const struct cluster *cluster, uint32_t resource) {
  return cluster_resource(cluster, resource)->state == RESOURCE_ONLINE;
}

/* The volumes of a disk that is not online are mounted nowhere (docs/fidelity.md row
 * "disk-offline"). */
static struct control_answer info(const struct cluster *cluster,
                                  const struct control_request *request, enum detail detail) {
  struct value_list list = {.request = request};
  struct volume volume = {.resource = request->holder.index};
  if (!is_disk(cluster, request))
    return control_refused(WIN32_INVALID_FUNCTION);
  disk_of_resource(cluster, volume.resource, &volume.disk);
  put_disk(&list, cluster, &volume, detail,
           shared_volume_is_described(cluster, volume.resource, request->in, request->in_size));
  return value_list_close(&list);
}

struct control_answer control_disk_info(const struct cluster *cluster,
                                        const struct control_request *request) {
  return info(cluster, request, DETAIL_BASIC);
}

struct control_answer control_disk_info_ex(const struct cluster *cluster,
                                           const struct control_request *request) {
  return info(cluster, request, DETAIL_EX);
}

struct control_answer control_disk_info_ex2(const struct cluster *cluster,
                                            const struct control_request *request) {
  return info(cluster, request, DETAIL_EX2);
}

/* CLUS_DISK_NUMBER_INFO (MS-CMRP 3.1.4.3.1.62; a value list, says the page of MsCS) */
struct control_answer control_disk_number(const struct cluster *cluster,
                                          const struct control_request *request) {
  struct disk disk;
  if (!is_disk(cluster, request))
    return control_refused(WIN32_INVALID_FUNCTION);
  disk_of_resource(cluster, request->holder.index, &disk);
  return control_words(request, (const uint32_t[]){disk.number, SECTOR_BYTES}, 2);
}

struct control_answer control_disk_id(const struct cluster *cluster,
                                      const struct control_request *request) {
  struct value_list list = {.request = request};
  if (!is_disk(cluster, request))
    return control_refused(WIN32_INVALID_FUNCTION);
  struct disk_id id = disk_id_of_resource(cluster, request->holder.index);
  value_list_disk_id(&list, &id);
  return value_list_answer(&list);
}

/* The input is the number of a partition, the output its paths (MS-CMRP 3.1.4.3.1.47). */
struct control_answer control_mount_points(const struct cluster *cluster,
                                           const struct control_request *request) {
  struct volume volume = {.resource = request->holder.index};
  struct text_list list = {.request = request};
  char path[VOLUME_PATH_BYTES];
  if (!is_disk(cluster, request))
    return control_refused(WIN32_INVALID_FUNCTION);
  if (request->in == NULL || request->in_size < 4)
    return control_refused(WIN32_INVALID_PARAMETER);
  if (!is_online(cluster, volume.resource))
    return control_refused(WIN32_RESOURCE_NOT_ONLINE);
  disk_of_resource(cluster, volume.resource, &volume.disk);
  uint32_t number = (uint32_t)request->in[0] | (uint32_t)request->in[1] << 8 |
                    (uint32_t)request->in[2] << 16 | (uint32_t)request->in[3] << 24;
  while (volume.partition < volume.disk.partition_count &&
         volume.disk.partitions[volume.partition].number != number)
    volume.partition++;
  if (volume.partition == volume.disk.partition_count)
    return control_refused(WIN32_INVALID_PARAMETER);
  if (volume_mount_point(cluster, &volume, path)[0] != '\0')
    control_add_text(&list, path);
  return control_texts(&list);
}

/* No volume is ever left dirty here. */
struct control_answer control_dirty_volumes(const struct cluster *cluster,
                                            const struct control_request *request) {
  return is_disk(cluster, request) ? control_output(request, 0)
                                   : control_refused(WIN32_INVALID_FUNCTION);
}

/* docs/fidelity.md "is-shared-volume" */
struct control_answer control_is_shared_volume(const struct cluster *cluster,
                                               const struct control_request *request) {
  if (!is_disk(cluster, request))
    return control_refused(WIN32_INVALID_FUNCTION);
  return shared_volume_exists(cluster, request->holder.index)
             ? control_output(request, 0)
             : control_refused(WIN32_CLUSTER_NOT_SHARED_VOLUME);
}

/* --- of the resource type: disks that no resource stands for --- */

static struct control_answer available(const struct cluster *cluster,
                                       const struct control_request *request, enum detail detail,
                                       bool with_volumes) {
  struct value_list list = {.request = request};
  struct volume volume = {.resource = CLUSTER_NONE};
  if (request->holder.index != TYPE_PHYSICAL_DISK)
    return control_refused(WIN32_INVALID_FUNCTION);
  bool reached = request->node == CLUSTER_NONE || storage_reached(cluster, request->node);
  for (uint32_t i = 0; reached && disk_at(cluster, i, &volume.disk); i++)
    if (disk_resource(cluster, &volume.disk.id) == CLUSTER_NONE)
      put_disk(&list, cluster, &volume, detail, with_volumes);
  return value_list_close(&list);
}

struct control_answer control_available_disks(const struct cluster *cluster,
                                              const struct control_request *request) {
  return available(cluster, request, DETAIL_BASIC, true);
}

struct control_answer control_available_disks_ex(const struct cluster *cluster,
                                                 const struct control_request *request) {
  return available(cluster, request, DETAIL_EX, true);
}

/* Whether the input is this disk's Id, as value_list_disk_id() writes it. */
static bool is_named(const struct control_request *request, const struct disk_id *id) {
  uint8_t bytes[4 + GUID_BYTES] = {id->gpt ? DISK_ID_GPT : DISK_ID_MBR};
  if (id->gpt)
    object_guid_bytes(id->guid, bytes + 4);
  for (unsigned i = 0; !id->gpt && i < 4; i++)
    bytes[4 + i] = (uint8_t)(id->signature >> 8 * i);
  size_t size = id->gpt ? sizeof bytes : 8;
  return request->in_size >= size && memcmp(request->in, bytes, size) == 0;
}

/* MS-CMRP 3.1.4.3.2.29; which disks can be is docs/fidelity.md "clusterable-disks". */
struct control_answer control_is_clusterable(const struct cluster *cluster,
                                             const struct control_request *request) {
  struct disk disk;
  if (request->holder.index != TYPE_PHYSICAL_DISK)
    return control_refused(WIN32_INVALID_FUNCTION);
  if (request->in == NULL || request->in_size < 8)
    return control_refused(WIN32_INVALID_PARAMETER);
  bool reached = request->node == CLUSTER_NONE || storage_reached(cluster, request->node);
  for (uint32_t i = 0; reached && disk_at(cluster, i, &disk); i++)
    if (is_named(request, &disk.id) && disk_resource(cluster, &disk.id) == CLUSTER_NONE)
      return control_output(request, 0);
  return control_refused(WIN32_WRONG_DISK);
}

/* CLUSCTL_RESOURCE_TYPE_STORAGE_GET_AVAILABLE_DISKS_EX2_INPUT: flags, and the GUID of a pool.  No
 * disk here is one of a pool's. */
struct control_answer control_available_disks_ex2(const struct cluster *cluster,
                                                  const struct control_request *request) {
  enum { INPUT_BYTES = 4 + GUID_BYTES, ADD_VOLUME_INFO = 1, FILTER_BY_POOL = 2 };
  struct value_list none = {.request = request};
  if (request->in == NULL || request->in_size < INPUT_BYTES)
    return control_refused(WIN32_INVALID_PARAMETER);
  if ((request->in[0] & FILTER_BY_POOL) != 0 && request->holder.index == TYPE_PHYSICAL_DISK)
    return value_list_close(&none);
  return available(cluster, request, DETAIL_EX, (request->in[0] & ADD_VOLUME_INFO) != 0);
}

/* CLUS_STORAGE_GET_AVAILABLE_DRIVELETTERS: a bit for each letter that is free, from A on.  C is the
 * system disk's. */
struct control_answer control_free_letters(const struct cluster *cluster,
                                           const struct control_request *request) {
  uint32_t taken = UINT32_C(1) << ('C' - 'A'), all = (UINT32_C(1) << 26) - 1;
  struct disk disk;
  if (request->holder.index != TYPE_PHYSICAL_DISK)
    return control_refused(WIN32_INVALID_FUNCTION);
  for (uint32_t i = 0; disk_at(cluster, i, &disk); i++)
    taken |= disk_letters(&disk);
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++)
    if (cluster_resource(cluster, i)->type == TYPE_PHYSICAL_DISK &&
        !cluster_is_deleted(cluster, OBJECT_RESOURCE, i)) {
      disk_of_resource(cluster, i, &disk);
      taken |= disk_letters(&disk);
    }
  return control_words(request, (const uint32_t[]){all & ~taken}, 1);
}
