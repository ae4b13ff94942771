#include "model/nodes/cold_start.h"
#include "model/groups/group.h"
#include "model/machines/virtual_machine.h"
#include "model/nodes/node.h"
#include "model/placement/default_owner.h"
#include "model/placement/placement.h"
#include "model/properties/property_number.h"
#include "model/storage/pool_volume.h"

enum { DO_NOT_START = 1 }; /* CLUS_GROUP_START_SETTING (mscs/groups-coldstartsetting) */

static void set_cold(struct cluster *cluster, uint32_t index, bool cold, struct effects *effects) {
  struct group *group = cluster_group(cluster, index);
  effects_change(effects, PROPERTY_GROUP_COLD, index, group->cold, cold);
  group->cold = cold;
}

static void set_wait(struct cluster *cluster, enum preferred_wait wait, struct effects *effects) {
  effects_change(effects, PROPERTY_CLUSTER_PREFERRED_WAIT, 0, cluster->preferred_wait, wait);
  cluster->preferred_wait = (uint8_t)wait;
}

bool cold_start_nobody_left(const struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (node_takes_part(cluster, i))
      return false;
  return true;
}

void cold_start_begin(struct cluster *cluster, bool idle, struct effects *effects) {
  if (!cold_start_nobody_left(cluster))
    return;
  effects_change(effects, PROPERTY_CLUSTER_STARTS_IDLE, 0, cluster->starts_idle, idle);
  cluster->starts_idle = idle;
}

bool cold_start_lose_group(struct cluster *cluster, uint32_t index, struct effects *effects) {
  bool cold = cluster_group(cluster, index)->cold, waits = false;
  if (!cold_start_nobody_left(cluster))
    return false;
  if (cluster->preferred_wait != PREFERRED_WAIT_NONE) { /* this start is over */
    waits = true;
    effects_order(effects, ORDER_FORGET_PREFERRED, 0);
    set_wait(cluster, PREFERRED_WAIT_NONE, effects);
  }
  if (!cold)
    set_cold(cluster, index, true, effects);
  return waits || !cold;
}

/* Its host has brought it from another side. */
static bool machine_runs(const struct cluster *cluster, uint32_t group) {
  uint32_t vm = group_machine(cluster, group);
  return vm != CLUSTER_NONE && virtual_machine_has_partition(cluster_vm(cluster, vm)->state);
}

static bool is_meant_to_start(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++) {
    const struct resource *resource = cluster_resource(cluster, group->resources[i]);
    if (resource->persistent_online && resource->type != TYPE_VIRTUAL_MACHINE_CONFIGURATION)
      return cold_start_allows(cluster, index);
  }
  return false;
}

/* A default owner must also be the best node, because it may lack the memory by now. */
static uint32_t wanted_node(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  uint32_t node = default_owner_awaited(cluster, index);
  if (node == CLUSTER_NONE || node == group->owner || !node_takes_part(cluster, node))
    return group->owner;
  return node == placement_preferred(group, 0) ||
                 node == placement_choose(cluster, index, PLACEMENT_NODE_FAILURE)
             ? node
             : group->owner;
}

uint32_t cold_start_node(const struct cluster *cluster, uint32_t index) {
  if (!cluster_group(cluster, index)->cold)
    return cluster_group(cluster, index)->owner;
  uint32_t node = wanted_node(cluster, index);
  return is_meant_to_start(cluster, index)
             ? placement_confirm(cluster, index, PLACEMENT_NODE_FAILURE, node)
             : node;
}

/* The group would fail on the nodes that have joined, and others may still bring the memory or the
 * drives that it needs.  The core groups do not wait, because the witness is in one of them. */
static bool needs_more_nodes(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  if (cluster_is_core(cluster, OBJECT_GROUP, index) || !is_meant_to_start(cluster, index))
    return false;
  bool can_start = placement_fit(cluster, index, PLACEMENT_NODE_FAILURE,
                                 cold_start_node(cluster, index)) == PLACEMENT_FITS;
  for (uint32_t i = 0; i < group->resource_count; i++)
    can_start = can_start && pool_allows(cluster, group->resources[i]);
  return !can_start && nodes_taking_part(cluster) != nodes_in_cluster(cluster);
}

/* GRP-004 */
bool cold_start_waits(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  if (!group->cold || group->unmonitored || machine_runs(cluster, index) ||
      cluster->preferred_wait == PREFERRED_WAIT_OVER)
    return false;
  uint32_t preferred = default_owner_awaited(cluster, index);
  bool awaits_owner = preferred != CLUSTER_NONE && !node_takes_part(cluster, preferred);
  if ((!awaits_owner && !needs_more_nodes(cluster, index)) ||
      property_in_force(cluster, SCHEMA_CLUSTER_CLUSTER_GROUP_WAIT_DELAY) == 0)
    return false;
  if (cluster->preferred_wait == PREFERRED_WAIT_NONE) {
    set_wait(cluster, PREFERRED_WAIT_RUNS, effects);
    effects_order(effects, ORDER_AWAIT_PREFERRED, 0);
  }
  return true;
}

/* GRP-001, GRP-005; and mscs/clusters-ignorepersistentstateonstartup. */
bool cold_start_allows(const struct cluster *cluster, uint32_t index) {
  struct property_holder holder = {CONTROL_OBJECT_GROUP, index};
  return !cluster->starts_idle &&
         cluster_group(cluster, index)->priority != PRIORITY_NO_AUTO_START &&
         property_configured(cluster, holder, SCHEMA_GROUP_COLD_START_SETTING) != DO_NOT_START &&
         property_configured_of_cluster(cluster,
                                        SCHEMA_CLUSTER_IGNORE_PERSISTENT_STATE_ON_STARTUP) == 0;
}

bool cold_start_take_group(struct cluster *cluster, uint32_t index, struct effects *effects) {
  if (!cluster_group(cluster, index)->cold)
    return true;
  set_cold(cluster, index, false, effects);
  return cold_start_allows(cluster, index);
}

bool cold_start_wait_over(struct cluster *cluster, const struct event *event,
                          struct effects *effects) {
  assert(event->kind == EVENT_PREFERRED_WAIT_OVER);
  if (cluster->preferred_wait != PREFERRED_WAIT_RUNS)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  set_wait(cluster, PREFERRED_WAIT_OVER, effects);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (node_takes_part(cluster, i)) {
      effects_follow_up(effects, EVENT_SWEEP_WAITED, i, 0);
      return true;
    }
  return true;
}
