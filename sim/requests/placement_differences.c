#include "sim/requests/placement_differences.h"
#include "model/groups/group.h"
#include "model/machines/virtual_machine.h"
#include "model/placement/placement.h"
#include "model/properties/site.h"
#include "model/resources/shared_volume.h"

/* --- the next preferred owner (KB 299631, scenario 1) --- */

/* The memory that VMs took on a node by failing over after the log entry `number`. */
static uint64_t memory_taken_later(const struct engine *engine, const struct cluster *cluster,
                                   uint64_t number, uint32_t node) {
  uint64_t bytes = 0;
  while (++number < engine->logged) {
    const struct logged *entry = &engine_log_line(engine, number)->logged;
    uint32_t vm = entry->id == LOG_ID_NODE_FAILOVER && entry->to == node
                      ? group_machine(cluster, entry->subject)
                      : CLUSTER_NONE;
    if (vm != CLUSTER_NONE && virtual_machine_has_partition(cluster_vm(cluster, vm)->state))
      bytes += cluster_vm(cluster, vm)->memory;
  }
  return bytes;
}

/* Whether a role went back in its node list, although a node after the failed one could take it. */
static bool skipped_next_node(const struct world *world, const struct world_log_line *line) {
  const struct logged *failover = &line->logged;
  const struct cluster *cluster = world_view_of_host(world, failover->to);
  if (failover->subject >= cluster->count[OBJECT_GROUP]) /* its side has ended in this instant */
    return false;
  const struct group *group = cluster_group(cluster, failover->subject);
  uint32_t chosen = placement_rank(group, failover->to);
  if (chosen == NODES_MAX)
    return false;
  uint32_t failed = placement_list_place(group, failover->from);
  for (uint32_t node = 0; chosen < failed && node < cluster->count[OBJECT_NODE]; node++)
    if (placement_list_place(group, node) > failed &&
        placement_suits(cluster, failover->subject, node,
                        memory_taken_later(world->engine, cluster, line->number, node)))
      return true;
  return false;
}

void placement_differences_in_log(struct world *world, uint64_t first) {
  const struct engine *engine = world->engine;
  assert(first <= engine->logged);
  world->engine->owner_changed = false;
  if (engine->logged - first > ENGINE_LOG_MAX)
    first = engine->logged - ENGINE_LOG_MAX;
  for (uint64_t number = first; number < engine->logged; number++) {
    const struct world_log_line *line = &engine->log[number % ENGINE_LOG_MAX];
    if (line->logged.id == LOG_ID_JOINED || line->logged.id == LOG_ID_FORMED)
      return; /* roles that waited for a node start on their first preferred owner in Windows too */
    if (line->logged.id == LOG_ID_NODE_FAILOVER && skipped_next_node(world, line)) {
      world_meet_difference(world, DIFFERENCE_NEXT_OWNER);
      return;
    }
  }
}

/* --- storage affinity (docs/fidelity/groups.md, fault-domain-placement) --- */

enum { AFFINITY_DELAY = 60 * 1000 * 1000, AFFINITY_INTERVAL = 10 * 1000 * 1000 }; /* microseconds */

/* When Windows would move the VM to the site of its volume, or TIME_NEVER. */
static uint64_t time_to_follow_volume(const struct engine *engine, const struct vm *vm) {
  const struct cluster *cluster = engine->cluster;
  if (vm->state != VM_ENABLED || vm->group == CLUSTER_NONE || vm->volume == CLUSTER_NONE ||
      !shared_volume_exists(cluster, vm->volume) || group_migrates(cluster, vm->group))
    return TIME_NEVER;
  uint32_t of_volume = cluster_resource(cluster, vm->volume)->group;
  uint32_t site = fault_domain_site(cluster, cluster_group(cluster, of_volume)->owner);
  if (site == CLUSTER_NONE || site == fault_domain_site(cluster, vm->host))
    return TIME_NEVER;
  uint64_t vm_moved = engine->moved_at[vm->group], volume_moved = engine->moved_at[of_volume];
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (fault_domain_site(cluster, node) == site && placement_suits(cluster, vm->group, node, 0))
      return (vm_moved > volume_moved ? vm_moved : volume_moved) + AFFINITY_DELAY;
  return TIME_NEVER;
}

/* The sum of the overdue times grows with each new case.  So a case is met once, however the time
 * is divided into waits. */
void placement_differences_of_sites(struct world *world, uint64_t until) {
  const struct engine *engine = world->engine;
  uint64_t look = until - until % AFFINITY_INTERVAL, sum = 0;
  if (engine->unreported || world->muted || look <= engine->now)
    return;
  for (uint32_t vm = 0; vm < engine->cluster->count[OBJECT_VM]; vm++) {
    uint64_t due = time_to_follow_volume(engine, cluster_vm(engine->cluster, vm));
    sum += due <= look ? due : 0;
  }
  if (sum > world->overdue_moves)
    world_meet_difference(world, DIFFERENCE_STORAGE_AFFINITY);
  world->overdue_moves = sum;
}
