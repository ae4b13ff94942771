/* The inspection of the storage pool, and the menus for the drives that a node has in it. */
#include "model/groups/group.h"
#include "model/resources/resource.h"
#include "model/storage/pool_drive.h"
#include "sim/training/dashboard/pool_explanation.h"
#include "sim/training/dashboard/pool_summary.h"
#include <stdio.h>

/* --- the pool --- */

static void add_resource(struct inspection *sheet, uint32_t index) {
  const struct cluster *cluster = sheet->cluster;
  const struct resource *resource = cluster_resource(cluster, index);
  enum resource_state state = resource_state_shown(resource);
  struct quoted_name name = inspection_name(sheet, OBJECT_RESOURCE, index);
  inspection_section(sheet, "Cluster resource");
  inspection_value(sheet, "Name", "%s", cluster_name(cluster, OBJECT_RESOURCE, index));
  inspection_value(sheet, "State", "%s", status_of_resource(cluster, index).text);
  inspection_value(
      sheet, "Owner node", "%s",
      cluster_name(cluster, OBJECT_NODE, cluster_group(cluster, resource->group)->owner));
  if (!sheet->runs || group_unattended(cluster, resource->group) != WIN32_SUCCESS)
    return;
  inspection_menu(sheet, "Pool");
  if (resource_is_down(state))
    inspection_action(sheet, "Bring online", "Start-ClusterResource -Name %s -Wait 0", name.text);
  if (state == RESOURCE_ONLINE)
    inspection_action(sheet, "Take offline", "Stop-ClusterResource -Name %s -Wait 0", name.text);
}

static void add_reports(struct inspection *sheet) {
  inspection_menu(sheet, "Show");
  inspection_action(sheet, "Virtual disks", "Get-VirtualDisk");
  inspection_action(sheet, "Drives", "Get-PhysicalDisk");
  inspection_action(sheet, "Repair jobs", "Get-StorageJob");
  inspection_action(sheet, "Health faults", "Get-HealthFault");
}

void inspect_pool(struct inspection *sheet) {
  uint32_t resource = pool_resource(sheet->cluster);
  sheet->type = "Storage Spaces Direct pool";
  sheet->status = pool_summary_status(sheet->cluster);
  explain_pool(sheet);
  inspect_pool_health(sheet);
  if (resource != CLUSTER_NONE)
    add_resource(sheet, resource);
  if (!sheet->runs)
    return;
  inspection_menu(sheet, "");
  if (!pool_is_offline(sheet->cluster))
    inspection_dialog(sheet, NULL, form_about(FORM_NEW_VOLUME, CLUSTER_NONE));
  add_reports(sheet);
}

/* --- the drives of a node --- */

void inspect_storage_maintenance(struct inspection *sheet, uint32_t node) {
  const struct cluster *cluster = sheet->cluster;
  const char *name = AS_PATTERN(cluster_name(cluster, OBJECT_NODE, node));
  if (!pool_exists(cluster) || !pool_drive_host_is_present(cluster, node))
    return;
  inspection_menu(sheet, "Storage maintenance");
  if (pool_drives_in(cluster, node, POOL_DRIVE_WORKING) != 0)
    inspection_action(sheet, "Turn on storage maintenance mode",
                      "Get-StorageScaleUnit %s | Enable-StorageMaintenanceMode", name);
  if (pool_drives_in(cluster, node, POOL_DRIVE_MAINTENANCE) != 0)
    inspection_action(sheet, "Turn off storage maintenance mode",
                      "Get-StorageScaleUnit %s | Disable-StorageMaintenanceMode", name);
}

static void add_faults_of(struct inspection *sheet, const struct pool_drive *drive) {
  static const struct {
    const char *verb, *word;
    enum event_kind kind;
  } faults[] = {{"Fail", "fail", EVENT_DRIVE_FAILED},
                {"Disconnect", "lost", EVENT_DRIVE_LOST},
                {"Retire", "retire", EVENT_DRIVE_RETIRED},
                {"Restore", "return", EVENT_DRIVE_RETURNED}};
  for (size_t i = 0; i < sizeof faults / sizeof faults[0]; i++) {
    char label[32], words[32];
    (void)snprintf(label, sizeof label, "%s drive %u", faults[i].verb, (unsigned)drive->number);
    (void)snprintf(words, sizeof words, "%u %s", (unsigned)drive->number, faults[i].word);
    inspection_fault(
        sheet, label, "drive", words,
        (struct event){.kind = faults[i].kind, .subject = drive->node, .value = drive->number});
  }
}

/* A node's intact drives are alike, and there may be 64, so only the first of them is offered. */
void inspect_drive_faults(struct inspection *sheet, uint32_t node) {
  bool offered = false;
  inspection_fault_menu(sheet, "Drives");
  for (struct pool_drive drive = {.node = node}; pool_drive_next(sheet->cluster, &drive);) {
    bool intact = drive.state == POOL_DRIVE_WORKING || drive.state == POOL_DRIVE_MAINTENANCE;
    if (!intact || !offered)
      add_faults_of(sheet, &drive);
    offered = offered || intact;
  }
}
