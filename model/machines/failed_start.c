#include "model/machines/failed_start.h"
#include "model/machines/compatibility.h"
#include "model/machines/migration_cause.h"
#include "model/machines/start_storage.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/node.h"
#include "model/placement/host_usage.h"
#include "model/placement/memory_shortage.h"
#include "model/placement/preemption.h"
#include "model/resources/dependency.h"
#include "model/resources/resource.h"
#include "model/resources/storage.h"

static bool start_lacks_memory(const struct cluster *cluster, const struct vm *vm) {
  return vm->memory > host_usage_free_memory(cluster, vm->host);
}

static bool can_start(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  return compatibility_of_host(cluster, index, vm->host) == MIGRATION_CAUSE_NONE &&
         !start_lacks_memory(cluster, vm) && storage_reached_by(cluster, vm, vm->host) &&
         start_storage_of_vm(cluster, index) == START_STORAGE_READY;
}

static void fail(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, index);
  uint8_t cause = compatibility_of_host(cluster, index, vm->host);
  bool short_of_memory = cause == MIGRATION_CAUSE_NONE && start_lacks_memory(cluster, vm);
  resource_move_to(cluster, vm->resource, RESOURCE_TRIGGER_FAULTED, effects);
  memory_shortage_set(cluster, vm->resource, short_of_memory, effects);
}

bool failed_start_begin(struct cluster *cluster, uint32_t index, struct effects *effects) {
  uint32_t resource = cluster_vm(cluster, index)->resource;
  if (can_start(cluster, index))
    return false;
  resource_move_to(cluster, resource, RESOURCE_TRIGGER_ONLINE_CALLED, effects);
  effects_order(effects, ORDER_AWAIT_FAILED_START, resource);
  return true;
}

void failed_start_of_configuration(struct cluster *cluster, uint32_t index,
                                   struct effects *effects) {
  assert(cluster_resource(cluster, index)->type == TYPE_VIRTUAL_MACHINE_CONFIGURATION);
  const struct group *group = cluster_group(cluster, cluster_resource(cluster, index)->group);
  struct member_set dependents = dependency_all_dependents(cluster, index);
  /* The resources that were waiting for it start when a later attempt succeeds. */
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (member_set_has(dependents, i) &&
        cluster_resource(cluster, group->resources[i])->goal == GOAL_ONLINE)
      cluster_resource(cluster, group->resources[i])->released = true;
  resource_move_to(cluster, index, RESOURCE_TRIGGER_ONLINE_CALLED, effects);
  resource_move_to(cluster, index, RESOURCE_TRIGGER_FAULTED, effects);
}

bool failed_start_is_under_way(const struct cluster *cluster, const struct vm *vm) {
  if (vm->resource == CLUSTER_NONE || virtual_machine_has_partition(vm->state) ||
      vm_migration_active(vm->migration.phase) || !node_takes_part(cluster, vm->host))
    return false;
  enum resource_state state = cluster_resource(cluster, vm->resource)->state;
  return state == RESOURCE_ONLINE_PENDING || state == RESOURCE_OFFLINE_PENDING;
}

bool failed_start_advance(struct cluster *cluster, const struct event *event,
                          struct effects *effects) {
  const struct resource *resource = cluster_resource(cluster, event->subject);
  if (resource->type != TYPE_VIRTUAL_MACHINE || resource->vm == CLUSTER_NONE ||
      !failed_start_is_under_way(cluster, cluster_vm(cluster, resource->vm)))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (resource->state == RESOURCE_ONLINE_PENDING) {
    resource_move_to(cluster, event->subject, RESOURCE_TRIGGER_OFFLINE_CALLED, effects);
    effects_order(effects, ORDER_AWAIT_FAILED_START, event->subject);
  } else if (can_start(cluster, resource->vm) ||
             start_storage_of_vm(cluster, resource->vm) == START_STORAGE_COMING) {
    resource_offline_now(cluster, event->subject, effects); /* the group tries again */
  } else {
    fail(cluster, resource->vm, effects);
    preemption_wake(cluster, effects); /* others can have the memory that was promised to it */
  }
  return true;
}
