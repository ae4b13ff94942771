#include "model/resources/failure_policy.h"
#include "model/groups/group.h"
#include "model/groups/group_move.h"
#include "model/groups/group_work.h"
#include "model/groups/move_failure.h"
#include "model/groups/move_return.h"
#include "model/machines/virtual_machine.h"
#include "model/nodes/node.h"
#include "model/placement/placement.h"
#include "model/placement/volume_balancer.h"
#include "model/resources/dependency.h"
#include "model/resources/maintenance_mode.h"
#include "model/resources/resource.h"
#include "model/resources/shared_volume.h"
#include "model/state/node_set.h"
#include "model/storage/pool_volume.h"

static void set_wait(struct cluster *cluster, uint32_t index, enum resource_wait wait,
                     struct effects *effects) {
  struct resource *resource = cluster_resource(cluster, index);
  effects_change(effects, PROPERTY_RESOURCE_WAIT, index, resource->wait, wait);
  resource->wait = wait;
}

static void set_failures(struct cluster *cluster, uint32_t index, uint32_t failures,
                         struct effects *effects) {
  struct resource *resource = cluster_resource(cluster, index);
  effects_change(effects, PROPERTY_RESOURCE_FAILURES, index, resource->failures, failures);
  resource->failures = failures;
}

static void set_failovers(struct cluster *cluster, uint32_t index, uint32_t failovers,
                          struct effects *effects) {
  struct group *group = cluster_group(cluster, index);
  effects_change(effects, PROPERTY_GROUP_FAILOVERS, index, group->failovers, failovers);
  group->failovers = failovers;
}

uint32_t failure_policy_failover_limit(const struct cluster *cluster, const struct group *group) {
  uint32_t members = 0;
  if (group->failover_threshold != UINT32_MAX)
    return group->failover_threshold;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++) /* FOV-021 */
    members += cluster_node(cluster, i)->state != NODE_NONE;
  return members > 0 ? members - 1 : 0;
}

uint32_t failure_policy_restarts_left(const struct cluster *cluster, uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  return resource->failures < resource->restart_threshold
             ? resource->restart_threshold - resource->failures
             : 0;
}

uint32_t failure_policy_failovers_left(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  uint32_t limit = failure_policy_failover_limit(cluster, group);
  return group->failovers < limit ? limit - group->failovers : 0;
}

/* --- a resource has failed --- */

static void release(struct cluster *cluster, uint32_t index, struct effects *effects) {
  cluster_resource(cluster, index)->released = true;
  group_work_offline(cluster, index, effects);
}

void failure_policy_release(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, cluster_resource(cluster, index)->group);
  struct member_set in_need = dependency_in_need(cluster, index);
  if (cluster_resource(cluster, index)->state == RESOURCE_ONLINE)
    release(cluster, index, effects);
  if (member_set_is_empty(in_need))
    return;
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (member_set_has(in_need, i))
      release(cluster, group->resources[i], effects);
}

/* It is restarted again and again, every WitnessRestartInterval (QRM-027). */
static bool is_share_witness(const struct cluster *cluster, uint32_t index) {
  return index == cluster->witness &&
         cluster_resource(cluster, index)->type == TYPE_FILE_SHARE_WITNESS;
}

/* No restart follows soon: a cluster that needs the vote of this resource loses quorum. */
static void give_up_witness(const struct cluster *cluster, uint32_t index,
                            struct effects *effects) {
  if (index == cluster->witness)
    effects_follow_up(effects, EVENT_WITNESS_GIVEN_UP, 0, 0);
}

bool failure_policy_retries_for_ever(const struct cluster *cluster) {
  return cluster->switches[SWITCH_RETRY_ON_FAILURE] == RETRY_SERIES;
}

/* FOV-016.  Whether there is one retry or another series of restarts: switch retry-on-failure. */
static bool has_retry_left(const struct cluster *cluster, const struct resource *resource) {
  bool once = cluster->switches[SWITCH_RETRY_ON_FAILURE] == RETRY_ONCE;
  return resource->retry_period != FOREVER && !(once && resource->retried);
}

bool failure_policy_has_given_up(const struct cluster *cluster, uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  return resource->state == RESOURCE_FAILED &&
         (resource->wait == WAIT_RETRY || !has_retry_left(cluster, resource) ||
          resource->restart_action == RESTART_ACTION_DONT_RESTART);
}

static void await_retry(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct resource *resource = cluster_resource(cluster, index);
  give_up_witness(cluster, index, effects);
  if (!has_retry_left(cluster, resource))
    return;
  set_wait(cluster, index, WAIT_RETRY, effects);
  effects_order(effects, ORDER_AWAIT_RETRY, index);
  if (failure_policy_retries_for_ever(cluster))
    group_work_wake(cluster, resource->group, effects);
}

static void end_restarts(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct resource *resource = cluster_resource(cluster, index);
  if (resource->restart_action == RESTART_ACTION_RESTART_NOTIFY)
    effects_follow_up(effects, EVENT_FAIL_OVER_GROUP, resource->group, index);
  else /* FOV-011 */
    await_retry(cluster, index, effects);
}

void failure_policy_react(struct cluster *cluster, uint32_t index, struct effects *effects) {
  struct resource *resource = cluster_resource(cluster, index);
  assert(resource->state == RESOURCE_FAILED);
  failure_policy_release(cluster, index, effects);
  if (resource->restart_action == RESTART_ACTION_DONT_RESTART || /* FOV-010 */
      !resource->persistent_online || resource->retried) {
    give_up_witness(cluster, index, effects);
    return;
  }
  if (resource->failures == 0)
    effects_order(effects, ORDER_BEGIN_RESTART_PERIOD, index);
  if (resource->failures <= resource->restart_threshold && resource->failures < UINT32_MAX)
    set_failures(cluster, index, resource->failures + 1, effects);
  if (resource->failures <= resource->restart_threshold) { /* FOV-012 */
    set_wait(cluster, index, WAIT_RESTART, effects);
    effects_order(effects, ORDER_AWAIT_RESTART, index);
    return;
  }
  effects_log(effects, LOG_ID_RESTARTS_USED_UP, index, CLUSTER_NONE, CLUSTER_NONE); /* EVT-014 */
  end_restarts(cluster, index, effects);
}

/* Such a failure is not counted, so no restart is waiting to bring the dependent back. */
static bool failed_while_stopping(const struct resource *dependent) {
  return dependent->wait == WAIT_NONE && dependent->restart_action != RESTART_ACTION_DONT_RESTART;
}

void failure_policy_bring_back(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, cluster_resource(cluster, index)->group);
  struct resource *resource = cluster_resource(cluster, index);
  /* Its provider has failed while it was starting.  It stops now, and comes back with that. */
  if (resource->released && resource->goal == GOAL_OFFLINE)
    return;
  resource->released = false;
  for (uint32_t i = 0; i < group->resource_count; i++) {
    struct resource *dependent = cluster_resource(cluster, group->resources[i]);
    if (!dependent->released || !member_set_has(dependency_providers(cluster, group->resources[i]),
                                                dependency_place(cluster, index)))
      continue;
    dependent->released = false;
    if (dependent->persistent_online &&
        (dependent->state != RESOURCE_FAILED || failed_while_stopping(dependent)))
      group_work_set_goal(cluster, group->resources[i], GOAL_ONLINE, effects);
  }
}

void failure_policy_forget_wait(struct cluster *cluster, uint32_t index, struct effects *effects) {
  if (cluster_resource(cluster, index)->wait == WAIT_NONE)
    return;
  set_wait(cluster, index, WAIT_NONE, effects);
  effects_order(effects, ORDER_FORGET_RESOURCE, index);
  shared_volume_look_if_given_up(cluster, index, effects);
}

void failure_policy_begin_anew(struct cluster *cluster, uint32_t index, struct effects *effects) {
  failure_policy_forget_wait(cluster, index, effects);
  set_failures(cluster, index, 0, effects);
  cluster_resource(cluster, index)->retried = false;
  if (cluster_resource(cluster, index)->goal != GOAL_OFFLINE) /* else it still has to stop */
    cluster_resource(cluster, index)->released = false;
}

void failure_policy_new_owner(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++)
    failure_policy_begin_anew(cluster, group->resources[i], effects);
}

bool failure_policy_restart_period_over(struct cluster *cluster, const struct event *event,
                                        struct effects *effects) {
  set_failures(cluster, event->subject, 0, effects); /* FOV-013 */
  return true;
}

bool failure_policy_failover_period_over(struct cluster *cluster, const struct event *event,
                                         struct effects *effects) {
  set_failovers(cluster, event->subject, 0, effects);
  return true;
}

/* FailClusterResource, a resource that says so itself, one that a poll found dead, one that said
 * nothing for PendingTimeout, and one whose DLL did not return for DeadlockTimeout, which ends its
 * resource host process (FOV-008, EVT-003): all the same (FOV-026).  A machine's resource fails
 * with its machine. */
bool failure_policy_fail(struct cluster *cluster, const struct event *event,
                         struct effects *effects) {
  const struct resource *resource = cluster_resource(cluster, event->subject);
  uint32_t status = group_unattended(cluster, resource->group);
  if (status != WIN32_SUCCESS)
    return effects_refuse(effects, status);
  if (!resource_can(cluster, event->subject, RESOURCE_TRIGGER_FAULTED)) /* MS-CMRP 3.1.4.2.17 */
    return effects_refuse(effects, event->kind == EVENT_FAIL_RESOURCE ? WIN32_INVALID_STATE
                                                                      : WIN32_RESOURCE_NOT_ONLINE);
  if (resource_provider_of(resource->type) == PROVIDER_MACHINE) {
    struct event crash = {.kind = EVENT_GUEST_CRASHED, .subject = resource->vm};
    return virtual_machine_act(cluster, &crash, effects);
  }
  if (resource_provider_of(resource->type) == PROVIDER_CONFIGURATION &&
      group_changes_hosts(cluster, resource->group))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (event->kind != EVENT_FAIL_RESOURCE && resource->maintenance != MAINTENANCE_NONE)
    return true; /* the resource goes on to report that it is healthy */
  if (event->kind == EVENT_RESOURCE_DEADLOCKED) {
    effects_log(effects, LOG_ID_DEADLOCK, event->subject, CLUSTER_NONE, CLUSTER_NONE);
    effects_log(effects, LOG_ID_HOST_PROCESS_ENDED, event->subject, CLUSTER_NONE, CLUSTER_NONE);
  }
  resource_move_to(cluster, event->subject, RESOURCE_TRIGGER_FAULTED, effects);
  return true;
}

/* --- what follows --- */

/* The possible owners of a failed resource, and of those that come back with it. */
static uint64_t owners_for_restart(const struct cluster *cluster, const struct resource *resource) {
  const struct group *group = cluster_group(cluster, resource->group);
  uint64_t owners = resource->possible_owners;
  for (uint32_t i = 0; i < group->resource_count; i++) {
    const struct resource *other = cluster_resource(cluster, group->resources[i]);
    if (other->released && other->persistent_online)
      owners &= other->possible_owners;
  }
  return owners;
}

/* RestartDelay or RetryPeriodOnFailure is over: it starts again where it is. */
bool failure_policy_restart(struct cluster *cluster, const struct event *event,
                            struct effects *effects) {
  struct resource *resource = cluster_resource(cluster, event->subject);
  if (resource->wait == WAIT_NONE || resource->state != RESOURCE_FAILED ||
      group_unattended(cluster, resource->group) != WIN32_SUCCESS)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (resource->wait == WAIT_RETRY) {
    resource->retried = cluster->switches[SWITCH_RETRY_ON_FAILURE] == RETRY_ONCE &&
                        !is_share_witness(cluster, event->subject) &&
                        !shared_volume_is_retried(cluster, event->subject) &&
                        !pool_has_resource(cluster, event->subject);
    set_failures(cluster, event->subject, 0, effects);
  }
  set_wait(cluster, event->subject, WAIT_NONE, effects);
  if (node_set_has(owners_for_restart(cluster, resource),
                   cluster_group(cluster, resource->group)->owner)) {
    group_work_online(cluster, event->subject, effects);
    return true;
  }
  /* Its node was removed from its possible owners while it was Failed (PLC-004). */
  end_restarts(cluster, event->subject, effects);
  shared_volume_look_if_given_up(cluster, event->subject, effects);
  if (!has_retry_left(cluster, resource)) /* its dependents must stop waiting for it */
    group_work_wake(cluster, resource->group, effects);
  return true;
}

/* Its restarts are used up: the group fails over to the next node (PLC-002), unless it has done so
 * too often, or there is none. */
bool failure_policy_fail_over(struct cluster *cluster, const struct event *event,
                              struct effects *effects) {
  const struct group *group = cluster_group(cluster, event->subject);
  if (event->argument >= cluster->count[OBJECT_RESOURCE])
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  const struct resource *resource = cluster_resource(cluster, event->argument);
  if (resource->group != event->subject || resource->state != RESOURCE_FAILED ||
      group_move_waits(cluster, event->subject) ||
      group_unattended(cluster, event->subject) != WIN32_SUCCESS)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (move_return_begin(cluster, event->subject, effects))
    return true;
  bool allowed = failure_policy_failovers_left(cluster, event->subject) > 0; /* FOV-020 */
  bool tied = group_move_is_tied(cluster, event->subject);
  uint32_t node = allowed && !tied
                      ? placement_choose(cluster, event->subject, PLACEMENT_RESOURCE_FAILURE)
                      : CLUSTER_NONE;
  if (node == CLUSTER_NONE) {
    if (!allowed)
      effects_log(effects, LOG_ID_GROUP_GIVEN_UP, event->subject, CLUSTER_NONE, CLUSTER_NONE);
    effects_log_failure(effects, LOG_ID_GROUP_PARTLY, event->subject, CLUSTER_NONE, CLUSTER_NONE,
                        !allowed ? CAUSE_FAILOVER_THRESHOLD
                        : tied   ? CAUSE_ROLE_BUSY
                                 : move_failure_without_node(cluster, event->subject));
    await_retry(cluster, event->argument, effects);
    return true;
  }
  if (group->failovers == 0)
    effects_order(effects, ORDER_BEGIN_FAILOVER_PERIOD, event->subject);
  set_failovers(cluster, event->subject, group->failovers + 1, effects);
  if (event->argument == cluster->witness)
    effects_log(effects, LOG_ID_WITNESS_MOVES, event->argument, CLUSTER_NONE, CLUSTER_NONE);
  effects_log(effects, LOG_ID_FAILOVER, event->subject, group->owner, node); /* EVT-008 */
  group_move_begin(cluster, event->subject, node, 0, effects);
  volume_balancer_failed_over(cluster, event->subject, effects);
  return true;
}
