#include "model/resources/maintenance_mode.h"
#include "model/groups/group.h"
#include "model/groups/group_work.h"
#include "model/hardware/vm_storage.h"
#include "model/resources/dependency.h"
#include "model/resources/resource.h"
#include "model/resources/storage.h"

bool maintenance_mode_exists(enum resource_type type) {
  return type == TYPE_PHYSICAL_DISK;
}

static void change_to(struct cluster *cluster, uint32_t index, uint32_t mode,
                      struct effects *effects) {
  struct resource *resource = cluster_resource(cluster, index);
  assert(mode <= MAINTENANCE_UNCLUSTERED && maintenance_mode_exists(resource->type));
  effects_change(effects, PROPERTY_RESOURCE_MAINTENANCE, index, resource->maintenance, mode);
  resource->maintenance = mode;
}

uint32_t maintenance_mode_refusal(const struct cluster *cluster, uint32_t index, uint32_t mode) {
  const struct resource *resource = cluster_resource(cluster, index);
  if (!maintenance_mode_exists(resource->type))
    return WIN32_INVALID_FUNCTION;
  if (index == cluster->witness)
    return WIN32_CLUSTER_INVALID_REQUEST;
  if (mode > MAINTENANCE_UNCLUSTERED)
    return WIN32_INVALID_PARAMETER;
  return resource->state == RESOURCE_ONLINE ? WIN32_SUCCESS : WIN32_INVALID_STATE;
}

bool maintenance_mode_set(struct cluster *cluster, const struct event *event,
                          struct effects *effects) {
  uint32_t status = maintenance_mode_refusal(cluster, event->subject, event->argument);
  if (status != WIN32_SUCCESS)
    return effects_refuse(effects, status);
  change_to(cluster, event->subject, event->argument, effects);
  storage_disk_changed(cluster, event->subject, effects); /* it may be looked at again */
  return true;
}

void maintenance_mode_end(struct cluster *cluster, uint32_t resource, struct effects *effects) {
  assert(cluster_resource(cluster, resource)->state != RESOURCE_ONLINE);
  if (cluster_resource(cluster, resource)->maintenance != MAINTENANCE_NONE)
    change_to(cluster, resource, MAINTENANCE_NONE, effects);
}

static bool is_in_maintenance(const struct cluster *cluster, const struct vm *vm, uint32_t csv,
                              uint32_t unused) {
  (void)vm;
  (void)unused;
  return csv != CLUSTER_NONE && cluster_resource(cluster, csv)->maintenance != MAINTENANCE_NONE;
}

bool maintenance_mode_covers_a_file(const struct cluster *cluster, const struct vm *vm) {
  return cluster->shared_volumes > 0 && vm_storage_any(cluster, vm, is_in_maintenance, 0);
}

bool maintenance_mode_stop_vm(struct cluster *cluster, const struct vm *vm,
                              struct effects *effects) {
  if (!maintenance_mode_covers_a_file(cluster, vm) || vm->resource == CLUSTER_NONE ||
      group_changes_hosts(cluster, vm->group))
    return false;
  const struct group *group = cluster_group(cluster, vm->group);
  struct member_set members =
      dependency_and(cluster, vm->resource, dependency_all_dependents(cluster, vm->resource));
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (member_set_has(members, i))
      resource_set_persistent(cluster, group->resources[i], false, effects);
  group_work_offline(cluster, vm->resource, effects);
  return true;
}
