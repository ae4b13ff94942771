#include "sim/store/store_repair.h"
#include "model/groups/group.h"
#include "model/groups/group_failover.h"
#include "model/groups/group_set.h"
#include "model/nodes/node.h"
#include "model/resources/dependency.h"
#include "sim/engine/resource_timers.h"
#include "sim/engine/view_blocks.h"

static bool is_monitored(const struct cluster *cluster, const struct group *group) {
  return !group->unmonitored && node_takes_part(cluster, group->owner);
}

/* Format 1 did not store that a VM had lost its resources. */
static void detach_deleted_resources(const struct cluster *cluster, struct vm *vm) {
  uint32_t *resources[] = {&vm->resource, &vm->configuration};
  for (size_t i = 0; i < sizeof resources / sizeof resources[0]; i++)
    if (*resources[i] != CLUSTER_NONE && cluster_resource(cluster, *resources[i])->deleted)
      *resources[i] = CLUSTER_NONE;
  if (vm->resource == CLUSTER_NONE && vm->configuration == CLUSTER_NONE)
    vm->group = CLUSTER_NONE;
}

/* Version 0.1.0 ignored the failure of a provider on a node that was stopping: it neither restarted
 * the provider nor stopped its dependents. As these are still online, the provider counts as
 * restarted.
 */
static void restart_ignored_providers(struct cluster *cluster, uint32_t index) {
  const struct resource *dependent = cluster_resource(cluster, index);
  const struct group *group = cluster_group(cluster, dependent->group);
  if (dependent->deleted || dependent->state != RESOURCE_ONLINE ||
      dependent->goal == GOAL_OFFLINE || !is_monitored(cluster, group) ||
      dependency_is_met(cluster, index))
    return;
  struct member_set providers = dependency_providers(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++) {
    struct resource *provider = cluster_resource(cluster, group->resources[i]);
    if (member_set_has(providers, i) && provider->state == RESOURCE_FAILED &&
        provider->wait == WAIT_NONE)
      provider->state = RESOURCE_ONLINE;
  }
}

void store_repair_objects(struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    detach_deleted_resources(cluster, cluster_vm(cluster, i));
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++)
    restart_ignored_providers(cluster, i);
}

/* Up to 0.3.0, core groups, pools and shared volumes waited for a global group set too. */
static bool has_needless_wait(const struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++)
    if (cluster_group(cluster, i)->waits_for_set && !group_set_holds(cluster, i))
      return true;
  return false;
}

void store_repair_waits(struct engine *engine) {
  for (uint32_t view = 0; view < engine->view_count; view++) {
    view_blocks_enter(engine, view);
    if (has_needless_wait(engine->cluster))
      (void)engine_apply(engine, &(struct event){.kind = EVENT_SWEEP_WAITING_GROUPS},
                         &(struct effects){.status = WIN32_SUCCESS});
  }
  view_blocks_enter(engine, 0);
}

/* Version 0.1.0 lost these timers when a node returned from isolation, and polled no IP addresses.
 */
static void arm_missing_timer(struct engine *engine, uint32_t index) {
  const struct cluster *cluster = engine->cluster;
  const struct resource *resource = cluster_resource(cluster, index);
  /* While a VM changes hosts, the migration's timer stands for those of its role. */
  if (resource->deleted || !is_monitored(cluster, cluster_group(cluster, resource->group)) ||
      group_changes_hosts(cluster, resource->group) ||
      event_queue_armed(&engine->queue, engine_resource_timer(engine, index)))
    return;
  struct effects effects = {.status = WIN32_SUCCESS};
  group_resume_resource(cluster, index, &effects);
  for (uint32_t i = 0; i < effects.order_count; i++)
    resource_timers_carry_out(engine, &effects.orders[i]);
}

void store_repair_timers(struct engine *engine) {
  for (uint32_t view = 0; view < engine->view_count; view++) {
    view_blocks_enter(engine, view);
    for (uint32_t i = 0; i < engine->cluster->count[OBJECT_RESOURCE]; i++)
      arm_missing_timer(engine, i);
  }
  view_blocks_enter(engine, 0);
}
