#include "model/groups/failback.h"
#include "model/groups/group.h"
#include "model/groups/group_move.h"
#include "model/groups/move_queue.h"
#include "model/hardware/vm_memory.h"
#include "model/machines/virtual_machine.h"
#include "model/nodes/node.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/host_usage.h"
#include "model/placement/memory_promise.h"
#include "model/placement/placement.h"

bool failback_lacks_memory(const struct cluster *cluster, uint32_t group, uint32_t node) {
  uint32_t index = group_machine(cluster, group);
  if (index == CLUSTER_NONE)
    return false;
  const struct vm *vm = cluster_vm(cluster, index);
  struct group_move_type type = group_move_type_of(cluster, group);
  bool runs = virtual_machine_has_partition(vm->state);
  if ((runs && type.live) || vm->resource == CLUSTER_NONE ||
      !cluster_resource(cluster, vm->resource)->persistent_online)
    return false;
  uint64_t needed =
      runs && type.asked != 1 + OFFLINE_SAVE ? vm_memory_startup(cluster, index) : vm->memory;
  return needed + memory_promised_to_others(cluster, vm, node) >
         host_usage_free_memory(cluster, node);
}

static bool may_fail_back_to(const struct cluster *cluster, uint32_t index, uint32_t node) {
  const struct group *group = cluster_group(cluster, index);
  return group->auto_failback && cluster_node(cluster, node)->state == NODE_UP &&
         placement_possible(cluster, index, node) && !failback_lacks_memory(cluster, index, node) &&
         anti_affinity_refusal(cluster, index, node, false) == WIN32_SUCCESS;
}

static bool would_fail_back(const struct cluster *cluster, uint32_t index, uint32_t node) {
  const struct group *group = cluster_group(cluster, index);
  return may_fail_back_to(cluster, index, node) &&
         placement_rank(group, node) < placement_rank(group, group->owner);
}

/* FOV-029: both ends of a window make one. */
static bool has_failback_window(const struct group *group) {
  return group->failback_start != UINT32_MAX && group->failback_end != UINT32_MAX;
}

static void fail_back(struct cluster *cluster, uint32_t index, uint32_t node,
                      struct effects *effects) {
  uint32_t owner = cluster_group(cluster, index)->owner;
  effects_log(effects, LOG_ID_FAILBACK, index, owner, node); /* EVT-008 */
  group_move_away(cluster, index, node, effects);
}

/* Resume-ClusterNode: Policy fails back "only during specific hours". */
bool failback_await_return(const struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  assert(group->drained_from != CLUSTER_NONE);
  if (!group->auto_failback || !has_failback_window(group))
    return false;
  effects_order(effects, ORDER_AWAIT_RETURN, index);
  return true;
}

/* Hours may have passed since the node was resumed. */
static bool can_still_return(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  return group->drained_from != CLUSTER_NONE && !group->draining &&
         node_takes_part(cluster, group->owner) &&
         may_fail_back_to(cluster, index, group->drained_from);
}

bool failback_in_window(struct cluster *cluster, const struct event *event,
                        struct effects *effects) {
  const struct group *group = cluster_group(cluster, event->subject);
  if (event->argument == FAILBACK_AFTER_DRAIN && can_still_return(cluster, event->subject)) {
    group_move_away(cluster, event->subject, group->drained_from, effects);
    move_queue_wake(cluster, effects);
    return true;
  }
  for (uint32_t n = 0; placement_preferred(group, n) != CLUSTER_NONE; n++) {
    uint32_t node = placement_preferred(group, n);
    if (would_fail_back(cluster, event->subject, node)) {
      fail_back(cluster, event->subject, node, effects);
      move_queue_wake(cluster, effects); /* a machine moves live, through the queue */
      return true;
    }
  }
  return effects_refuse(effects, WIN32_INVALID_STATE); /* the node is gone again */
}

bool failback_begin(struct cluster *cluster, uint32_t index, uint32_t node,
                    struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  if (!would_fail_back(cluster, index, node))
    return false;
  if (has_failback_window(group)) {
    effects_order(effects, ORDER_AWAIT_FAILBACK, index);
    return true;
  }
  fail_back(cluster, index, node, effects);
  return true;
}
