#include "model/groups/group_move.h"
#include "model/groups/group.h"
#include "model/groups/group_work.h"
#include "model/groups/move_failure.h"
#include "model/groups/move_queue.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/cold_start.h"
#include "model/nodes/node.h"
#include "model/nodes/node_drain.h"
#include "model/placement/affinity_rule.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/memory_promise.h"
#include "model/placement/placement.h"
#include "model/properties/property_number.h"
#include "model/resources/locked_mode.h"
#include "model/resources/resource.h"
#include "model/resources/shared_volume.h"
#include "model/state/failure_cause.h"

/* A machine's configuration takes no time and keeps nobody from changing the owner.  A machine of a
 * host without power may still look Online: nobody is there to hand it over. */
bool group_move_runs_nothing(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  uint32_t machine = group_machine(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++) {
    const struct resource *resource = cluster_resource(cluster, group->resources[i]);
    if (resource_provider_of(resource->type) != PROVIDER_CONFIGURATION &&
        !resource_is_down(resource->state))
      return false;
  }
  if (machine == CLUSTER_NONE)
    return true;
  const struct vm *vm = cluster_vm(cluster, machine);
  return !virtual_machine_has_partition(vm->state) && !vm_migration_active(vm->migration.phase);
}

bool group_move_is_tied(const struct cluster *cluster, uint32_t index) {
  uint32_t machine = group_machine(cluster, index);
  return machine != CLUSTER_NONE && cluster_vm(cluster, machine)->resource == CLUSTER_NONE &&
         virtual_machine_has_partition(cluster_vm(cluster, machine)->state);
}

/* MIG-055: the owner changes when everything is Offline or Failed. */
void group_move_hand_over(struct cluster *cluster, uint32_t index, uint32_t node,
                          struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  uint32_t machine = group_machine(cluster, index);
  struct member_set configurations = {{0}};
  assert(group_move_runs_nothing(cluster, index));
  for (uint32_t i = 0; i < group->resource_count; i++) {
    if (resource_is_down(cluster_resource(cluster, group->resources[i])->state))
      continue;
    resource_offline_now(cluster, group->resources[i], effects);
    configurations = member_set_with(configurations, i);
  }
  if (machine != CLUSTER_NONE)
    virtual_machine_register_on(cluster, machine, node, effects);
  group_set_owner(cluster, index, node, effects);
  /* The new owner has forgotten the restarts that waiting members relied on: it starts their
   * providers itself. */
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (member_set_has(configurations, i) ||
        cluster_resource(cluster, group->resources[i])->goal == GOAL_ONLINE)
      group_work_online(cluster, group->resources[i], effects);
  if (group->kept_apart) /* PLC-009: a move is another try */
    group_work_restore(cluster, index, effects);
}

/* The last node leaves, and there is nowhere to move to. */
static bool stops_in_place(const struct cluster *cluster, const struct group *group) {
  return group->draining && !group->drain_waits && cluster_node(cluster, group->owner)->stops;
}

bool group_move_waits(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  return group->moving_to != CLUSTER_NONE || stops_in_place(cluster, group);
}

bool group_move_is_free(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  return !group->draining && group->move_order == 0 && group->moving_to == CLUSTER_NONE &&
         !locked_mode_holds(cluster, index);
}

/* Only databases of version 0.1.0 have a volume that shares its group with other resources. */
static bool has_volume_among_others(const struct cluster *cluster, const struct group *group) {
  for (uint32_t i = 0; group->resource_count > 1 && i < group->resource_count; i++)
    if (shared_volume_exists(cluster, group->resources[i]))
      return true;
  return false;
}

void group_move_send(struct cluster *cluster, uint32_t index, uint32_t node,
                     struct effects *effects) {
  struct group *group = cluster_group(cluster, index);
  effects_change(effects, PROPERTY_GROUP_MOVING_TO, index, group->moving_to, node);
  /* During the move an offline volume counted as paused, so VMs may have started on it. */
  if (node == CLUSTER_NONE && group->moving_to != CLUSTER_NONE &&
      has_volume_among_others(cluster, group))
    shared_volume_look_at_all(cluster, effects);
  group->moving_to = node;
  memory_promise_update(cluster, group_machine(cluster, index));
  if (node == CLUSTER_NONE)
    group->offline_asked = 0;
}

void group_move_return_to(struct cluster *cluster, uint32_t index, uint32_t node,
                          struct effects *effects) {
  struct group *group = cluster_group(cluster, index);
  assert(node == CLUSTER_NONE || node < cluster->count[OBJECT_NODE]);
  effects_change(effects, PROPERTY_GROUP_RETURN_TO, index, group->return_to, node);
  group->return_to = node;
}

void group_move_begin(struct cluster *cluster, uint32_t index, uint32_t node, uint32_t asked,
                      struct effects *effects) {
  assert(asked <= 1 + OFFLINE_SHUT_DOWN_FORCED);
  move_queue_abandon(cluster, index, CAUSE_MOVE_REPLACED, effects);
  group_move_send(cluster, index, node, effects);
  cluster_group(cluster, index)->offline_asked = asked;
  group_work_offline_all(cluster, index, effects);
}

/* Whether everything in it could go offline now. */
static bool can_stop(const struct cluster *cluster, uint32_t index, uint32_t asked) {
  const struct group *group = cluster_group(cluster, index);
  uint32_t machine = group_machine(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (cluster_resource(cluster, group->resources[i])->state == RESOURCE_ONLINE_PENDING)
      return false;
  if (machine == CLUSTER_NONE)
    return true;
  const struct vm *vm = cluster_vm(cluster, machine);
  bool off = !virtual_machine_has_partition(vm->state);
  return off ||
         (vm->resource != CLUSTER_NONE && virtual_machine_can_go_offline(cluster, machine, asked));
}

/* DefaultMoveType of the machine where it names a type of move, else MoveTypeThreshold
 * (migration.md 11; docs/fidelity.md rows "default-move-type" and "move-type-threshold"). */
struct group_move_type group_move_type_of(const struct cluster *cluster, uint32_t index) {
  enum { MOVES_LIVE = 4 }; /* after the four actions of an offline */
  uint32_t vm = group_machine(cluster, index);
  if (vm == CLUSTER_NONE)
    return (struct group_move_type){.decided_by = SCHEMA_COUNT};
  uint32_t machine = cluster_vm(cluster, vm)->resource;
  struct property_holder holder = {CONTROL_OBJECT_RESOURCE, machine};
  uint64_t type =
      machine == CLUSTER_NONE
          ? UINT32_MAX
          : property_configured(cluster, holder, SCHEMA_VIRTUAL_MACHINE_DEFAULT_MOVE_TYPE);
  if (type <= MOVES_LIVE)
    return (struct group_move_type){type == MOVES_LIVE, type < MOVES_LIVE ? 1 + (uint32_t)type : 0,
                                    SCHEMA_VIRTUAL_MACHINE_DEFAULT_MOVE_TYPE, type};
  holder = (struct property_holder){CONTROL_OBJECT_RESOURCE_TYPE, TYPE_VIRTUAL_MACHINE};
  enum property_row row = SCHEMA_VIRTUAL_MACHINE_TYPE_MOVE_TYPE_THRESHOLD;
  uint64_t threshold = property_configured(cluster, holder, row);
  bool live = (uint64_t)cluster_group(cluster, index)->priority >= threshold;
  return (struct group_move_type){live, live ? 0 : 1 + OFFLINE_SAVE, row, threshold};
}

/* M-T2: the new owner starts a role that is meant to be online, such as one that was waiting for a
 * restart.  A role that a policy keeps offline stays so. */
static void hand_over_stopped(struct cluster *cluster, uint32_t index, uint32_t node,
                              struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  bool starts =
      !group->preempted && (group->state == GROUP_FAILED || cold_start_allows(cluster, index));
  group_move_hand_over(cluster, index, node, effects);
  if (starts)
    group_work_restore(cluster, index, effects);
}

/* There is nothing to migrate, but other resources of the role, such as its disk, may be online. */
static bool has_stopped_vm(const struct cluster *cluster, uint32_t index) {
  return !virtual_machine_has_partition(cluster_vm(cluster, group_machine(cluster, index))->state);
}

void group_move_away(struct cluster *cluster, uint32_t index, uint32_t node,
                     struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  bool named = node != CLUSTER_NONE && node_usable(cluster, node) == WIN32_SUCCESS &&
               placement_possible(cluster, index, node) &&
               anti_affinity_refusal(cluster, index, node, false) == WIN32_SUCCESS;
  uint32_t target = named ? node : placement_choose(cluster, index, PLACEMENT_MOVE);
  if (group->unmonitored || group->moving_to != CLUSTER_NONE || group_migrates(cluster, index) ||
      cold_start_nobody_left(cluster))
    return; /* nobody sends it; or it is sent */
  affinity_rule_ignore(cluster, index, false, effects);
  if (locked_mode_holds(cluster, index)) {
    node_drain_move_failed(cluster, index, WIN32_CLUSTER_RESOURCE_LOCKED_STATUS, effects);
    return;
  }
  if (group_move_runs_nothing(cluster, index)) {
    move_queue_abandon(cluster, index, CAUSE_MOVE_REPLACED, effects);
    if (target == CLUSTER_NONE) {
      node_drain_move_failed(cluster, index, WIN32_HOST_NODE_NOT_AVAILABLE, effects);
      return;
    }
    effects_log(effects, LOG_ID_GROUP_MOVES, index, group->owner, target);
    hand_over_stopped(cluster, index, target, effects);
    return;
  }
  struct group_move_type type = group_move_type_of(cluster, index);
  bool live = type.live && !has_stopped_vm(cluster, index);
  if (live && group->move_order == 0)
    move_queue_enter(cluster, index, node, false, effects);
  if (live)
    return;
  if (target != CLUSTER_NONE && can_stop(cluster, index, type.asked)) {
    effects_log(effects, LOG_ID_GROUP_MOVES, index, group->owner, target);
    group_move_begin(cluster, index, target, type.asked, effects);
  } else {
    node_drain_move_failed(
        cluster, index,
        target == CLUSTER_NONE ? WIN32_HOST_NODE_NOT_AVAILABLE : WIN32_INVALID_STATE, effects);
  }
}

/* Why a move to this node does not begin; 0 where it does. */
static uint32_t refusal(const struct cluster *cluster, uint32_t index, uint32_t node) {
  const struct group *group = cluster_group(cluster, index);
  uint32_t status = group_unattended(cluster, index);
  if (status != WIN32_SUCCESS)
    return status;
  if (node == CLUSTER_NONE)
    return WIN32_HOST_NODE_NOT_AVAILABLE;
  if (group->moving_to != CLUSTER_NONE || group->move_order != 0 || group_migrates(cluster, index))
    return WIN32_CLUSTER_GROUP_BUSY;
  if (group->state == GROUP_PENDING)
    return WIN32_INVALID_STATE;
  status = node_usable(cluster, node);
  if (status == WIN32_SUCCESS && !placement_possible(cluster, index, node))
    return WIN32_HOST_NODE_NOT_GROUP_OWNER; /* MIG-072 */
  return status;
}

/* MoveClusterGroup, and MoveClusterGroupEx with a context other than live. */
bool group_move_start(struct cluster *cluster, const struct event *event, struct effects *effects) {
  struct group *group = cluster_group(cluster, event->subject);
  uint32_t flags = (uint32_t)event->value, action = (uint32_t)(event->value >> 32);
  uint32_t node = event->argument;
  if ((flags & ~(uint32_t)MOVE_FLAGS_KNOWN) != 0 || action > 1 + OFFLINE_SHUT_DOWN_FORCED)
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  if (event->value != 0 && !functional_level(cluster->level)->moves_with_context)
    return effects_refuse(effects, WIN32_CALL_NOT_IMPLEMENTED);
  if (node != CLUSTER_NONE && node >= cluster->count[OBJECT_NODE])
    return effects_refuse(effects, WIN32_CLUSTER_NODE_NOT_FOUND);
  if (node == CLUSTER_NONE)
    node = placement_choose(cluster, event->subject, PLACEMENT_MOVE);
  uint32_t status = refusal(cluster, event->subject, node);
  if (node == group->owner && status != WIN32_CLUSTER_GROUP_BUSY)
    return true; /* MS-CMRP ApiMoveGroupToNode: already there */
  bool ignored = (flags & GROUP_MOVE_IGNORE_AFFINITY_RULE) != 0;
  bool stops = !group_move_runs_nothing(cluster, event->subject);
  if (status == WIN32_SUCCESS && stops)
    status = affinity_rule_refusal(cluster, event->subject, node, ignored); /* PLC-011 */
  if (status != WIN32_SUCCESS)
    return effects_refuse(effects, move_failure_for_client(status));
  if (locked_mode_refuses(cluster, event->subject, member_set_all(), LOCKED_MOVE, flags, effects))
    return true;
  if (stops && !can_stop(cluster, event->subject, action))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  affinity_rule_ignore(cluster, event->subject, ignored, effects);
  bool returns = (flags & MOVE_RETURN_TO_SOURCE_NODE_ON_ERROR) != 0;
  group_move_return_to(cluster, event->subject, returns ? group->owner : (uint32_t)CLUSTER_NONE,
                       effects);
  if (!stops) {
    effects_log(effects, LOG_ID_GROUP_MOVES, event->subject, group->owner, node); /* EVT-009 */
    group_move_hand_over(cluster, event->subject, node, effects);
    group_work_restore(cluster, event->subject, effects);
    return true;
  }
  effects_log(effects, LOG_ID_GROUP_MOVES, event->subject, group->owner, node);
  group_move_begin(cluster, event->subject, node, action, effects);
  effects->status = WIN32_IO_PENDING;
  return true;
}

/* A drain wants the group off its node: if the destination has gone meanwhile, another one will do.
 */
static uint32_t final_destination(const struct cluster *cluster, uint32_t index,
                                  struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  uint32_t status = node_usable(cluster, group->moving_to);
  if (!group->draining || status == WIN32_SUCCESS)
    return group->moving_to;
  uint32_t best = placement_choose(cluster, index, PLACEMENT_MOVE);
  if (best == CLUSTER_NONE)
    return group->moving_to;
  effects_log_failure(effects, LOG_ID_MOVE_FAILED, index, group->owner, group->moving_to,
                      failure_cause_of_status(status));
  effects_log(effects, LOG_ID_GROUP_MOVES, index, group->owner, best);
  return best;
}

/* A VM that was shut down needs its startup memory now, and others may have taken what it was
 * promised.  A drain without a target is free to choose again. */
static void reconsider_destination(struct cluster *cluster, uint32_t index,
                                   struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  if (!group->draining || cluster_node(cluster, group->owner)->drain_target == group->moving_to ||
      node_usable(cluster, group->moving_to) != WIN32_SUCCESS)
    return;
  uint32_t node = placement_confirm(cluster, index, PLACEMENT_MOVE, group->moving_to);
  if (node == group->moving_to)
    return;
  effects_log(effects, LOG_ID_GROUP_MOVES, index, group->owner, node);
  group_move_send(cluster, index, node, effects);
}

/* A paused node starts nothing, but a move that failed does not leave its group offline there. */
static void restore_on_paused_node(struct cluster *cluster, uint32_t index,
                                   struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (cluster_resource(cluster, group->resources[i])->persistent_online &&
        resource_can_be_online(cluster, group->resources[i]))
      group_work_set_goal(cluster, group->resources[i], GOAL_ONLINE, effects);
  group_work_wake(cluster, index, effects);
}

/* Nothing runs any more: the group changes hands, or comes online again where it was when its
 * destination takes nothing now. */
bool group_move_finish(struct cluster *cluster, const struct event *event,
                       struct effects *effects) {
  struct group *group = cluster_group(cluster, event->subject);
  uint32_t node = group->moving_to;
  bool in_place = node == CLUSTER_NONE && stops_in_place(cluster, group);
  if ((node == CLUSTER_NONE && !in_place) || !group_move_runs_nothing(cluster, event->subject) ||
      (!in_place && cold_start_nobody_left(cluster)))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (in_place) { /* it stays, offline, on a node that leaves */
    node_drain_group_stays(cluster, event->subject, effects);
    group_work_wake(cluster, event->subject, effects); /* a preemption or deletion waited too */
    return true;
  }
  reconsider_destination(cluster, event->subject, effects);
  node = final_destination(cluster, event->subject, effects);
  group_move_send(cluster, event->subject, CLUSTER_NONE, effects);
  uint32_t status = node_usable(cluster, node);
  if (status == WIN32_SUCCESS) {
    group_move_hand_over(cluster, event->subject, node, effects);
  } else {
    effects_log_failure(effects, LOG_ID_MOVE_FAILED, event->subject, group->owner, node,
                        failure_cause_of_status(status));
    node_drain_move_failed(cluster, event->subject, status, effects);
  }
  const struct node *owner = cluster_node(cluster, group->owner);
  if (owner->state == NODE_PAUSED && !owner->stops && !group->destroyed && !group->preempted &&
      placement_possible(cluster, event->subject, group->owner))
    restore_on_paused_node(cluster, event->subject, effects);
  else
    group_work_restore(cluster, event->subject, effects);
  return true;
}
