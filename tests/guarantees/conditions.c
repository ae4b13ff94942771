#include "tests/guarantees/conditions.h"
#include "model/groups/group.h"
#include "model/hardware/file_volume.h"
#include "model/hardware/hardware.h"
#include "model/hardware/vm_storage.h"
#include "model/machines/compatibility.h"
#include "model/machines/virtual_machine.h"
#include "model/nodes/node.h"
#include "model/properties/property_number.h"
#include "model/quorum/quorum.h"
#include "model/resources/dependency.h"
#include "model/resources/ip_address.h"
#include "model/resources/locked_mode.h"
#include "model/state/node_set.h"
#include "model/storage/pool_health.h"
#include "tests/guarantees/memory_sums.h"

enum { COLD_START_DO_NOT_START = 1 };

static bool is_node(const struct cluster *cluster, uint32_t host) {
  return cluster_node(cluster, host)->state != NODE_NONE;
}

/* A VM that was shut down needs a new memory file, which may be larger than its present one. */
static bool has_space_for_restarts(const struct cluster *cluster, uint32_t disk) {
  uint64_t growth = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    if (cluster_vm(cluster, i)->volume == disk && cluster_vm(cluster, i)->state == VM_ENABLED)
      growth += capacity_peak_of(cluster, i) - cluster_vm(cluster, i)->memory;
  return growth < file_volume_free(cluster, file_volume_of_disk(disk, 0));
}

bool is_healthy(const struct world *world) {
  const struct cluster *cluster = world_cluster(world);
  if (world_view_count(world) != 1 || !cluster->created || cluster->quorum_lost ||
      cluster->forced || cluster->starts_idle || node_set_count(nodes_in_cluster(cluster)) < 2 ||
      !pool_volumes_are_healthy(cluster) || pool_drives_not_working(cluster) != 0)
    return false;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (is_node(cluster, i) &&
        (cluster_node(cluster, i)->state != NODE_UP || !node_answers(cluster, i)))
      return false;
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++) {
    const struct resource *resource = cluster_resource(cluster, i);
    bool wanted = resource->persistent_online || i == cluster->witness;
    if (!resource->deleted && resource->state != RESOURCE_ONLINE &&
        (wanted || resource->state != RESOURCE_OFFLINE))
      return false;
    bool stops_at_next_move =
        resource->state == RESOURCE_ONLINE && !wanted && resource->vm == CLUSTER_NONE;
    if (!resource->deleted && (resource->maintenance != 0 || stops_at_next_move ||
                               (wanted && ip_address_obstacle(cluster, i) != 0)))
      return false;
  }
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    if (vm->group != CLUSTER_NONE && virtual_machine_has_partition(vm->state) &&
        (vm->state != VM_ENABLED || !is_clustered(cluster, i)))
      return false;
    if (vm->state == VM_ENABLED && vm->volume != CLUSTER_NONE &&
        !has_space_for_restarts(cluster, vm->volume))
      return false;
  }
  return true;
}

bool all_vms_fit(const struct cluster *cluster, unsigned percent) {
  uint64_t needed = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    needed += capacity_peak_of(cluster, i);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (is_node(cluster, i) && needed * 100 > cluster_host(cluster, i)->memory * percent)
      return false;
  return true;
}

bool is_below_balancing(const struct cluster *cluster) {
  bool follows_average = property_in_force(cluster, SCHEMA_CLUSTER_AUTO_BALANCER_LEVEL) == 3 &&
                         property_in_force(cluster, SCHEMA_CLUSTER_AUTO_BALANCER_MODE) != 0;
  return all_vms_fit(cluster, follows_average ? 5 : 60);
}

static bool has_hard_affinity(const struct cluster *cluster, const struct group *group) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_AFFINITY_RULE]; i++)
    if ((group->rules >> i & 1) != 0 && cluster_affinity_rule(cluster, i)->enabled)
      return true;
  return property_in_force(cluster, SCHEMA_CLUSTER_CLUSTER_ENFORCED_ANTI_AFFINITY) != 0;
}

bool may_run_anywhere(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  uint64_t nodes = nodes_in_cluster(cluster);
  uint32_t vm = group_machine(cluster, index);
  if (has_hard_affinity(cluster, group) || locked_mode_holds(cluster, index))
    return false;
  for (uint32_t i = 0; i < group->resource_count; i++)
    if ((cluster_resource(cluster, group->resources[i])->possible_owners & nodes) != nodes)
      return false;
  for (uint32_t node = 0; vm != CLUSTER_NONE && node < cluster->count[OBJECT_NODE]; node++) {
    struct move_plan plan = {.vm = vm,
                             .destination = node,
                             .kind = MOVE_KIND_SAVED | MOVE_KIND_COLD,
                             .hardware_only = true};
    if (is_node(cluster, node) && compatibility_check(cluster, &plan) != 0)
      return false;
  }
  return true;
}

bool starts_by_itself(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  struct property_holder holder = {CONTROL_OBJECT_GROUP, index};
  for (uint32_t i = 0; i < group->resource_count; i++) {
    const struct resource *resource = cluster_resource(cluster, group->resources[i]);
    if (resource->restart_action == RESTART_ACTION_DONT_RESTART ||
        resource->retry_period == FOREVER)
      return false;
  }
  return group->priority != PRIORITY_NO_AUTO_START &&
         property_configured(cluster, holder, SCHEMA_GROUP_COLD_START_SETTING) !=
             COLD_START_DO_NOT_START;
}

bool infrastructure_is_unrestricted(const struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++) {
    const struct group *group = cluster_group(cluster, i);
    bool serves_roles = cluster_is_core(cluster, OBJECT_GROUP, i) ||
                        group->type == GROUP_TYPE_STORAGE_POOL ||
                        (group->resource_count > 0 &&
                         cluster_resource(cluster, group->resources[0])->shared_volume != 0);
    if (!group->deleted && serves_roles &&
        (!may_run_anywhere(cluster, i) || !starts_by_itself(cluster, i)))
      return false;
  }
  return true;
}

bool can_migrate_anywhere(const struct cluster *cluster, uint32_t vm) {
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++) {
    bool is_own_host = node == cluster_vm(cluster, vm)->host; /* the VM may have to come back */
    struct move_plan plan = {.vm = vm,
                             .destination = node,
                             .kind = MOVE_KIND_LIVE,
                             .skipped_stages = is_own_host ? MOVE_STAGE_CONNECT : 0,
                             .hardware_only = is_own_host};
    if (is_node(cluster, node) &&
        (hardware_number(cluster, hardware_of_host(node), HW_HOST_ANY_NETWORK) == 0 ||
         compatibility_check(cluster, &plan) != 0))
      return false;
  }
  return true;
}

/* The pool's resource has a vote besides the drives, so half of them is enough.  The drives of an
 * evicted node keep their votes, but are absent. */
static bool pool_survives_without(const struct cluster *cluster, uint32_t lost) {
  uint32_t drives = 0, left = 0;
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    for (struct pool_drive drive = {.node = node}; pool_drive_next(cluster, &drive);) {
      drives++;
      left += node != lost && is_node(cluster, node);
    }
  return 2 * left >= drives;
}

bool majority_survives_crash(const struct cluster *cluster, uint32_t node) {
  uint64_t voters = quorum_weighted_nodes(cluster) & nodes_in_cluster(cluster);
  uint32_t votes = node_set_count(voters) + (cluster->witness != CLUSTER_NONE);
  uint32_t left = votes - node_set_has(voters, node);
  return pool_survives_without(cluster, node) &&
         (cluster->disk_only || (2 * left > votes && (voters & ~node_set_of(node)) != 0));
}

bool majority_survives_stop(const struct cluster *cluster, uint32_t node) {
  uint64_t voters = quorum_weighted_nodes(cluster) & nodes_in_cluster(cluster);
  return majority_survives_crash(cluster, node) ||
         (pool_survives_without(cluster, node) && (voters & ~node_set_of(node)) != 0 &&
          property_in_force(cluster, SCHEMA_CLUSTER_DYNAMIC_QUORUM) != 0);
}

bool is_clustered(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  return !vm->deleted && vm->resource != CLUSTER_NONE && vm->configuration != CLUSTER_NONE;
}

bool needs_configuration(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  return is_clustered(cluster, index) &&
         !dependency_holds(cluster, vm->resource,
                           member_set_without(member_set_all(), member_set_of(dependency_place(
                                                                    cluster, vm->configuration))));
}

static bool is_shared_volume(const struct cluster *cluster, const struct vm *vm, uint32_t csv,
                             uint32_t wanted) {
  (void)cluster;
  (void)vm;
  return (csv != CLUSTER_NONE) == (wanted != 0);
}

bool uses_shared_volume(const struct cluster *cluster, uint32_t vm) {
  return vm_storage_any(cluster, cluster_vm(cluster, vm), is_shared_volume, true);
}

bool uses_only_shared_volumes(const struct cluster *cluster, uint32_t vm) {
  return uses_shared_volume(cluster, vm) &&
         !vm_storage_any(cluster, cluster_vm(cluster, vm), is_shared_volume, false);
}
