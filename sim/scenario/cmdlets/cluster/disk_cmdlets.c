/* Get-ClusterAvailableDisk and Add-ClusterDisk: disks that the cluster does not own yet. */
#include "sim/scenario/cmdlets/cluster/disk_cmdlets.h"
#include "sim/scenario/cmdlets/cmdlet_waiting.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/reading/core_objects.h"
#include "sim/scenario/reading/disk_reading.h"
#include "sim/scenario/reading/property_value.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct object_name disk_type = {CONTROL_OBJECT_RESOURCE_TYPE, "Physical Disk"};

/* "Cluster Disk 3": the next name from this number on that no resource has. */
static void next_name(const struct cmdlet *cmdlet, unsigned *number, char name[NAME_BYTES_MAX]) {
  struct resource_reading reading;
  do
    snprintf(name, NAME_BYTES_MAX, "Cluster Disk %u", ++*number);
  while (reader_resource(cmdlet->scenario, cmdlet->cluster, name, &reading) == WIN32_SUCCESS);
}

/* --- Get-ClusterAvailableDisk --- */

static void print_disk(const struct cmdlet *cmdlet, const struct disk_reading *disk,
                       const char *name) {
  struct string_list partitions = {0};
  char cluster[NAME_BYTES_MAX];
  (void)reader_cluster_name(cmdlet->scenario, cmdlet->cluster, cluster);
  for (size_t i = 0; i < disk->partition_count; i++) {
    char path[80];
    snprintf(path, sizeof path, "\\\\?\\GLOBALROOT\\Device\\Harddisk%u\\Partition%u\\",
             (unsigned)disk->number, (unsigned)disk->partitions[i].PartitionNumber);
    string_list_add(&partitions, path);
  }
  scenario_print_list(cmdlet->scenario,
                      MEMBERS(member_text("Cluster", cluster), member_text("Id", disk->id),
                              member_text("Name", name), member_number("Number", disk->number),
                              member_number("Size", disk->size),
                              member_list("Partitions", &partitions)));
  string_list_free(&partitions);
}

static bool read_available(struct cmdlet *cmdlet, struct object_answer *list) {
  uint32_t status = object_read(cmdlet->scenario, cmdlet->cluster, &disk_type,
                                CLUSCTL_RESOURCE_TYPE_STORAGE_GET_AVAILABLE_DISKS_EX, list);
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The available disks could not be read.");
  return status == WIN32_SUCCESS;
}

void cmdlet_get_available_disk(struct cmdlet *cmdlet) {
  static struct disk_reading disk;
  struct scenario *scenario = cmdlet->scenario;
  struct object_answer list = {.bytes = NULL};
  char name[NAME_BYTES_MAX];
  unsigned number = 0;
  bool ok = read_available(cmdlet, &list);
  for (size_t at = 0; ok && disk_reading_next(&list, &at, &disk);) {
    next_name(cmdlet, &number, name);
    if (!scenario->pipeline.open)
      print_disk(cmdlet, &disk, name);
    else if (!cmdlet_hand_on(scenario, PIPELINE_DISKS, disk.id))
      break;
  }
  free(list.bytes);
}

/* --- Add-ClusterDisk --- */

/* Opens Available Storage. Creates it in a cluster without core groups. */
static HGROUP open_storage(const struct cmdlet *cmdlet, struct handles *handles) {
  char storage[NAME_BYTES_MAX];
  (void)core_objects_group(cmdlet->scenario, cmdlet->cluster, GROUP_TYPE_AVAILABLE_STORAGE,
                           storage);
  HGROUP group = handles_open(handles, CONTROL_OBJECT_GROUP, storage);
  if (handles->status != WIN32_GROUP_NOT_FOUND)
    return group;
  handles->status = WIN32_SUCCESS;
  return handles_new_role(cmdlet->scenario, handles, storage, ClusGroupTypeAvailableStorage);
}

/* The resource stands for the disk whose signature or GUID it has. */
static uint32_t set_id(const struct cmdlet *cmdlet, const char *name, const char *id) {
  uint8_t list[512];
  char text[DISK_READING_ID_BYTES + 2];
  bool gpt = strchr(id, '-') != NULL;
  const char *const values[] = {text};
  struct property_writer writer = property_writer_begin(list, sizeof list);
  if (gpt)
    snprintf(text, sizeof text, "{%s}", id);
  else
    snprintf(text, sizeof text, "%lu", strtoul(id, NULL, 16));
  return property_value_write(&writer, gpt ? "DiskIdGuid" : "DiskSignature",
                              gpt ? PROPERTY_SYNTAX_SZ : PROPERTY_SYNTAX_DWORD, values, 1)
             ? object_set(cmdlet->scenario, cmdlet->cluster,
                          &(struct object_name){CONTROL_OBJECT_RESOURCE, name}, true, &writer)
             : (uint32_t)WIN32_INVALID_DATA;
}

/* Creates the disk's resource, and deletes it again on failure. */
static uint32_t add(const struct cmdlet *cmdlet, const char *name, const char *id) {
  struct handles handles = handles_of(cmdlet->scenario, cmdlet->cluster);
  HRESOURCE resource =
      handles_new_resource(&handles, open_storage(cmdlet, &handles), name, disk_type.name, 0);
  if (resource != NULL && (handles.status = set_id(cmdlet, name, id)) != WIN32_SUCCESS)
    (void)cmdlet->api->DeleteClusterResource(resource);
  HANDLES_CALL(handles, OnlineClusterResource(resource));
  return handles_close(&handles);
}

static bool is_given(const struct pipeline_objects *given, const char *id) {
  for (size_t i = 0; i < given->list.count; i++)
    if (strcmp(given->list.names[i], id) == 0)
      return true;
  return false;
}

/* Each disk gets the name under which Get-ClusterAvailableDisk lists it.  If `given` is NULL,
 * all are added, and none is printed. */
static void add_given(struct cmdlet *cmdlet, const struct pipeline_objects *given) {
  static struct disk_reading disk;
  struct object_answer list = {.bytes = NULL};
  char name[NAME_BYTES_MAX];
  unsigned number = 0;
  bool ok = read_available(cmdlet, &list);
  for (size_t at = 0; ok && disk_reading_next(&list, &at, &disk);) {
    next_name(cmdlet, &number, name);
    if (given != NULL && !is_given(given, disk.id))
      continue;
    uint32_t status = add(cmdlet, name, disk.id);
    if (status != WIN32_SUCCESS)
      cmdlet_error(cmdlet, status, "The disk '%s' could not be added.", disk.id);
    else if (given != NULL)
      reader_print_resource(cmdlet->scenario, cmdlet->cluster, name);
  }
  free(list.bytes);
}

bool cmdlet_add_available_disks(struct cmdlet *cmdlet) {
  char storage[NAME_BYTES_MAX];
  add_given(cmdlet, NULL);
  return cmdlet_wait(
      cmdlet, cmdlet_group_settled,
      core_objects_group(cmdlet->scenario, cmdlet->cluster, GROUP_TYPE_AVAILABLE_STORAGE, storage));
}

void cmdlet_add_disk(struct cmdlet *cmdlet) {
  struct scenario *scenario = cmdlet->scenario;
  struct table rows = {.column_count = 0}, *before = scenario->rows;
  if (!scenario->pipeline.fed) {
    (void)scenario_bad(scenario, cmdlet->column,
                       "expected disks from a pipeline: Get-ClusterAvailableDisk | %s",
                       cmdlet->name);
    return;
  }
  scenario->rows = &rows; /* one table for all of them */
  add_given(cmdlet, scenario_given(scenario));
  scenario->rows = before;
  scenario_print_table(scenario, &rows);
}
