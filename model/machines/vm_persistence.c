#include "model/machines/vm_persistence.h"
#include "model/groups/group_work.h"
#include "model/machines/application_monitoring.h"
#include "model/placement/default_owner.h"
#include "model/resources/dependency.h"
#include "model/resources/resource.h"
#include "model/resources/resource_restart.h"

void vm_persistence_keep_running(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, index);
  if (vm->resource == CLUSTER_NONE)
    return;
  const struct group *group = cluster_group(cluster, vm->group);
  struct member_set providers = dependency_all_providers(cluster, vm->resource);
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (member_set_has(providers, i) &&
        resource_state_shown(cluster_resource(cluster, group->resources[i])) == RESOURCE_ONLINE)
      resource_set_persistent(cluster, group->resources[i], true, effects);
  resource_set_persistent(cluster, vm->resource, true, effects);
  default_owner_follow(cluster, vm->group);
}

/* The resources that depend on the VM keep their PersistentState, so that they return with it. */
static void keep_stopped(struct cluster *cluster, uint32_t resource, struct effects *effects) {
  resource_set_persistent(cluster, resource, false, effects);
  resource_restart_forget(cluster, resource, effects);
  if (cluster_resource(cluster, resource)->goal == GOAL_ONLINE)
    group_work_set_goal(cluster, resource, GOAL_NONE, effects);
}

/* With ShutdownAction 1 (MIG-087), and when the cluster recovers an application in the guest, a
 * shutdown is a failure, after which the VM restarts. */
static bool stays_stopped(const struct cluster *cluster, const struct vm *vm,
                          enum event_kind kind) {
  if (kind == EVENT_GUEST_SHUT_DOWN || kind == EVENT_GUEST_TURN_OFF)
    return !vm->fails_when_shut_down && !application_monitoring_recovers(cluster, vm);
  return kind == EVENT_GUEST_SAVE;
}

void vm_persistence_follow(struct cluster *cluster, uint32_t index, enum event_kind kind,
                           struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, index);
  if (kind == EVENT_GUEST_START)
    vm_persistence_keep_running(cluster, index, effects);
  else if (vm->resource != CLUSTER_NONE && stays_stopped(cluster, vm, kind))
    keep_stopped(cluster, vm->resource, effects);
}

bool vm_persistence_wants_restart(const struct cluster *cluster, const struct vm *vm) {
  if (vm->resource == CLUSTER_NONE)
    return false;
  const struct resource *resource = cluster_resource(cluster, vm->resource);
  return resource->persistent_online && resource->goal == GOAL_NONE;
}
