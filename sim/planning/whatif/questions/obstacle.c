#include "sim/planning/whatif/questions/obstacle.h"
#include "model/machines/migration_cause.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/placement.h"
#include "model/state/node_set.h"
#include "sim/planning/whatif/questions/load_limits.h"

unsigned obstacle_of_role(const struct cluster *cluster, uint32_t vm, uint32_t node) {
  uint32_t group = cluster_vm(cluster, vm)->group;
  if (group == CLUSTER_NONE)
    return OBSTACLE_NOT_CLUSTERED;
  if (!placement_possible(cluster, group, node))
    return OBSTACLE_OWNERS;
  return node_set_has(anti_affinity_forbidden(cluster, group), node) ? OBSTACLE_AFFINITY
                                                                     : OBSTACLE_NONE;
}

unsigned obstacle_at_node(const struct cluster *cluster, uint32_t vm, uint32_t node,
                          enum move_kind kind) {
  const struct move_plan plan = {.vm = vm, .destination = node, .kind = kind};
  unsigned obstacle = obstacle_of_role(cluster, vm, node);
  for (struct incompatibility found = {0};
       (obstacle == OBSTACLE_NONE || obstacle == OBSTACLE_MEMORY) &&
       compatibility_next(cluster, &plan, &found);)
    obstacle = found.cause;
  return obstacle;
}

/* Whether the node has the memory for the VM, and the other nodes together for its whole host. */
static bool has_memory_for_drain(const struct cluster *cluster, uint32_t vm, uint32_t node) {
  const struct move_plan plan = {.vm = vm, .destination = node, .kind = MOVE_KIND_LIVE};
  for (struct incompatibility found = {0}; compatibility_next(cluster, &plan, &found);)
    if (found.cause == OBSTACLE_MEMORY)
      return false;
  struct capacity left = load_limits_after(cluster, node_set_of(cluster_vm(cluster, vm)->host));
  return left.used <= left.memory;
}

unsigned obstacle_everywhere(const struct cluster *cluster, uint32_t vm, enum move_kind kind) {
  unsigned result = OBSTACLE_NO_NODE, despite_memory = OBSTACLE_NONE;
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++) {
    if (!capacity_takes_vms(cluster, node) ||
        (kind == MOVE_KIND_LIVE && node == cluster_vm(cluster, vm)->host))
      continue;
    unsigned obstacle = obstacle_at_node(cluster, vm, node, kind);
    if (obstacle == OBSTACLE_NONE)
      return OBSTACLE_POLICY;
    if (result == OBSTACLE_NO_NODE || obstacle == OBSTACLE_MEMORY)
      result = obstacle;
    if (kind == MOVE_KIND_LIVE && despite_memory == OBSTACLE_NONE && obstacle <= OBSTACLE_OWNERS &&
        obstacle != LOG_ID_MIGRATION_PROCESSOR_COUNT && has_memory_for_drain(cluster, vm, node))
      despite_memory = obstacle;
  }
  return result == OBSTACLE_MEMORY && despite_memory != OBSTACLE_NONE ? despite_memory : result;
}

const char *obstacle_text(unsigned obstacle) {
  switch (obstacle) {
  case OBSTACLE_MEMORY:
    return "not enough memory";
  case OBSTACLE_OWNERS:
    return "the target host is not a possible owner";
  case OBSTACLE_AFFINITY:
    return "an affinity rule or enforced anti-affinity forbids the target host";
  case OBSTACLE_NO_NODE:
    return "no other node is up";
  case OBSTACLE_SOURCE_DOWN:
    return "its own node is down or isolated";
  case OBSTACLE_QUORUM:
    return "quorum is lost";
  case OBSTACLE_POLICY:
    return "a node could take it by now, but the cluster does not try again";
  case OBSTACLE_NOT_CLUSTERED:
    return "not clustered";
  case OBSTACLE_NO_AUTO_START:
    return "its priority is No Auto Start";
  case OBSTACLE_POOL_QUORUM:
    return "the storage pool has no quorum";
  case OBSTACLE_COPIES:
    return "the storage has too few copies left";
  case OBSTACLE_POOL_SIZE:
    return "the storage pool has too few nodes or too little space to repair its volumes";
  default:
    return migration_cause_text((uint8_t)obstacle);
  }
}
