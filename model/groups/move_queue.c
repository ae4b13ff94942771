#include "model/groups/move_queue.h"
#include "model/groups/companions.h"
#include "model/groups/group.h"
#include "model/groups/move_failure.h"
#include "model/hardware/hardware_rows.h"
#include "model/machines/visible_move.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/node_drain.h"
#include "model/placement/memory_promise.h"
#include "model/placement/placement.h"
#include "model/placement/preemption.h"
#include "model/state/group_index.h"

/* Places of moves without HIGH_PRIORITY_START are behind all others (M-Q4); among them the groups
 * of higher priority are first (MIG-052). */
#define ORDINARY_PLACE      (UINT64_C(1) << 62)
#define PLACE_OF_TIER(tier) ((uint64_t)(tier) << 56)

static const struct group_selection queued = {.queued = true};

bool move_queue_waits_for(uint32_t status) {
  return status == WIN32_CLUSTER_RESOURCE_VETOED_MOVE_NOT_ENOUGH_RESOURCES_ON_DESTINATION ||
         status == WIN32_CLUSTER_RESOURCE_VETOED_MOVE_NOT_ENOUGH_RESOURCES_ON_SOURCE;
}

/* The one function that changes a group's place. */
static void set_place(struct cluster *cluster, uint32_t index, uint64_t order, uint32_t node,
                      struct effects *effects) {
  struct group *group = cluster_group(cluster, index);
  assert((group->move_order == 0) != (order == 0));
  uint64_t before = group_status_information(cluster, index);
  group->move_order = order;
  group->move_destination = node;
  memory_promise_update(cluster, group_machine(cluster, index));
  group_index_put(cluster, GROUPS_QUEUED, index, order != 0);
  if (order != 0)
    cluster->groups_waiting++;
  else
    cluster->groups_waiting--;
  effects_change(effects, PROPERTY_GROUP_STATUS_INFORMATION, index, before,
                 group_status_information(cluster, index));
}

void move_queue_enter(struct cluster *cluster, uint32_t group, uint32_t node, bool first,
                      struct effects *effects) {
  assert(node == CLUSTER_NONE || node < cluster->count[OBJECT_NODE]);
  uint64_t number = ++cluster->moves_queued;
  uint64_t behind = ORDINARY_PLACE + PLACE_OF_TIER(group_tier(cluster, group));
  set_place(cluster, group, first ? number : behind + number, node, effects);
  companions_stop(cluster, group, effects);
}

void move_queue_leave(struct cluster *cluster, uint32_t group, struct effects *effects) {
  if (cluster_group(cluster, group)->move_order == 0)
    return;
  set_place(cluster, group, 0, CLUSTER_NONE, effects);
  companions_restore(cluster, group, effects);
}

void move_queue_abandon(struct cluster *cluster, uint32_t group, uint32_t cause,
                        struct effects *effects) {
  if (cluster_group(cluster, group)->move_order == 0)
    return;
  move_queue_leave(cluster, group, effects);
  effects_log_failure(effects, LOG_ID_QUEUE_GIVEN_UP, group, CLUSTER_NONE, CLUSTER_NONE, cause);
}

void move_queue_wake(struct cluster *cluster, struct effects *effects) {
  assert(cluster->groups_waiting <= cluster->count[OBJECT_GROUP]);
  preemption_wake(cluster, effects); /* what frees a slot may have freed memory */
  if (cluster->queue_swept) {        /* one sweep at a time, however many slots come free */
    cluster->queue_woken = true;
  } else if (cluster->groups_waiting > 0) {
    cluster->queue_swept = true;
    effects_follow_up(effects, EVENT_SWEEP_MOVE_QUEUE, 0, 0);
  }
}

uint32_t move_queue_destination(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  assert(group->move_order != 0);
  if (group->move_destination != CLUSTER_NONE)
    return group->move_destination;
  /* Every sweep asks this for each waiting role, and most of them wait for their source. */
  if ((group->rules == 0 || hardware_is_used(cluster)) &&
      !vm_migration_slot_free(cluster, group->owner))
    return placement_estimate_move(cluster, index);
  return placement_choose(cluster, index, PLACEMENT_MOVE);
}

/* Only a slot, or the end of its own migration, is worth waiting for (M-Q1: a different error ends
 * the wait). */
static bool waits_on(uint32_t status) {
  return move_queue_waits_for(status) || status == WIN32_CLUSTER_GROUP_BUSY;
}

static uint32_t refusal(const struct cluster *cluster, uint32_t index, uint32_t node) {
  return vm_migration_move_refusal(cluster, index, node,
                                   cluster_group(cluster, index)->rules_ignored);
}

/* Only a drain queues moves without a destination. */
static bool drain_has_free_slots(const struct cluster *cluster) {
  uint32_t count = cluster->count[OBJECT_NODE], source = 0;
  while (source < count && (cluster_node(cluster, source)->drain != DRAIN_IN_PROGRESS ||
                            !vm_migration_slot_free(cluster, source)))
    source++;
  if (source == count)
    return false;
  for (uint32_t i = 0; i < count; i++)
    if (cluster_node(cluster, i)->state == NODE_UP && vm_migration_slot_free(cluster, i))
      return true;
  return false;
}

bool move_queue_has_new_destination(const struct cluster *cluster) {
  uint32_t count = cluster->count[OBJECT_GROUP];
  if (!drain_has_free_slots(cluster))
    return false;
  for (uint32_t i = 0; (i = group_index_next(cluster, i, count, queued)) < count; i++) {
    const struct group *group = cluster_group(cluster, i);
    if (group->move_destination == CLUSTER_NONE && vm_migration_slot_free(cluster, group->owner) &&
        refusal(cluster, i, move_queue_destination(cluster, i)) == WIN32_SUCCESS)
      return true;
  }
  return false;
}

/* MIG-053: it leaves without having moved. */
static void log_given_up(const struct cluster *cluster, uint32_t index, uint32_t status,
                         struct effects *effects) {
  assert(cluster_group(cluster, index)->move_order == 0);
  if (status != WIN32_SUCCESS)
    effects_log_failure(effects, LOG_ID_QUEUE_GIVEN_UP, index, CLUSTER_NONE, CLUSTER_NONE,
                        move_failure_of_status(cluster, index, status));
}

void move_queue_give_up(struct cluster *cluster, uint32_t group, uint32_t status,
                        struct effects *effects) {
  move_queue_leave(cluster, group, effects);
  log_given_up(cluster, group, status, effects);
  node_drain_move_failed(cluster, group, status, effects);
}

/* Takes a group out of the queue where it can move now, or waits in vain. */
static void let_go(struct cluster *cluster, uint32_t index, struct effects *effects) {
  uint32_t node = move_queue_destination(cluster, index), status = refusal(cluster, index, node);
  if (waits_on(status)) /* between two strides another move took the slot */
    return;
  /* A migration beside the queue may have brought it to where it wants to be. */
  bool moves = status == WIN32_SUCCESS && node != cluster_group(cluster, index)->owner;
  if (moves)
    visible_move_keep_queued(cluster, index, effects);
  set_place(cluster, index, 0, CLUSTER_NONE, effects);
  if (moves) {
    vm_migration_begin_move(cluster, index, node, effects);
    return;
  }
  companions_restore(cluster, index, effects);
  log_given_up(cluster, index, status, effects);
  node_drain_move_failed(cluster, index, status, effects);
}

bool move_queue_sweep(struct cluster *cluster, const struct event *event, struct effects *effects) {
  uint32_t index = event->argument, end = sweep_end(cluster, OBJECT_GROUP, event),
           count = cluster->count[OBJECT_GROUP];
  uint32_t first = event->value > 0 && event->value <= count ? (uint32_t)event->value - 1
                                                             : (uint32_t)CLUSTER_NONE;
  if (!cluster->queue_swept && !move_queue_needs_sweep(cluster))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  cluster->queue_swept = true;
  if (first != CLUSTER_NONE && cluster_group(cluster, first)->move_order == 0)
    first = CLUSTER_NONE;
  for (; (index = group_index_next(cluster, index, end, queued)) < end; index++) {
    uint64_t order = cluster_group(cluster, index)->move_order;
    if ((first == CLUSTER_NONE || order < cluster_group(cluster, first)->move_order) &&
        !waits_on(refusal(cluster, index, move_queue_destination(cluster, index))))
      first = index;
  }
  if (index < count) {
    effects_follow_up_with(effects, EVENT_SWEEP_MOVE_QUEUE, 0, index,
                           first == CLUSTER_NONE ? 0 : (uint64_t)first + 1);
    return true;
  }
  bool again = cluster->queue_woken || first != CLUSTER_NONE;
  cluster->queue_swept = cluster->queue_woken = false;
  if (first != CLUSTER_NONE)
    let_go(cluster, first, effects);
  if (again)
    move_queue_wake(cluster, effects);
  return true;
}

/* sdk-api cancelclustergroupoperation; 5023 where nothing is pending (os-win). */
bool move_queue_cancel(struct cluster *cluster, const struct event *event,
                       struct effects *effects) {
  uint32_t machine = group_machine(cluster, event->subject);
  if (cluster_group(cluster, event->subject)->move_order != 0) {
    move_queue_give_up(cluster, event->subject, WIN32_CANCELLED, effects);
    return true;
  }
  return (machine != CLUSTER_NONE && vm_migration_cancel_move(cluster, machine, effects)) ||
         effects_refuse(effects, WIN32_INVALID_STATE);
}
