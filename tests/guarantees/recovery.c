#include "tests/guarantees/recovery.h"
#include "model/groups/group.h"
#include "model/hardware/vm_storage.h"
#include "model/machines/virtual_machine.h"
#include "model/nodes/host_service.h"
#include "model/nodes/node.h"
#include "model/nodes/quorum_loss.h"
#include "model/resources/dependency.h"
#include "model/resources/ip_address.h"
#include "model/resources/resource.h"
#include "model/state/failure_cause.h"
#include "model/state/node_set.h"
#include "model/storage/pool_health.h"
#include "tests/guarantees/conditions.h"
#include "tests/guarantees/memory_sums.h"

/* An administrator has stopped the node or told it not to form a cluster, or HangRecoveryAction
 * leaves its hung service alone. */
static bool waits_for_operator(const struct run *run, uint32_t index) {
  const struct cluster *cluster = world_view_of_host(run->scenario->world, index);
  const struct node *node = cluster_node(cluster, index);
  return node->state != NODE_NONE &&
         (node_set_has(run->history.stopped, index) || node->stays_paused ||
          host_service_start_type(cluster, index) != SERVICE_START_AUTOMATIC ||
          (node->start_options & START_PREVENTS_QUORUM) != 0 || cluster_host(cluster, index)->hung);
}

static bool is_not_online(const struct cluster *cluster, const struct vm *vm, uint32_t csv,
                          uint32_t unused) {
  (void)vm;
  (void)unused;
  return csv != CLUSTER_NONE && (cluster_resource(cluster, csv)->state != RESOURCE_ONLINE ||
                                 cluster_resource(cluster, csv)->maintenance != 0);
}

/* Such a role keeps failing over, which also stops its other resources. */
static bool has_unusable_address(const struct cluster *cluster, const struct group *group) {
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (cluster_resource(cluster, group->resources[i])->state != RESOURCE_ONLINE &&
        ip_address_obstacle(cluster, group->resources[i]) != CAUSE_NONE)
      return true;
  return false;
}

static bool is_meant_to_run(const struct run *run, const struct cluster *cluster, uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  uint32_t vm = group_machine(cluster, resource->group);
  /* A VM without memory or storage keeps failing over, which also stops its other resources. */
  if (vm != CLUSTER_NONE && (!capacity_allows_start(cluster) ||
                             vm_storage_any(cluster, cluster_vm(cluster, vm), is_not_online, 0)))
    return false;
  /* The memory may be on another node, and FailoverThreshold 0 keeps the role from going there. */
  if (vm != CLUSTER_NONE && cluster_group(cluster, resource->group)->failover_threshold == 0 &&
      cluster_vm(cluster, vm)->memory >
          capacity_left_for(cluster, vm, cluster_vm(cluster, vm)->host) &&
      resource->state == RESOURCE_FAILED)
    return false;
  if (resource->type != TYPE_VIRTUAL_MACHINE || resource->vm == CLUSTER_NONE)
    return resource->persistent_online && resource_can_be_online(cluster, index);
  return run->history.intents[resource->vm] == INTENT_RUN &&
         !vm_storage_any(cluster, cluster_vm(cluster, resource->vm), is_not_online, 0);
}

/* A provider that is down is checked itself, and excuses its dependents. */
static void check_resource(struct run *run, const struct cluster *cluster, uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  if (resource->deleted || run->history.held[resource->group] ||
      !is_meant_to_run(run, cluster, index) || !dependency_is_met(cluster, index) ||
      !pool_allows(cluster, index) || group_migrates(cluster, resource->group) ||
      has_unusable_address(cluster, cluster_group(cluster, resource->group)))
    return;
  guarantee_check(
      run, GUARANTEE_RECOVERY,
      resource->state == RESOURCE_ONLINE &&
          (resource->vm == CLUSTER_NONE || !cluster_vm(cluster, resource->vm)->critical),
      resource->type == TYPE_VIRTUAL_MACHINE ? "a VM does not run" : "a resource is not online",
      OBJECT_RESOURCE, index);
}

static bool is_wanted(const struct run *run, const struct cluster *cluster, uint32_t resource) {
  return resource != CLUSTER_NONE && cluster_resource(cluster, resource)->persistent_online &&
         !run->history.held[cluster_resource(cluster, resource)->group];
}

/* Drives in maintenance mode, and those of an evicted node, wait for an administrator. */
static void check_pool(struct run *run, const struct cluster *cluster) {
  if (!is_wanted(run, cluster, pool_resource(cluster)))
    return;
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (pool_drives_in(cluster, node, POOL_DRIVE_MAINTENANCE) != 0 ||
        (cluster_node(cluster, node)->state == NODE_NONE &&
         pool_drive_next(cluster, &(struct pool_drive){.node = node})))
      return;
  (void)run_line(run,
                 "await repaired within 3000d"); /* a large repair can take longer than a day */
  struct pool_survey survey = pool_survey(cluster);
  for (struct pool_volume volume = POOL_FIRST_VOLUME; pool_volume_next(cluster, &volume);)
    if (is_wanted(run, cluster, volume.resource))
      guarantee_check(run, GUARANTEE_POOL_HEALS,
                      pool_volume_state(cluster, &volume, &survey) == POOL_VOLUME_OK,
                      "a volume is not healthy", OBJECT_RESOURCE, volume.resource);
}

/* A cluster that needs its witness cannot form while a policy or a command keeps that offline. */
static bool witness_is_kept_down(const struct run *run, const struct cluster *cluster) {
  return cluster->witness != CLUSTER_NONE && !is_wanted(run, cluster, cluster->witness);
}

void recovery_check(struct run *run) {
  const struct world *world = run->scenario->world;
  if (!run->guaranteed)
    return;
  for (uint32_t i = 0; i < world_cluster(world)->count[OBJECT_NODE]; i++)
    if (node_set_has(run->history.crashed, i))
      (void)guarantee_say(run, "fault service %s return",
                          cluster_name(world_cluster(world), OBJECT_NODE, i));
  (void)run_line(run, "advance 1d");
  const struct cluster *cluster = world_cluster(world);
  if (!cluster->created || witness_is_kept_down(run, cluster) ||
      (world_view_count(world) > 1 && cluster->level < LEVEL_WS2012R2))
    return;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (waits_for_operator(run, i))
      return;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (cluster_node(cluster, i)->state != NODE_NONE)
      guarantee_check(run, GUARANTEE_RECOVERY, cluster_node(cluster, i)->state == NODE_UP,
                      "a node is not up", OBJECT_NODE, i);
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++)
    check_resource(run, cluster, i);
  check_pool(run, cluster);
}
