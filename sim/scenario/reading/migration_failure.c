#include "sim/scenario/reading/migration_failure.h"
#include "model/groups/group.h"
#include "model/hardware/disk_file.h"
#include "model/hardware/hardware.h"
#include "model/hardware/vm_storage.h"
#include "model/reports/event_log.h"

const char *migration_failure_text(const struct scenario *scenario, const char *role,
                                   char text[MIGRATION_FAILURE_SIZE]) {
  if (scenario->world == NULL)
    return "";
  const struct cluster *cluster = world_cluster(scenario->world);
  uint32_t group = cluster_find(cluster, OBJECT_GROUP, role);
  uint32_t vm = group == CLUSTER_NONE ? CLUSTER_NONE : group_machine(cluster, group);
  if (vm == CLUSTER_NONE || cluster_vm(cluster, vm)->migration.phase != MIGRATION_FAILURE)
    return "";
  struct logged entry = event_log_migration_failure(cluster, vm);
  (void)event_log_text(cluster, &entry, text, MIGRATION_FAILURE_SIZE);
  return text;
}

const char *migration_failure_detail(const struct cluster *cluster, uint32_t vm,
                                     const struct incompatibility *found) {
  if (found->device == CLUSTER_NONE)
    return found->cause == LOG_ID_MIGRATION_LOCAL_FILES
               ? hardware_text(cluster, hardware_of_vm(vm), HW_VM_PATH)
               : "";
  if (hardware_kind(cluster, found->device) == HW_ADAPTER)
    return hardware_text(cluster, found->device, HW_ADAPTER_SWITCH);
  return disk_file_path(cluster, vm_storage_file_in(cluster, found->device));
}
