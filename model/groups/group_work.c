#include "model/groups/group_work.h"
#include "model/groups/companions.h"
#include "model/groups/deletion.h"
#include "model/groups/group.h"
#include "model/groups/group_move.h"
#include "model/groups/group_set.h"
#include "model/groups/move_return.h"
#include "model/machines/failed_start.h"
#include "model/machines/requested_stop.h"
#include "model/machines/start_storage.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/node.h"
#include "model/nodes/resumed_start.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/memory_promise.h"
#include "model/placement/placement.h"
#include "model/placement/preemption.h"
#include "model/resources/dependency.h"
#include "model/resources/failure_policy.h"
#include "model/resources/resource.h"
#include "model/resources/resource_restart.h"
#include "model/resources/shared_volume.h"
#include "model/resources/witness.h"
#include "model/state/failure_cause.h"

static bool is_up(enum resource_state state) {
  return state == RESOURCE_ONLINE || state == RESOURCE_ONLINE_PENDING ||
         state == RESOURCE_OFFLINE_PENDING;
}

/* A dependent that still goes offline: what it needs does not come back before. */
static bool a_dependent_stops(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, cluster_resource(cluster, index)->group);
  struct member_set dependents = dependency_dependents(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (member_set_has(dependents, i) &&
        resource_state_shown(cluster_resource(cluster, group->resources[i])) ==
            RESOURCE_OFFLINE_PENDING)
      return true;
  return false;
}

static bool has_it(enum resource_state state, enum resource_goal goal) {
  return goal == GOAL_ONLINE ? resource_is_online(state)
                             : goal == GOAL_OFFLINE && resource_is_down(state);
}

/* Some member is to come online. */
static bool comes_up(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (cluster_resource(cluster, group->resources[i])->goal == GOAL_ONLINE)
      return true;
  return false;
}

/* What it needs is gone: it goes offline, and comes back with that. */
static bool has_to_stop(const struct resource *resource) {
  return resource->goal == GOAL_OFFLINE && resource->released && is_up(resource->state);
}

void group_work_set_goal(struct cluster *cluster, uint32_t index, enum resource_goal goal,
                         struct effects *effects) {
  struct resource *resource = cluster_resource(cluster, index);
  if (goal != GOAL_NONE)
    failure_policy_forget_wait(cluster, index, effects);
  /* A group that goes offline to move starts nothing before it has arrived. */
  if (goal == GOAL_ONLINE &&
      (has_to_stop(resource) || cluster_group(cluster, resource->group)->moving_to != CLUSTER_NONE))
    return;
  if (has_it(resource->state, goal))
    goal = GOAL_NONE;
  if (goal == resource->goal)
    return;
  effects_change(effects, PROPERTY_RESOURCE_GOAL, index, resource->goal, goal);
  bool was_starting = resource->goal == GOAL_ONLINE;
  if (resource->type == TYPE_VIRTUAL_MACHINE && resource->goal == GOAL_OFFLINE)
    requested_stop_forget(cluster, resource->group, effects);
  resource->goal = goal;
  if (resource->type == TYPE_VIRTUAL_MACHINE)
    memory_promise_update(cluster, resource->vm);
  if (was_starting)
    shared_volume_look_if_given_up(cluster, index, effects);
  if (goal != GOAL_ONLINE && !comes_up(cluster, resource->group)) {
    group_set_end_wait(cluster, resource->group, effects);
    preemption_end_wait(cluster, resource->group, effects);
    start_storage_set_wait(cluster, resource->group, false, effects);
  }
  group_derive_state(cluster, resource->group, effects);
}

static void set_goals(struct cluster *cluster, uint32_t index, struct member_set members,
                      enum resource_goal goal, struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++) {
    if (!member_set_has(members, i) || !resource_can_be_online(cluster, group->resources[i]))
      continue;
    resource_restart_forget(cluster, group->resources[i], effects); /* this is wanted now */
    group_work_set_goal(cluster, group->resources[i], goal, effects);
  }
  group_work_wake(cluster, index, effects);
}

void group_work_online(struct cluster *cluster, uint32_t resource, struct effects *effects) {
  struct member_set members =
      dependency_and(cluster, resource, dependency_all_providers(cluster, resource));
  set_goals(cluster, cluster_resource(cluster, resource)->group, members, GOAL_ONLINE, effects);
}

void group_work_offline(struct cluster *cluster, uint32_t resource, struct effects *effects) {
  struct member_set members =
      dependency_and(cluster, resource, dependency_in_need(cluster, resource));
  set_goals(cluster, cluster_resource(cluster, resource)->group, members, GOAL_OFFLINE, effects);
}

void group_work_offline_all(struct cluster *cluster, uint32_t group, struct effects *effects) {
  set_goals(cluster, group, member_set_all(), GOAL_OFFLINE, effects);
}

/* The owner may not start the group.  A possible owner starts a witness all the same. */
static void note_refused_start(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  uint32_t status = group_owner_refusal(cluster, index);
  bool wanted = false, possible = placement_possible(cluster, index, group->owner);
  for (uint32_t i = 0; i < group->resource_count; i++) {
    const struct resource *resource = cluster_resource(cluster, group->resources[i]);
    /* After a move that was abandoned, a resource may still be on its way offline. */
    bool goes_down = resource_is_down(resource->state) || resource->goal == GOAL_OFFLINE;
    wanted = wanted || (resource->persistent_online && goes_down &&
                        (group->resources[i] != cluster->witness || !possible));
  }
  if (!wanted || !node_takes_part(cluster, group->owner) || group->moving_to != CLUSTER_NONE)
    return;
  resumed_start_await(cluster, index, effects);
  effects_log_failure(effects, LOG_ID_GROUP_NOT_STARTED, index, CLUSTER_NONE, CLUSTER_NONE,
                      status != WIN32_SUCCESS ? failure_cause_of_status(status)
                                              : CAUSE_NOT_POSSIBLE_OWNER);
}

void group_work_restore(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  struct member_set members = {{0}};
  preemption_forget(cluster, index, effects);
  if (group->destroyed) {
    group_work_offline_all(cluster, index, effects);
    return;
  }
  if (group_owner_refusal(cluster, index) != WIN32_SUCCESS || /* PLC-012 */
      !placement_possible(cluster, index, group->owner)) {    /* PLC-004 */
    note_refused_start(cluster, index, effects);
    witness_restore(cluster, index, effects);
    group_work_wake(cluster, index, effects); /* members stop waiting for what does not start */
    return;
  }
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (cluster_resource(cluster, group->resources[i])->persistent_online)
      members = member_set_with(members, i);
  set_goals(cluster, index, members, GOAL_ONLINE, effects);
}

void group_work_forget(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  resumed_start_forget(cluster, index, effects);
  for (uint32_t i = 0; i < group->resource_count; i++) {
    resource_restart_forget(cluster, group->resources[i], effects);
    group_work_set_goal(cluster, group->resources[i], GOAL_NONE, effects);
  }
}

/* Its state is one that passes by itself. */
static bool machine_is_busy(const struct cluster *cluster, uint32_t index) {
  if (index == CLUSTER_NONE)
    return false;
  const struct vm *vm = cluster_vm(cluster, index);
  return vm->state == VM_STARTING || vm->state == VM_SAVING || vm->state == VM_STOPPING ||
         vm->state == VM_PAUSING || vm->state == VM_RESUMING ||
         vm_migration_active(vm->migration.phase);
}

bool group_work_is_pending(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++) {
    enum resource_state state = cluster_resource(cluster, group->resources[i])->state;
    if (state == RESOURCE_ONLINE_PENDING || state == RESOURCE_OFFLINE_PENDING)
      return true;
  }
  return machine_is_busy(cluster, group_machine(cluster, index));
}

bool group_work_is_not_stuck(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  if (!group_work_goes_on(cluster, index) || group->waits_for_set || group->waits_for_memory ||
      group->waits_for_storage || group->move_order != 0 || group_work_is_pending(cluster, index))
    return true;
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (cluster_resource(cluster, group->resources[i])->wait != WAIT_NONE)
      return true;
  return false;
}

void group_work_wake(const struct cluster *cluster, uint32_t group, struct effects *effects) {
  if (!group_work_goes_on(cluster, group) && !group_move_waits(cluster, group) &&
      !cluster_group(cluster, group)->destroyed && !cluster_group(cluster, group)->drain_waits &&
      cluster_group(cluster, group)->return_to == CLUSTER_NONE &&
      cluster_group(cluster, group)->preemptor == CLUSTER_NONE)
    return;
  for (uint32_t i = 0; i < effects->follow_up_count; i++)
    if (effects->follow_ups[i].kind == EVENT_WORK_ON_GROUP &&
        effects->follow_ups[i].subject == group)
      return;
  effects_follow_up(effects, EVENT_WORK_ON_GROUP, group, 0);
}

/* --- up --- */

static void call_online(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct resource *resource = cluster_resource(cluster, index);
  switch (resource_provider_of(resource->type)) {
  case PROVIDER_MACHINE:
    virtual_machine_come_online(cluster, resource->vm, effects);
    return;
  case PROVIDER_CONFIGURATION:
    resource_online_now(cluster, index, effects);
    return;
  case PROVIDER_SIMULATED:
    resource_move_to(cluster, index, RESOURCE_TRIGGER_ONLINE_CALLED, effects);
    if (node_answers(cluster, cluster_group(cluster, resource->group)->owner))
      effects_order(effects, ORDER_CALL_ONLINE, index);
    return;
  }
  assert(false && "a provider");
}

/* For a resource whose providers are online.  Returns false if it waits for storage or memory. */
static bool try_online(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct resource *resource = cluster_resource(cluster, index);
  enum start_storage storage = start_storage_of(cluster, index);
  bool is_vm = resource_provider_of(resource->type) == PROVIDER_MACHINE;
  if (is_vm && storage != START_STORAGE_READY) /* no other VM is stopped for it yet */
    preemption_end_wait(cluster, resource->group, effects);
  else if (is_vm && preemption_waits(cluster, resource->group, effects))
    return false;
  if (storage == START_STORAGE_COMING) {
    start_storage_set_wait(cluster, resource->group, true, effects);
    return false;
  }
  if (is_vm || storage == START_STORAGE_READY)
    call_online(cluster, index, effects);
  else
    failed_start_of_configuration(cluster, index, effects);
  return true;
}

/* Adds the members that went offline for a hopeful provider, because they come back with it. */
static struct member_set with_released(const struct cluster *cluster, const struct group *group,
                                       struct member_set hopeful) {
  for (bool added = true; added;) {
    added = false;
    for (uint32_t i = 0; i < group->resource_count; i++) {
      uint32_t index = group->resources[i];
      const struct resource *other = cluster_resource(cluster, index);
      if (!other->released || !other->persistent_online || other->state == RESOURCE_FAILED ||
          member_set_has(hopeful, i) || dependency_is_met(cluster, index) ||
          !dependency_holds(cluster, index, hopeful))
        continue;
      hopeful = member_set_with(hopeful, i);
      added = true;
    }
  }
  return hopeful;
}

/* What a resource needs is, or may still come, online. */
static bool may_come(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, cluster_resource(cluster, index)->group);
  struct member_set hopeful = {{0}};
  for (uint32_t i = 0; i < group->resource_count; i++) {
    const struct resource *other = cluster_resource(cluster, group->resources[i]);
    if (resource_is_online(other->state) || other->goal == GOAL_ONLINE ||
        other->wait == WAIT_RESTART ||
        (other->wait == WAIT_RETRY && !failure_policy_retries_for_ever(cluster)) ||
        other->state == RESOURCE_ONLINE_PENDING)
      hopeful = member_set_with(hopeful, i);
  }
  return dependency_holds(cluster, index, with_released(cluster, group, hopeful));
}

static bool group_awaits_retry(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (cluster_resource(cluster, group->resources[i])->wait == WAIT_RETRY)
      return true;
  return false;
}

/* One step up; false where nothing can be done now. */
static bool go_up(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct resource *resource = cluster_resource(cluster, index);
  struct member_set online = dependency_in_state(cluster, resource->group, resource_is_online);
  if (!resource_is_down(resource->state) || a_dependent_stops(cluster, index))
    return false;
  if (dependency_holds(cluster, index, online))
    return try_online(cluster, index, effects);
  if (may_come(cluster, index))
    return false;
  if (failure_policy_retries_for_ever(cluster) && group_awaits_retry(cluster, resource->group))
    cluster_resource(cluster, index)->released = true;
  group_work_set_goal(cluster, index, GOAL_NONE, effects); /* it stays Offline (S-D4) */
  if (resource->type == TYPE_VIRTUAL_MACHINE && failure_policy_retries_for_ever(cluster))
    preemption_wake(cluster, effects); /* others can have the memory that was promised to it */
  return true;
}

/* --- down --- */

/* A dependent that is up and goes offline too, which comes first, or that would lose the last
 * provider of one of its terms (DEP-008). */
static bool is_needed(const struct cluster *cluster, uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  const struct group *group = cluster_group(cluster, resource->group);
  struct member_set online = dependency_in_state(cluster, resource->group, resource_is_online);
  struct member_set left =
      member_set_without(online, member_set_of(dependency_place(cluster, index)));
  struct member_set dependents = member_set_common(
      dependency_dependents(cluster, index), dependency_in_state(cluster, resource->group, is_up));
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (member_set_has(dependents, i) &&
        (cluster_resource(cluster, group->resources[i])->goal == GOAL_OFFLINE ||
         !dependency_holds(cluster, group->resources[i], left)))
      return true;
  return false;
}

static bool call_offline(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct resource *resource = cluster_resource(cluster, index);
  const struct group *group = cluster_group(cluster, resource->group);
  uint32_t turn_off = 1 + OFFLINE_TURN_OFF;
  switch (resource_provider_of(resource->type)) {
  case PROVIDER_MACHINE:
    if (virtual_machine_can_go_offline(cluster, resource->vm, group->offline_asked))
      virtual_machine_go_offline(cluster, resource->vm, group->offline_asked, effects);
    else if (virtual_machine_can_go_offline(cluster, resource->vm, turn_off))
      virtual_machine_go_offline(cluster, resource->vm, turn_off, effects); /* Terminate */
    else
      return false;
    return true;
  case PROVIDER_CONFIGURATION:
    resource_offline_now(cluster, index, effects);
    return true;
  case PROVIDER_SIMULATED:
    resource_move_to(cluster, index, RESOURCE_TRIGGER_OFFLINE_CALLED, effects);
    if (node_answers(cluster, group->owner))
      effects_order(effects, ORDER_CALL_OFFLINE, index);
    return true;
  }
  assert(false && "a provider");
  return false;
}

/* Inside a group move its resource is OfflinePending while it is copied, and it still runs. */
static bool runs_while_it_moves(const struct cluster *cluster, const struct resource *resource) {
  return resource->state == RESOURCE_OFFLINE_PENDING && resource->vm != CLUSTER_NONE &&
         cluster_vm(cluster, resource->vm)->state == VM_ENABLED;
}

/* A dependent can be online without having been told to stop, for example a VM that is found
 * running after an isolation.  Returns whether there was one. */
static bool release_late_dependent(struct cluster *cluster, uint32_t index,
                                   struct effects *effects) {
  const struct group *group = cluster_group(cluster, cluster_resource(cluster, index)->group);
  struct member_set in_need = dependency_in_need(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++) {
    const struct resource *dependent = cluster_resource(cluster, group->resources[i]);
    if (member_set_has(in_need, i) && dependent->state == RESOURCE_ONLINE &&
        dependent->goal != GOAL_OFFLINE) {
      failure_policy_release(cluster, group->resources[i], effects);
      return dependent->goal == GOAL_OFFLINE;
    }
  }
  return false;
}

static bool go_down(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct resource *resource = cluster_resource(cluster, index);
  bool simulated = resource_provider_of(resource->type) == PROVIDER_SIMULATED;
  if (resource->state == RESOURCE_ONLINE_PENDING && simulated) {
    resource_move_to(cluster, index, RESOURCE_TRIGGER_TERMINATED, effects);
    return true;
  }
  if (!simulated && group_changes_hosts(cluster, resource->group))
    return false; /* the migration moves the VM's resources */
  if (resource->state != RESOURCE_ONLINE && !runs_while_it_moves(cluster, resource))
    return false;
  return is_needed(cluster, index) ? release_late_dependent(cluster, index, effects)
                                   : call_offline(cluster, index, effects);
}

/* --- one step --- */

/* Only then does go_up() review the group's wait for memory. */
static bool vm_lacks_only_memory(const struct cluster *cluster, uint32_t group) {
  uint32_t vm = group_machine(cluster, group);
  uint32_t resource = vm == CLUSTER_NONE ? CLUSTER_NONE : cluster_vm(cluster, vm)->resource;
  return resource != CLUSTER_NONE && cluster_resource(cluster, resource)->goal == GOAL_ONLINE &&
         dependency_is_met(cluster, resource) && !a_dependent_stops(cluster, resource);
}

bool group_work_step(struct cluster *cluster, const struct event *event, struct effects *effects) {
  const struct group *group = cluster_group(cluster, event->subject);
  if (group->unmonitored)
    return effects_refuse(effects, WIN32_CLUSTER_RESOURCE_NOT_MONITORED);
  anti_affinity_check(cluster, event->subject, effects);
  bool held = comes_up(cluster, event->subject) && group_set_holds(cluster, event->subject);
  if (held)
    group_set_begin_wait(cluster, event->subject, effects);
  else if (group->waits_for_set) /* for example, a live migration has brought its VM online */
    group_set_end_wait(cluster, event->subject, effects);
  if (group->waits_for_memory && (held || !vm_lacks_only_memory(cluster, event->subject)))
    preemption_end_wait(cluster, event->subject, effects);
  for (uint32_t i = 0; i < group->resource_count; i++) {
    enum resource_goal goal = cluster_resource(cluster, group->resources[i])->goal;
    if ((goal == GOAL_ONLINE && !held && !companions_wait(cluster, group->resources[i]) &&
         go_up(cluster, group->resources[i], effects)) ||
        (goal == GOAL_OFFLINE && go_down(cluster, group->resources[i], effects))) {
      group_work_wake(cluster, event->subject, effects);
      return true;
    }
  }
  if (group_move_waits(cluster, event->subject) && group_move_runs_nothing(cluster, event->subject))
    effects_follow_up(effects, EVENT_FINISH_MOVE, event->subject, 0);
  else if (group->preemptor != CLUSTER_NONE && group_move_runs_nothing(cluster, event->subject))
    preemption_made_room(cluster, event->subject, effects);
  else if (group->destroyed && group_move_runs_nothing(cluster, event->subject))
    deletion_go_on(cluster, event->subject, effects);
  else if (group->return_to != CLUSTER_NONE)
    move_return_review(cluster, event->subject, effects);
  if (group->drain_waits)
    effects_follow_up(effects, EVENT_DRAIN_SETTLED_GROUP, group->owner, event->subject);
  return true;
}
