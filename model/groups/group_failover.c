#include "model/groups/group_failover.h"
#include "model/groups/group.h"
#include "model/groups/group_move.h"
#include "model/groups/group_work.h"
#include "model/groups/move_failure.h"
#include "model/groups/move_queue.h"
#include "model/machines/guest_heartbeat.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_hang.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/cold_start.h"
#include "model/nodes/node.h"
#include "model/nodes/node_drain.h"
#include "model/nodes/protected_network.h"
#include "model/placement/affinity_rule.h"
#include "model/placement/placement.h"
#include "model/placement/volume_balancer.h"
#include "model/resources/failure_policy.h"
#include "model/resources/ip_address.h"
#include "model/resources/resource.h"
#include "model/resources/storage.h"

/* Whether its machine was online, or on its way there, when nobody said otherwise. */
static bool is_meant_to_be_online(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, group_machine(cluster, index));
  return vm->resource != CLUSTER_NONE && cluster_resource(cluster, vm->resource)->persistent_online;
}

static void set_unmonitored(struct cluster *cluster, uint32_t index, bool unmonitored,
                            struct effects *effects) {
  group_change_status(cluster, index, &cluster_group(cluster, index)->unmonitored, unmonitored,
                      effects);
}

/* The owner is gone, and with it a move that it had begun or queued. */
static void log_lost_move(const struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  if (group->moving_to != CLUSTER_NONE || group->move_order != 0)
    effects_log_failure(effects, LOG_ID_MOVE_INTERRUPTED, index, group->owner, CLUSTER_NONE,
                        CAUSE_SOURCE_LOST);
}

void group_lose_monitor(struct cluster *cluster, uint32_t index, struct effects *effects) {
  assert(group_machine(cluster, index) != CLUSTER_NONE);
  log_lost_move(cluster, index, effects);
  node_drain_group_stays(cluster, index, effects); /* whoever drained it is gone */
  move_queue_leave(cluster, index, effects);
  group_move_send(cluster, index, CLUSTER_NONE, effects);
  effects_log(effects, LOG_ID_UNMONITORED, index, cluster_group(cluster, index)->owner,
              CLUSTER_NONE);
  set_unmonitored(cluster, index, true, effects);
}

/* It waited on a node of its own: the one it waited for takes it, where that is up now. */
static void hand_to_awaited(struct cluster *cluster, uint32_t index, uint32_t node,
                            struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  if (node != group->owner && cluster_node(cluster, node)->state == NODE_UP &&
      node_takes_part(cluster, node) && placement_possible(cluster, index, node) &&
      group_move_runs_nothing(cluster, index) && !group_work_goes_on(cluster, index))
    group_move_hand_over(cluster, index, node, effects);
}

void group_resume_resource(const struct cluster *cluster, uint32_t member,
                           struct effects *effects) {
  const struct resource *resource = cluster_resource(cluster, member);
  bool simulated = resource_provider_of(resource->type) == PROVIDER_SIMULATED;
  if (resource->wait != WAIT_NONE)
    effects_order(effects, resource->wait == WAIT_RESTART ? ORDER_AWAIT_RESTART : ORDER_AWAIT_RETRY,
                  member);
  else if (simulated && resource->state == RESOURCE_ONLINE_PENDING)
    effects_order(effects, ORDER_CALL_ONLINE, member);
  else if (simulated && resource->state == RESOURCE_OFFLINE_PENDING)
    effects_order(effects, ORDER_CALL_OFFLINE, member);
  else if (resource->type == TYPE_IP_ADDRESS)
    ip_address_changed(cluster, member, effects);
  else
    storage_disk_changed(cluster, member, effects);
}

/* While the Cluster service was away, nobody received the results of Online and Offline calls,
 * restarted failed resources or polled disks and addresses. */
static void resume_resources(const struct cluster *cluster, uint32_t index,
                             struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++)
    group_resume_resource(cluster, group->resources[i], effects);
}

/* The resources beside a VM are offline during its live migration (companions.h). */
static bool is_stopped_companion(const struct resource *resource) {
  return resource->state == RESOURCE_OFFLINE && resource->goal == GOAL_NONE &&
         resource_provider_of(resource->type) == PROVIDER_SIMULATED;
}

/* A failed resource that neither restarts nor retries here was relying on a failover. */
static bool has_unattended_failure(const struct cluster *cluster, const struct group *group) {
  for (uint32_t i = 0; i < group->resource_count; i++) {
    const struct resource *resource = cluster_resource(cluster, group->resources[i]);
    if (resource->state == RESOURCE_FAILED && resource->wait == WAIT_NONE)
      return true;
  }
  return false;
}

/* Whether resources go or went offline for a move that ended when their node was isolated. */
static bool has_abandoned_move(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  if (group->preempted || group->move_order != 0) /* they stop for a reason that still holds */
    return false;
  for (uint32_t i = 0; i < group->resource_count; i++) {
    const struct resource *resource = cluster_resource(cluster, group->resources[i]);
    if ((resource->goal == GOAL_OFFLINE || is_stopped_companion(resource)) &&
        resource->persistent_online &&
        (!resource->released || has_unattended_failure(cluster, group)))
      return true;
  }
  return false;
}

/* Every node that joins visits the roles.  When several join at once, another node's visit may have
 * ended this role's cold start already, and its owner must not overrule that decision. */
static bool is_kept_offline(const struct cluster *cluster, uint32_t index) {
  return !cluster_group(cluster, index)->unmonitored && group_move_runs_nothing(cluster, index) &&
         !cold_start_allows(cluster, index);
}

void group_regain_monitor(struct cluster *cluster, uint32_t index, struct effects *effects) {
  uint32_t machine = group_machine(cluster, index);
  uint32_t awaited = cold_start_node(cluster, index);
  bool was_postponed = cluster_group(cluster, index)->cold;
  /* A node that joins brings nothing online until the next start of the cluster (Start-Cluster). */
  bool starts = cold_start_take_group(cluster, index, effects) && !cluster->starts_idle &&
                !is_kept_offline(cluster, index);
  if (cluster_group(cluster, index)->unmonitored) /* EVT-021 */
    effects_log(effects, LOG_ID_MONITORED_AGAIN, index, cluster_group(cluster, index)->owner,
                CLUSTER_NONE);
  set_unmonitored(cluster, index, false, effects);
  hand_to_awaited(cluster, index, awaited, effects);
  if (machine == CLUSTER_NONE) { /* nobody could take it while its node was away */
    if (starts)
      group_work_restore(cluster, index, effects);
    return;
  }
  resume_resources(cluster, index, effects);
  virtual_machine_find_again(cluster, machine, effects);
  guest_heartbeat_look_again(cluster, machine, effects);
  vm_hang_watch(cluster, machine, effects);
  protected_network_look_soon(cluster, machine, effects);
  group_work_wake(cluster, index, effects); /* what waited for a migration that is over */
  if (!starts)
    return;
  if (virtual_machine_has_partition(cluster_vm(cluster, machine)->state)) {
    if (was_postponed || has_abandoned_move(cluster, index))
      group_work_restore(cluster, index, effects);
    return;
  }
  /* A paused node brings nothing online: another one does, where there is one. */
  uint32_t best = placement_choose(cluster, index, PLACEMENT_MOVE);
  if (cluster_node(cluster, cluster_group(cluster, index)->owner)->state == NODE_PAUSED &&
      best != CLUSTER_NONE && is_meant_to_be_online(cluster, index)) {
    if (group_move_runs_nothing(cluster, index))
      group_move_hand_over(cluster, index, best, effects);
    else /* other resources, such as its disk, go offline first */
      group_move_begin(cluster, index, best, 0, effects);
  }
  group_work_restore(cluster, index, effects);
}

static bool is_starting(const struct cluster *cluster, const struct group *group) {
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (resource_state_shown(cluster_resource(cluster, group->resources[i])) ==
        RESOURCE_ONLINE_PENDING)
      return true;
  return false;
}

void group_fail_over(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  uint32_t machine = group_machine(cluster, index), from = group->owner;
  bool unmonitored = group->unmonitored;
  bool stops = group->state != GROUP_OFFLINE && nodes_taking_part(cluster) != 0;
  assert(cluster_node(cluster, group->owner)->state == NODE_DOWN);
  log_lost_move(cluster, index, effects);
  if (is_starting(cluster, group))
    effects_log_failure(effects, LOG_ID_START_INTERRUPTED, index, from, CLUSTER_NONE,
                        CAUSE_NODE_LOST);
  node_drain_group_stays(cluster, index, effects); /* whoever drained it is gone */
  set_unmonitored(cluster, index, false, effects);
  affinity_rule_ignore(cluster, index, false, effects);
  group_move_send(cluster, index, CLUSTER_NONE, effects);
  group_move_return_to(cluster, index, CLUSTER_NONE, effects);
  group_work_forget(cluster, index, effects);
  for (uint32_t i = 0; i < group->resource_count; i++) {
    if (resource_can(cluster, group->resources[i], RESOURCE_TRIGGER_OWNER_LOST))
      resource_move_to(cluster, group->resources[i], RESOURCE_TRIGGER_OWNER_LOST, effects);
    failure_policy_forget_wait(cluster, group->resources[i], effects);
  }
  /* Never two copies: where the old host still runs it, it ends there first (Q-R5, inferred). */
  if (machine != CLUSTER_NONE && virtual_machine_has_partition(cluster_vm(cluster, machine)->state))
    virtual_machine_vanish(cluster, machine, EVENT_GUEST_CRASHED, effects);
  uint32_t target = placement_choose(cluster, index, PLACEMENT_NODE_FAILURE);
  if (target == CLUSTER_NONE) { /* no node is left, or none that may own it */
    if (stops)
      effects_log_failure(effects, LOG_ID_GROUP_STRANDED, index, from, CLUSTER_NONE,
                          move_failure_without_node(cluster, index));
    (void)cold_start_lose_group(cluster, index, effects);
    return;
  }
  effects_log(effects, LOG_ID_NODE_FAILOVER, index, from, target); /* EVT-008 */
  bool starts = cold_start_take_group(cluster, index, effects);
  group_set_owner(cluster, index, target, effects);
  volume_balancer_failed_over(cluster, index, effects);
  if (unmonitored)
    effects_log(effects, LOG_ID_MONITORED_ELSEWHERE, index, from, target); /* EVT-021 */
  move_queue_leave(cluster, index, effects); /* the move was the lost owner's */
  if (machine != CLUSTER_NONE) {
    virtual_machine_register_on(cluster, machine, target, effects);
    vm_migration_lose_owner(cluster, machine, effects);
  }
  if (starts && group->priority != PRIORITY_NO_AUTO_START)
    group_work_restore(cluster, index, effects);
}
