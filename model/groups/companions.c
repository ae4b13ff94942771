#include "model/groups/companions.h"
#include "model/groups/group.h"
#include "model/groups/group_work.h"
#include "model/groups/move_queue.h"
#include "model/machines/vm_migration.h"
#include "model/machines/vm_migration_table.h"
#include "model/resources/dependency.h"
#include "model/resources/resource.h"
#include "model/state/failure_cause.h"
#include "model/state/node_set.h"

static bool is_simulated(const struct cluster *cluster, uint32_t resource) {
  return resource_provider_of(cluster_resource(cluster, resource)->type) == PROVIDER_SIMULATED;
}

static struct member_set with_providers(const struct cluster *cluster, uint32_t resource) {
  const struct member_set none = {{0}};
  return resource == CLUSTER_NONE
             ? none
             : dependency_and(cluster, resource, dependency_all_providers(cluster, resource));
}

/* The usual role: the two resources of a machine, and nothing else. */
static bool is_machine_alone(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  if (group->resource_count != MACHINE_TYPES)
    return false;
  uint32_t vm = cluster_resource(cluster, group->resources[0])->vm;
  return vm != CLUSTER_NONE && vm == cluster_resource(cluster, group->resources[1])->vm;
}

/* The machine's own resources, what they depend on, and all that is behind it. */
static struct member_set needed(const struct cluster *cluster, uint32_t group) {
  const struct member_set none = {{0}};
  if (is_machine_alone(cluster, group))
    return member_set_below(MACHINE_TYPES);
  uint32_t machine = group_machine(cluster, group);
  if (machine == CLUSTER_NONE)
    return none;
  const struct vm *vm = cluster_vm(cluster, machine);
  return member_set_union(with_providers(cluster, vm->resource),
                          with_providers(cluster, vm->configuration));
}

static struct member_set simulated(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  struct member_set members = {{0}};
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (is_simulated(cluster, group->resources[i]))
      members = member_set_with(members, i);
  return members;
}

/* Simulated members that the machine does not need. */
static struct member_set beside(const struct cluster *cluster, uint32_t group) {
  return member_set_without(simulated(cluster, group), needed(cluster, group));
}

/* --- before and after --- */

bool companions_are_down(const struct cluster *cluster, uint32_t group) {
  struct member_set members = simulated(cluster, group);
  if (member_set_is_empty(members))
    return true;
  struct member_set up =
      member_set_without(members, dependency_in_state(cluster, group, resource_is_down));
  return member_set_is_empty(up) ||
         member_set_is_empty(member_set_without(up, needed(cluster, group)));
}

void companions_stop(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  if (companions_are_down(cluster, index))
    return;
  struct member_set members = beside(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (member_set_has(members, i))
      group_work_set_goal(cluster, group->resources[i], GOAL_OFFLINE, effects);
  group_work_wake(cluster, index, effects);
}

/* A configuration usually arrives with its VM.  It cannot while one of its providers is down. */
static bool is_configuration_left_behind(const struct cluster *cluster, uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  return resource->state == RESOURCE_OFFLINE &&
         resource_provider_of(resource->type) == PROVIDER_CONFIGURATION &&
         !dependency_is_met(cluster, index);
}

/* Its node was removed from its possible owners while it was Failed.  Its restart fails over. */
static bool must_fail_over(const struct cluster *cluster, const struct resource *resource) {
  return resource->state == RESOURCE_FAILED &&
         !node_set_has(resource->possible_owners, cluster_group(cluster, resource->group)->owner);
}

/* On a paused node too: a drain that left it behind does not leave it offline. */
void companions_restore(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  bool attended =
      group_unattended(cluster, index) == WIN32_SUCCESS && !group->destroyed && !group->preempted;
  for (uint32_t i = 0; i < group->resource_count; i++) {
    uint32_t member = group->resources[i];
    if (attended && cluster_resource(cluster, member)->persistent_online &&
        (is_simulated(cluster, member) || is_configuration_left_behind(cluster, member)) &&
        !must_fail_over(cluster, cluster_resource(cluster, member)))
      group_work_set_goal(cluster, member, GOAL_ONLINE, effects);
  }
  group_work_wake(cluster, index, effects);
}

void companions_look_again(struct cluster *cluster, uint32_t index, struct effects *effects) {
  if (cluster_group(cluster, index)->move_order != 0 || group_migrates(cluster, index))
    companions_stop(cluster, index, effects);
  companions_follow(cluster, index, effects);
}

void companions_follow(struct cluster *cluster, uint32_t index, struct effects *effects) {
  if (cluster_group(cluster, index)->move_order != 0 && companions_are_down(cluster, index))
    move_queue_wake(cluster, effects);
}

static bool is_beside(const struct cluster *cluster, uint32_t resource) {
  uint32_t group = cluster_resource(cluster, resource)->group;
  return member_set_has(beside(cluster, group), dependency_place(cluster, resource));
}

bool companions_wait(const struct cluster *cluster, uint32_t resource) {
  uint32_t group = cluster_resource(cluster, resource)->group;
  if (group_migrates(cluster, group))
    return is_simulated(cluster, resource) || group_changes_hosts(cluster, group);
  return cluster_group(cluster, group)->move_order != 0 && is_beside(cluster, resource);
}

/* --- while the guest stands still --- */

static bool is_up(const struct resource *resource) {
  return !resource_is_down(resource->state);
}

/* Dependents before providers, as always (STA-013). */
static bool nothing_needs(const struct cluster *cluster, const struct group *group,
                          uint32_t place) {
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (is_up(cluster_resource(cluster, group->resources[i])) &&
        member_set_has(dependency_providers(cluster, group->resources[i]), place))
      return false;
  return true;
}

/* What only begins is terminated (F-G8). */
static void go_offline(struct cluster *cluster, uint32_t resource, struct effects *effects) {
  if (cluster_resource(cluster, resource)->state == RESOURCE_ONLINE_PENDING)
    resource_move_to(cluster, resource, RESOURCE_TRIGGER_TERMINATED, effects);
  else
    resource_offline_now(cluster, resource, effects);
}

void companions_leave(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  uint32_t left = group->resource_count;
  while (left > 0) {
    left = 0;
    for (uint32_t i = 0; i < group->resource_count; i++) {
      uint32_t member = group->resources[i];
      if (!is_up(cluster_resource(cluster, member)))
        continue;
      left++;
      if (nothing_needs(cluster, group, i))
        go_offline(cluster, member, effects);
    }
  }
}

bool companions_are_involved(const struct cluster *cluster, uint32_t group) {
  return !is_machine_alone(cluster, group) &&
         !member_set_is_empty(member_set_without(
             simulated(cluster, group), dependency_in_state(cluster, group, resource_is_down)));
}

static bool comes_along(const struct cluster *cluster, uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  if (resource->state != RESOURCE_OFFLINE)
    return false;
  switch (resource_provider_of(resource->type)) {
  case PROVIDER_CONFIGURATION:
    return true;
  case PROVIDER_SIMULATED:
    return resource->persistent_online;
  case PROVIDER_MACHINE:
    break;
  }
  return false;
}

void companions_arrive(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  struct member_set members = needed(cluster, index);
  bool goes_on = true;
  while (goes_on) {
    goes_on = false;
    for (uint32_t i = 0; i < group->resource_count; i++) {
      uint32_t member = group->resources[i];
      if (!member_set_has(members, i) || !comes_along(cluster, member) ||
          !dependency_is_met(cluster, member))
        continue;
      resource_online_now(cluster, member, effects);
      goes_on = true;
    }
  }
}

struct member_set companions_under_way(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  struct member_set members = simulated(cluster, index);
  if (member_set_is_empty(members))
    return members;
  members = member_set_common(members, needed(cluster, index));
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (!comes_along(cluster, group->resources[i]))
      members = member_set_without(members, member_set_of(i));
  return members;
}

/* It did not come online on the destination: the machine goes on where it was. */
bool companions_fail_there(struct cluster *cluster, const struct event *event,
                           struct effects *effects) {
  uint32_t group = cluster_resource(cluster, event->subject)->group;
  uint32_t machine = group_machine(cluster, group);
  if (machine == CLUSTER_NONE || !member_set_has(companions_under_way(cluster, group),
                                                 dependency_place(cluster, event->subject)))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  const struct vm_migration *migration = &cluster_vm(cluster, machine)->migration;
  if (!vm_migration_fire(cluster, machine, TRIGGER_PROVIDER_FAILED, effects))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  effects_log_failure(effects, LOG_ID_RESOURCE_FAILED_THERE, event->subject, migration->source,
                      migration->destination, CAUSE_ONLINE_FAILED);
  return true;
}
