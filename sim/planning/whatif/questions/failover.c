#include "sim/planning/whatif/questions/failover.h"
#include "model/groups/group.h"
#include "model/groups/group_move.h"
#include "model/hardware/vm_memory.h"
#include "model/machines/virtual_machine.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/host_usage.h"
#include "model/placement/placement.h"
#include "model/resources/failure_policy.h"
#include "model/resources/resource.h"
#include "model/state/node_set.h"
#include "sim/planning/whatif/questions/capacity.h"
#include "sim/planning/whatif/questions/obstacle.h"
#include <stdlib.h>

static struct lost_role role_of(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  struct lost_role role = {.group = index,
                           .vm = group_machine(cluster, index),
                           .host = group->owner,
                           .tier = group_tier(cluster, index)};
  if (role.vm == CLUSTER_NONE || group->priority == PRIORITY_NO_AUTO_START ||
      !virtual_machine_has_partition(cluster_vm(cluster, role.vm)->state))
    return role;
  uint64_t wanted = vm_memory_wanted(cluster, role.vm);
  role.needs = vm_memory_startup(cluster, role.vm);
  role.takes = wanted > role.needs ? wanted : role.needs;
  role.must_run = capacity_vm_runs(cluster, role.vm);
  return role;
}

/* A drain moves every VM that has memory, whatever its priority. */
static struct lost_role drained_role_of(const struct cluster *cluster, uint32_t index) {
  struct lost_role role = role_of(cluster, index);
  if (role.vm == CLUSTER_NONE ||
      !virtual_machine_has_partition(cluster_vm(cluster, role.vm)->state))
    return role;
  uint64_t wanted = vm_memory_wanted(cluster, role.vm);
  role.needs = cluster_vm(cluster, role.vm)->memory;
  role.takes = wanted > role.needs ? wanted : role.needs;
  role.must_run = true;
  return role;
}

static int smallest_first(const void *left, const void *right) {
  const struct lost_role *a = left, *b = right;
  if (a->needs != b->needs)
    return a->needs < b->needs ? -1 : 1;
  if (a->takes != b->takes)
    return a->takes < b->takes ? -1 : 1;
  return (a->group > b->group) - (a->group < b->group);
}

bool failover_open(struct failover *failover, const struct cluster *cluster) {
  uint32_t groups = cluster->count[OBJECT_GROUP], tiers = 0;
  *failover = (struct failover){.cluster = cluster,
                                .all = calloc(groups + 1, sizeof *failover->all),
                                .roles = calloc(groups + 1, sizeof *failover->roles)};
  if (failover->all == NULL || failover->roles == NULL)
    return false;
  /* Core groups take no memory, and placement does not count them. */
  for (uint32_t i = cluster->core_groups; i < groups; i++) {
    if (cluster_group(cluster, i)->deleted || cluster_group(cluster, i)->owner == CLUSTER_NONE)
      continue;
    struct lost_role role = failover->all[failover->all_count++] = role_of(cluster, i);
    tiers |= role.vm != CLUSTER_NONE && capacity_vm_runs(cluster, role.vm) ? 1u << role.tier : 0;
  }
  failover->may_preempt = (tiers & (tiers - 1)) != 0;
  qsort(failover->all, failover->all_count, sizeof *failover->all, smallest_first);
  return true;
}

bool failover_open_drain(struct failover *failover, const struct cluster *cluster, uint32_t node) {
  uint32_t groups = cluster_node(cluster, node)->groups;
  *failover = (struct failover){.cluster = cluster,
                                .all = calloc(groups + 1, sizeof *failover->all),
                                .is_drain = true,
                                .roles = calloc(groups + 1, sizeof *failover->roles)};
  if (failover->all == NULL || failover->roles == NULL)
    return false;
  for (uint32_t i = cluster->core_groups;
       i < cluster->count[OBJECT_GROUP] && failover->all_count < groups; i++)
    if (!cluster_group(cluster, i)->deleted && cluster_group(cluster, i)->owner == node)
      failover->all[failover->all_count++] = drained_role_of(cluster, i);
  qsort(failover->all, failover->all_count, sizeof *failover->all, smallest_first);
  failover_select(failover, node_set_of(node));
  return true;
}

void failover_close(struct failover *failover) {
  free(failover->all);
  free(failover->roles);
}

static enum move_kind kind_of_move(const struct failover *failover, const struct lost_role *role) {
  if (!failover->is_drain)
    return MOVE_KIND_COLD;
  enum move_kind kind = compatibility_kind(cluster_vm(failover->cluster, role->vm));
  bool is_live = group_move_type_of(failover->cluster, role->group).live;
  return kind == MOVE_KIND_LIVE && !is_live ? MOVE_KIND_SAVED : kind;
}

static bool suits(const struct cluster *cluster, const struct lost_role *role, enum move_kind kind,
                  uint32_t node) {
  const struct move_plan plan = {.vm = role->vm, .destination = node, .kind = kind};
  bool suitable = placement_possible(cluster, role->group, node);
  for (struct incompatibility found = {0}; suitable && compatibility_next(cluster, &plan, &found);)
    suitable = found.cause == OBSTACLE_MEMORY;
  return suitable;
}

/* This is slow in a large cluster, so it is done once, and only for roles that get lost. */
static void ask_model(const struct failover *failover, struct lost_role *role) {
  const struct cluster *cluster = failover->cluster;
  const struct group *group = cluster_group(cluster, role->group);
  role->known = true;
  if (role->vm == CLUSTER_NONE)
    return;
  uint32_t resource = cluster_vm(cluster, role->vm)->resource;
  enum move_kind kind = kind_of_move(failover, role);
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (capacity_takes_vms(cluster, node) && suits(cluster, role, kind, node))
      role->allowed |= node_set_of(node);
  role->forbidden = anti_affinity_forbidden(cluster, role->group);
  role->retries = failover->is_drain || (resource != CLUSTER_NONE &&
                                         cluster_resource(cluster, resource)->restart_action ==
                                             RESTART_ACTION_RESTART_NOTIFY &&
                                         failure_policy_failovers_left(cluster, role->group) > 0);
  role->plain = group->rules == 0 && placement_preferred(group, 0) == CLUSTER_NONE &&
                anti_affinity_nodes(cluster, role->group) == 0 &&
                cluster->count[OBJECT_FAULT_DOMAIN] == 0;
}

void failover_select(struct failover *failover, uint64_t hosts) {
  const struct cluster *cluster = failover->cluster;
  uint64_t rules = 0, shared_rules = 0;
  failover->lost = hosts;
  failover->count = 0;
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    failover->free[node] = capacity_takes_vms(cluster, node) && !node_set_has(hosts, node)
                               ? host_usage_free_memory(cluster, node)
                               : 0;
  for (size_t i = 0; i < failover->all_count; i++) {
    struct lost_role *role = &failover->all[i];
    if (!node_set_has(hosts, role->host))
      continue;
    if (!role->known)
      ask_model(failover, role);
    shared_rules |= rules & cluster_group(cluster, role->group)->rules;
    rules |= cluster_group(cluster, role->group)->rules;
    failover->roles[failover->count++] = *role;
  }
  for (size_t i = 0; i < failover->count; i++) {
    struct lost_role *role = &failover->roles[i];
    role->tied = (role->forbidden & hosts) != 0 ||
                 (cluster_group(cluster, role->group)->rules & shared_rules) != 0;
    role->allowed &= ~hosts & (role->tied ? UINT64_MAX : ~role->forbidden);
  }
}

bool failover_are_alike(const struct lost_role *a, const struct lost_role *b) {
  return a->plain && b->plain && a->needs == b->needs && a->takes == b->takes &&
         a->allowed == b->allowed && a->must_run == b->must_run && a->host == b->host &&
         a->tier == b->tier;
}
