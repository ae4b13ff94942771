#include "sim/scenario/reading/migration_failure.h"
#include "model/groups/group.h"
#include "model/hardware/disk_file.h"
#include "model/hardware/hardware.h"
#include "model/hardware/vm_storage.h"
#include "model/machines/migration_cause.h"
#include "model/nodes/node_drain.h"
#include "model/reports/event_log.h"

static uint32_t vm_of_role(const struct scenario *scenario, const char *role) {
  if (scenario->world == NULL)
    return CLUSTER_NONE;
  const struct cluster *cluster = world_cluster(scenario->world);
  uint32_t group = cluster_find(cluster, OBJECT_GROUP, role);
  return group == CLUSTER_NONE ? CLUSTER_NONE : group_machine(cluster, group);
}

const char *migration_failure_text(const struct scenario *scenario, const char *role,
                                   char text[MIGRATION_FAILURE_SIZE]) {
  uint32_t vm = vm_of_role(scenario, role);
  if (vm == CLUSTER_NONE)
    return "";
  const struct cluster *cluster = world_cluster(scenario->world);
  if (cluster_vm(cluster, vm)->migration.phase != MIGRATION_FAILURE)
    return "";
  struct logged entry = event_log_migration_failure(cluster, vm);
  (void)event_log_text(cluster, &entry, text, MIGRATION_FAILURE_SIZE);
  return text;
}

const char *start_failure_text(const struct scenario *scenario, const char *role,
                               char text[MIGRATION_FAILURE_SIZE]) {
  uint32_t index = vm_of_role(scenario, role);
  if (index == CLUSTER_NONE)
    return "";
  const struct cluster *cluster = world_cluster(scenario->world);
  const struct vm *vm = cluster_vm(cluster, index);
  if (cluster_group(cluster, vm->group)->state != GROUP_FAILED ||
      compatibility_kind(vm) == MOVE_KIND_LIVE)
    return "";
  uint8_t cause = compatibility_of_host(cluster, index, vm->host);
  if (cause == MIGRATION_CAUSE_NONE)
    return "";
  struct logged entry = {.id = migration_cause_at_start(cause), .subject = index, .to = vm->host};
  (void)event_log_text(cluster, &entry, text, MIGRATION_FAILURE_SIZE);
  return text;
}

static bool stopped_drain(const struct cluster *cluster, const struct vm *vm, uint32_t node) {
  return !vm->deleted && vm->group != CLUSTER_NONE && vm->host == node &&
         vm->migration.phase == MIGRATION_FAILURE && vm->migration.source == node &&
         vm->migration.failure_reason == node_drain_error_code(cluster, node);
}

const char *drain_failure_text(const struct scenario *scenario, const char *node,
                               bool hardware_only, char text[MIGRATION_FAILURE_SIZE]) {
  if (scenario->world == NULL)
    return "";
  const struct cluster *cluster = world_cluster(scenario->world);
  uint32_t index = cluster_find(cluster, OBJECT_NODE, node);
  if (index == CLUSTER_NONE || cluster_node(cluster, index)->drain != DRAIN_FAILED)
    return "";
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    if (stopped_drain(cluster, vm, index) &&
        (!hardware_only ||
         compatibility_of_host(cluster, i, vm->migration.destination) != MIGRATION_CAUSE_NONE))
      return migration_failure_text(scenario, cluster_name(cluster, OBJECT_GROUP, vm->group), text);
  }
  return "";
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
