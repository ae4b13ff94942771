#include "model/groups/group.h"
#include "model/groups/deletion.h"
#include "model/groups/group_move.h"
#include "model/groups/group_set.h"
#include "model/groups/group_work.h"
#include "model/groups/move_queue.h"
#include "model/machines/requested_stop.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/cold_start.h"
#include "model/nodes/node.h"
#include "model/nodes/node_drain.h"
#include "model/nodes/resumed_start.h"
#include "model/placement/affinity_rule.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/default_owner.h"
#include "model/placement/placement.h"
#include "model/placement/preemption.h"
#include "model/resources/dependency.h"
#include "model/resources/failure_policy.h"
#include "model/resources/locked_mode.h"
#include "model/resources/resource.h"
#include "model/state/group_index.h"
#include "model/state/inlining.h"
#include "model/state/object_guid.h"

bool group_migrates(const struct cluster *cluster, uint32_t index) {
  uint32_t machine = group_machine(cluster, index);
  return machine != CLUSTER_NONE &&
         vm_migration_active(cluster_vm(cluster, machine)->migration.phase);
}

bool group_changes_hosts(const struct cluster *cluster, uint32_t index) {
  uint32_t machine = group_machine(cluster, index);
  return machine != CLUSTER_NONE && vm_migration_in_move(cluster, machine);
}

bool group_is_persistent(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (cluster_resource(cluster, group->resources[i])->persistent_online)
      return true;
  return false;
}

uint32_t group_tier(const struct cluster *cluster, uint32_t index) {
  if (cluster_is_core(cluster, OBJECT_GROUP, index))
    return 0; /* the cluster is there before its roles */
  return (PRIORITY_HIGH - cluster_group(cluster, index)->priority) / PRIORITY_LOW;
}

/* Whether a node brings anything online (sdk-api onlineclustergroup). */
static uint32_t node_refusal(const struct cluster *cluster, uint32_t node) {
  switch (cluster_node(cluster, node)->state) {
  case NODE_UP:
    return WIN32_SUCCESS;
  case NODE_PAUSED:
    return WIN32_SHARING_PAUSED;
  default:
    return WIN32_HOST_NODE_NOT_AVAILABLE;
  }
}

uint32_t group_owner_refusal(const struct cluster *cluster, uint32_t index) {
  return cluster_group(cluster, index)->unmonitored
             ? (uint32_t)WIN32_CLUSTER_RESOURCE_NOT_MONITORED
             : node_refusal(cluster, cluster_group(cluster, index)->owner);
}

uint32_t group_unattended(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  if (group->unmonitored)
    return WIN32_CLUSTER_RESOURCE_NOT_MONITORED;
  return node_takes_part(cluster, group->owner) ? (uint32_t)WIN32_SUCCESS
                                                : (uint32_t)WIN32_HOST_NODE_NOT_AVAILABLE;
}

/* True only within a step: a provider has just come back, and the dependents that its failure took
 * offline are about to start.  The role is not reported Offline for that moment. */
static bool is_recovering(const struct cluster *cluster, const struct group *group) {
  bool started = false, released = false;
  for (uint32_t i = 0; i < group->resource_count; i++) {
    const struct resource *resource = cluster_resource(cluster, group->resources[i]);
    started = started || resource->goal == GOAL_ONLINE;
    released = released || resource->released;
  }
  return started && released;
}

/* The state of a group with online and offline members.  Only top-level resources count: those on
 * which no other one depends (STA-005, STA-006). */
static OUT_OF_LINE enum group_state state_of_top_level(const struct cluster *cluster,
                                                       uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  struct member_set top = member_set_below(group->resource_count);
  for (uint32_t i = 0; i < group->resource_count; i++)
    top = member_set_without(top, dependency_providers(cluster, group->resources[i]));
  struct member_set online =
      member_set_common(top, dependency_in_state(cluster, index, resource_is_online));
  if (member_set_is_empty(online))
    return is_recovering(cluster, group) ? GROUP_PARTIAL_ONLINE : GROUP_OFFLINE;
  /* Within a step, such as the loss of the owner, a provider can go offline before its dependent.
   */
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (member_set_has(online, i) && !dependency_is_met(cluster, group->resources[i]))
      return GROUP_PARTIAL_ONLINE;
  return member_set_equal(online, top) ? GROUP_ONLINE : GROUP_PARTIAL_ONLINE;
}

/* Which state it is cannot be guessed: it is counted, and looked up. */
enum group_state group_state_of_members(const struct cluster *cluster, uint32_t index) {
  enum { ONLINE = 1, OTHER = 2, PENDING = 4, FAILED = 8 };
  static const uint8_t members[RESOURCE_OFFLINE_PENDING + 1] = {
      [RESOURCE_INITIALIZING] = OTHER,     [RESOURCE_ONLINE] = ONLINE,
      [RESOURCE_OFFLINE] = OTHER,          [RESOURCE_FAILED] = FAILED,
      [RESOURCE_ONLINE_PENDING] = PENDING, [RESOURCE_OFFLINE_PENDING] = PENDING,
  };
  static const uint8_t states[PENDING] = {
      [0] = GROUP_OFFLINE,
      [ONLINE] = GROUP_ONLINE,
      [OTHER] = GROUP_OFFLINE,
      [ONLINE | OTHER] = GROUP_PARTIAL_ONLINE,
  };
  const struct group *group = cluster_group(cluster, index);
  uint32_t machine = CLUSTER_NONE, seen = 0;
  for (uint32_t i = 0; i < group->resource_count; i++) {
    const struct resource *resource = cluster_resource(cluster, group->resources[i]);
    seen |= members[resource_state_shown(resource)];
    machine = machine == CLUSTER_NONE ? resource->vm : machine;
  }
  if ((seen & FAILED) != 0)
    return GROUP_FAILED;
  /* A group that moves is Pending although its members are Offline (MIG-038, MIG-047). */
  if ((seen & PENDING) != 0 || (machine != CLUSTER_NONE && vm_migration_in_move(cluster, machine)))
    return GROUP_PENDING;
  if (seen == (ONLINE | OTHER) &&
      (machine != CLUSTER_NONE || cluster->switches[SWITCH_GROUP_STATE] == 0))
    return state_of_top_level(cluster, index);
  return (enum group_state)states[seen];
}

static OUT_OF_LINE void change_state(struct cluster *cluster, uint32_t index,
                                     enum group_state state, struct effects *effects) {
  struct group *group = cluster_group(cluster, index);
  assert(state <= GROUP_PENDING);
  effects_change(effects, PROPERTY_GROUP_STATE, index, group->state, state);
  if (state == GROUP_ONLINE) /* the move went well */
    group_move_return_to(cluster, index, CLUSTER_NONE, effects);
  if (group->state == GROUP_PENDING && group->drained_from != CLUSTER_NONE)
    node_drain_review(cluster, group->drained_from, effects);
  if (resumed_start_is_under_way(cluster, group) && group->state == GROUP_PENDING)
    resumed_start_forget(cluster, index, effects);
  group->state = state;
  group_index_put(cluster, GROUPS_NOT_ONLINE, index, state != GROUP_ONLINE);
  if (group->set != CLUSTER_NONE)
    group_set_review(cluster, group->set, effects);
  anti_affinity_changed(cluster, effects);
  if (group->move_order != 0) /* its machine may have stopped */
    move_queue_wake(cluster, effects);
}

void FLATTENED group_derive_state(struct cluster *cluster, uint32_t index,
                                  struct effects *effects) {
  enum group_state state = group_state_of_members(cluster, index);
  if (state != cluster_group(cluster, index)->state)
    change_state(cluster, index, state, effects);
}

void group_set_owner(struct cluster *cluster, uint32_t index, uint32_t node,
                     struct effects *effects) {
  struct group *group = cluster_group(cluster, index);
  assert(node < cluster->count[OBJECT_NODE]);
  uint32_t counts = cluster_is_core(cluster, OBJECT_GROUP, index) ? 0 : 1;
  assert(cluster_node(cluster, group->owner)->groups >= counts);
  effects_change(effects, PROPERTY_GROUP_OWNER, index, group->owner, node);
  cluster_node(cluster, group->owner)->groups -= counts;
  cluster_node(cluster, node)->groups += counts;
  uint32_t before = group->owner;
  group->owner = node;
  group_index_put(cluster, GROUPS_OF_NODE + before, index, false);
  group_index_put(cluster, GROUPS_OF_NODE + node, index, true);
  if (node_takes_part(cluster, node)) /* else it still has nobody */
    (void)cold_start_take_group(cluster, index, effects);
  if (before == node)
    return;
  if (node_takes_part(cluster, before) && !cluster_node(cluster, before)->stops)
    default_owner_follow(cluster, index); /* it was moved, and did not just lose its node */
  resumed_start_forget(cluster, index, effects);
  failure_policy_new_owner(cluster, index, effects);
  node_drain_group_left(cluster, index, before, effects);
  affinity_rule_call_along(cluster, index, effects);
  anti_affinity_group_left(cluster, index, before, effects);
}

void group_found_running(struct cluster *cluster, uint32_t index, struct effects *effects) {
  anti_affinity_forget(cluster, index, effects);
  preemption_forget(cluster, index, effects);
  preemption_end_wait(cluster, index, effects);
  group_set_end_wait(cluster, index, effects);
}

bool group_create(struct cluster *cluster, const struct event *event, struct effects *effects) {
  assert(event->name != NULL);
  if (!cluster->created)
    return effects_refuse(effects, WIN32_CLUSTER_NOT_INSTALLED);
  if (object_name_check(event->name, GROUP_NAME_UNITS_MAX) != NULL)
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  if (cluster_find(cluster, OBJECT_GROUP, event->name) != CLUSTER_NONE ||
      cluster_of_guid(cluster, OBJECT_GROUP, event->name) != CLUSTER_NONE) /* MS-CMRP 3.1.4.2.43 */
    return effects_refuse(effects, WIN32_OBJECT_ALREADY_EXISTS);
  if (cluster_node(cluster, event->subject)->state != NODE_UP)
    return effects_refuse(effects, WIN32_HOST_NODE_NOT_AVAILABLE);
  uint32_t index = deletion_add(cluster, OBJECT_GROUP, event);
  if (index == CLUSTER_NONE)
    return effects_refuse_beyond(effects, LIMIT_GROUPS);
  if (event->argument != 0)
    cluster_group(cluster, index)->type = (enum group_type)event->argument;
  cluster_group(cluster, index)->owner = event->subject;
  cluster_group(cluster, index)->state = GROUP_OFFLINE;
  group_index_add(cluster, index);
  cluster_node(cluster, event->subject)->groups++;
  effects->created_kind = OBJECT_GROUP;
  effects->created = index;
  return true;
}

static bool is_moving(const struct cluster *cluster, uint32_t index) {
  return cluster_group(cluster, index)->moving_to != CLUSTER_NONE ||
         group_changes_hosts(cluster, index);
}

/* A failed member beside a machine that moves hides that the group is Pending. */
static bool is_in_motion(const struct cluster *cluster, uint32_t index) {
  return cluster_group(cluster, index)->state == GROUP_PENDING || is_moving(cluster, index);
}

/* That a resume starts roles is our choice, so it must not fail a script that starts them itself.
 */
static bool is_too_busy_to_start(const struct cluster *cluster, uint32_t index) {
  return resumed_start_is_under_way(cluster, cluster_group(cluster, index))
             ? is_moving(cluster, index)
             : is_in_motion(cluster, index);
}

/* PLC-008, PLC-011: what is online already stays so. */
static uint32_t rule_refusal(const struct cluster *cluster, const struct event *event,
                             uint32_t node) {
  bool ignored = (event->value & GROUP_ONLINE_IGNORE_AFFINITY_RULE) != 0;
  return group_move_runs_nothing(cluster, event->subject)
             ? anti_affinity_refusal(cluster, event->subject, node, ignored)
             : (uint32_t)WIN32_SUCCESS;
}

/* A VM resource whose VM does not exist cannot come online, and no restart would help. */
static void fail_without_vm(struct cluster *cluster, uint32_t resource, struct effects *effects) {
  resource_set_persistent(cluster, resource, false, effects);
  resource_move_to(cluster, resource, RESOURCE_TRIGGER_ONLINE_CALLED, effects);
  resource_move_to(cluster, resource, RESOURCE_TRIGGER_FAULTED, effects);
}

static void begin_online(struct cluster *cluster, const struct event *event,
                         struct effects *effects) {
  uint32_t index = event->subject;
  const struct group *group = cluster_group(cluster, index);
  affinity_rule_ignore(cluster, index, (event->value & GROUP_ONLINE_IGNORE_AFFINITY_RULE) != 0,
                       effects);
  default_owner_follow(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++) {
    if (!resource_can_be_online(cluster, group->resources[i])) {
      fail_without_vm(cluster, group->resources[i], effects);
      continue;
    }
    resource_set_persistent(cluster, group->resources[i], true, effects);
    failure_policy_begin_anew(cluster, group->resources[i], effects);
    if (resource_takes_time(cluster, group->resources[i], true))
      effects->status = WIN32_IO_PENDING;
  }
  group_work_restore(cluster, index, effects);
}

bool group_bring_online(struct cluster *cluster, const struct event *event,
                        struct effects *effects) {
  const struct group *group = cluster_group(cluster, event->subject);
  uint32_t status = group_owner_refusal(cluster, event->subject);
  if (status == WIN32_SUCCESS && !placement_possible(cluster, event->subject, group->owner))
    status = WIN32_HOST_NODE_NOT_AVAILABLE; /* PLC-004, STA-016 */
  if (status == WIN32_SUCCESS && is_too_busy_to_start(cluster, event->subject))
    status = WIN32_INVALID_STATE;
  if (status == WIN32_SUCCESS)
    status = rule_refusal(cluster, event, group->owner);
  if (status != WIN32_SUCCESS)
    return effects_refuse(effects, status);
  if (!locked_mode_refuses(cluster, event->subject, member_set_all(), LOCKED_ONLINE, event->value,
                           effects))
    begin_online(cluster, event, effects);
  return true;
}

/* STA-017.  What is up elsewhere stays there: docs/fidelity.md "online-on". */
bool group_bring_online_on(struct cluster *cluster, const struct event *event,
                           struct effects *effects) {
  const struct group *group = cluster_group(cluster, event->subject);
  uint32_t node = event->argument;
  if (node >= cluster->count[OBJECT_NODE])
    return effects_refuse(effects, WIN32_CLUSTER_NODE_NOT_FOUND);
  if (node == group->owner)
    return group_bring_online(cluster, event, effects);
  uint32_t status = group_unattended(cluster, event->subject);
  if (status == WIN32_SUCCESS)
    status = node_refusal(cluster, node);
  if (status == WIN32_SUCCESS && !placement_possible(cluster, event->subject, node))
    status = WIN32_HOST_NODE_NOT_AVAILABLE;
  if (status == WIN32_SUCCESS &&
      (!group_move_runs_nothing(cluster, event->subject) || group->moving_to != CLUSTER_NONE ||
       group->move_order != 0 || group->draining))
    status = WIN32_INVALID_STATE;
  if (status == WIN32_SUCCESS)
    status = rule_refusal(cluster, event, node);
  if (status != WIN32_SUCCESS)
    return effects_refuse(effects, status);
  if (locked_mode_refuses(cluster, event->subject, member_set_all(), LOCKED_ONLINE, event->value,
                          effects))
    return true;
  effects_log(effects, LOG_ID_GROUP_MOVES, event->subject, group->owner, node);
  group_move_hand_over(cluster, event->subject, node, effects);
  begin_online(cluster, event, effects);
  return true;
}

/* It has not begun: what it waited for is not wanted any more. */
static void stop_waiting(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  assert(group->waits_for_set);
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (resource_can_be_online(cluster, group->resources[i]))
      resource_set_persistent(cluster, group->resources[i], false, effects);
  group_work_forget(cluster, index, effects);
}

bool group_take_offline(struct cluster *cluster, const struct event *event,
                        struct effects *effects) {
  const struct group *group = cluster_group(cluster, event->subject);
  if (group->unmonitored)
    return effects_refuse(effects, WIN32_CLUSTER_RESOURCE_NOT_MONITORED);
  if (group->waits_for_set && group->moving_to == CLUSTER_NONE) {
    stop_waiting(cluster, event->subject, effects);
    return true;
  }
  if (is_in_motion(cluster, event->subject))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (!requested_stop_is_possible(cluster, event, group->resources[i]))
      return effects_refuse(effects, WIN32_INVALID_STATE);
  if (locked_mode_refuses(cluster, event->subject, member_set_all(), LOCKED_OFFLINE, event->value,
                          effects))
    return true;
  anti_affinity_forget(cluster, event->subject, effects);
  affinity_rule_ignore(cluster, event->subject, false, effects);
  preemption_forget(cluster, event->subject, effects);
  for (uint32_t i = 0; i < group->resource_count; i++) {
    resource_set_persistent(cluster, group->resources[i], false, effects);
    requested_stop_remember(cluster, event, group->resources[i], effects);
    if (requested_stop_takes_time(cluster, event, group->resources[i]))
      effects->status = WIN32_IO_PENDING;
    if (cluster_resource(cluster, group->resources[i])->state == RESOURCE_FAILED)
      resource_offline_now(cluster, group->resources[i], effects);
  }
  group_work_offline_all(cluster, event->subject, effects);
  return true;
}

/* What the group has of its machine. */
static uint64_t status_of_machine(const struct cluster *cluster, uint32_t index) {
  uint32_t machine = group_machine(cluster, index);
  if (machine == CLUSTER_NONE)
    return 0;
  const struct vm *vm = cluster_vm(cluster, machine);
  bool lacks =
      vm->resource != CLUSTER_NONE && cluster_resource(cluster, vm->resource)->short_of_memory;
  return (lacks ? GROUP_PHYSICAL_RESOURCES_LACKING : 0u) |
         (vm->migration.shows_queued ? GROUP_WAITING_IN_QUEUE_FOR_MOVE : 0u) |
         (vm->application_failed ? GROUP_EMBEDDED_FAILURE : 0u) |
         (vm->adapter_lost ? GROUP_NETWORK_FAILURE : 0u);
}

uint64_t group_status_information(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  return (locked_mode_of_group(cluster, index) ? GROUP_LOCKED_MODE : 0u) |
         (group->preempted ? GROUP_PREEMPTED : 0u) |
         (group->move_order != 0 ? GROUP_WAITING_IN_QUEUE_FOR_MOVE : 0u) |
         (group->unmonitored ? GROUP_UNMONITORED : 0u) | status_of_machine(cluster, index) |
         (group->kept_apart ? GROUP_OFFLINE_DUE_TO_ANTIAFFINITY_CONFLICT : 0u) |
         (group->waits_for_set ? GROUP_WAITING_FOR_DEPENDENCIES : 0u);
}

void group_change_status(struct cluster *cluster, uint32_t index, bool *flag, bool value,
                         struct effects *effects) {
  uint64_t before = group_status_information(cluster, index);
  assert(flag != NULL);
  *flag = value;
  effects_change(effects, PROPERTY_GROUP_STATUS_INFORMATION, index, before,
                 group_status_information(cluster, index));
}
