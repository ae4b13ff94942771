#include "model/hardware/hardware_reserve.h"
#include "model/hardware/hardware_rows.h"

enum { HOST_ROWS = 2 }; /* HOST_MACS_ASSIGNED and HOST_STALE_CONFIGURATION */

static const struct reserve {
  enum hardware_item item;
  uint32_t rows, per_node; /* for each row of the item */
  uint32_t per_vm;         /* once, if the item has any row */
} reserves[] = {
    {HW_ADAPTER, .rows = 1},           /* ADAPTER_MAC */
    {HW_DISK_FILE, .rows = 1},         /* DISK_FILE_DATA */
    {HW_DRIVE, .rows = 1},             /* VM_ONLY_VOLUME */
    {HW_VM_DYNAMIC_MEMORY, .rows = 1}, /* VM_MEMORY_STARTUP */
    {HW_VM_START_ACTION, .rows = 1},   /* VM_STARTS_WITH_HOST; the next two as well */
    {HW_VM_START_DELAY, .rows = 1},
    {HW_VM_STOP_ACTION, .rows = 1},
    {HW_HOST_VENDOR, .per_vm = 1},        /* VM_BOOT_VENDOR */
    {HW_HOST_FEATURE_LEVEL, .per_vm = 1}, /* VM_BOOT_FEATURE_LEVEL */
    {HW_MOVE, .rows = 8},       /* its phase and network; the VM's result, volume and folders */
    {HW_MOVED_FILE, .rows = 3}, /* the type of the copy; the volume and parent of the original */
    {HW_POOL, .rows = 1},       /* POOL_SHOWN_STATE */
    {HW_POOL_DRIVE, .rows = 2}, /* POOL_DRIVE_LOST_AT and POOL_DRIVE_COUNTED */
    {HW_POOL_VOLUME, .rows = 8, .per_node = 3}, /* its account, and a BACKLOG for each node */
};

enum { RESERVE_COUNT = sizeof reserves / sizeof reserves[0] };

static uint32_t rows_for_each(const struct cluster *cluster, const struct reserve *reserve) {
  return reserve->rows + reserve->per_node * cluster->limits.nodes;
}

static uint32_t rows_per_vm(const struct cluster *cluster) {
  uint32_t rows = 0;
  for (size_t i = 0; i < RESERVE_COUNT; i++)
    rows += hardware_rows_exist(cluster, reserves[i].item) ? reserves[i].per_vm : 0;
  return rows;
}

static bool has_table(const struct cluster *cluster) {
  return cluster_limit(&cluster->limits, OBJECT_HARDWARE) > 0;
}

/* Rows that the rules have already written stay in the sum, so it is an upper bound. */
uint32_t hardware_reserve_rows(const struct cluster *cluster) {
  if (!has_table(cluster))
    return 0;
  uint32_t rows =
      HOST_ROWS * cluster->limits.nodes + rows_per_vm(cluster) * cluster->count[OBJECT_VM];
  for (size_t i = 0; hardware_is_used(cluster) && i < RESERVE_COUNT; i++)
    rows += hardware_rows_index(cluster)[reserves[i].item] * rows_for_each(cluster, &reserves[i]);
  return rows;
}

uint32_t hardware_reserve_rows_for(const struct cluster *cluster, enum hardware_item item) {
  bool kept = has_table(cluster);
  if (item == HW_VM) /* VM_VOLUME; a VM that is defined as running uses its reserve at once */
    return (cluster->switches[SWITCH_DEFAULT_VM_PATH] != 0) + (kept ? 2 * rows_per_vm(cluster) : 0);
  for (size_t i = 0; kept && i < RESERVE_COUNT; i++)
    if (reserves[i].item == item)
      return 1 + rows_for_each(cluster, &reserves[i]) +
             (hardware_rows_exist(cluster, item) ? 0
                                                 : reserves[i].per_vm * cluster->count[OBJECT_VM]);
  return 1;
}
