#include "tests/guarantees/memory_watch.h"
#include "model/groups/group.h"
#include "model/hardware/vm_memory.h"
#include "model/machines/compatibility.h"
#include "model/machines/virtual_machine.h"
#include "model/nodes/node.h"
#include "model/nodes/protected_network.h"
#include "model/placement/anti_affinity.h"
#include "model/state/node_set.h"
#include "tests/guarantees/memory_sums.h"

/* The nodes that are Up, and that the role's owners, affinity and hardware allow. */
static uint64_t allowed_nodes(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  const struct group *group = cluster_group(cluster, vm->group);
  uint64_t nodes = nodes_taking_part(cluster) & ~anti_affinity_forbidden(cluster, vm->group);
  for (uint32_t i = 0; i < group->resource_count; i++)
    nodes &= cluster_resource(cluster, group->resources[i])->possible_owners;
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (cluster_node(cluster, node)->state != NODE_UP ||
        protected_network_forbids(cluster, vm, node) ||
        compatibility_of_host(cluster, index, node) != 0)
      nodes &= ~node_set_of(node);
  return nodes;
}

/* A running or saved VM needs its assigned memory, and any other its startup memory. */
static uint64_t nodes_with_room(const struct cluster *cluster, uint32_t index, uint64_t nodes) {
  const struct vm *vm = cluster_vm(cluster, index);
  uint64_t needed =
      virtual_machine_has_guest(vm->state) ? vm->memory : vm_memory_startup(cluster, index);
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (node_set_has(nodes, node) && capacity_left_for(cluster, index, node) < needed)
      nodes &= ~node_set_of(node);
  return nodes;
}

static void expect_no_room(struct run *run, uint32_t vm, const char *problem) {
  const struct cluster *cluster = world_cluster(run->scenario->world);
  guarantee_check(run, GUARANTEE_MEMORY_IS_FOUND,
                  nodes_with_room(cluster, vm, allowed_nodes(cluster, vm)) == 0, problem, OBJECT_VM,
                  vm);
}

/* The check counts only if memory had a part in the choice. */
static void expect_room_on(struct run *run, uint32_t vm, uint32_t node, const char *problem) {
  const struct cluster *cluster = world_cluster(run->scenario->world);
  if (vm == CLUSTER_NONE || capacity_peak_of(cluster, vm) == 0 ||
      cluster_group(cluster, cluster_vm(cluster, vm)->group)->rules != 0)
    return; /* what a rule for the same node allows has changed with the choice */
  uint64_t allowed = allowed_nodes(cluster, vm), roomy = nodes_with_room(cluster, vm, allowed);
  if (roomy != allowed && node_set_has(allowed, node))
    guarantee_check(run, GUARANTEE_MEMORY_IS_FOUND, roomy == 0 || node_set_has(roomy, node),
                    problem, OBJECT_VM, vm);
}

static void check_entry(struct run *run, const struct cluster *cluster,
                        const struct logged *entry) {
  if (entry->id == LOG_ID_NODE_FAILOVER)
    expect_room_on(run, group_machine(cluster, entry->subject), entry->to,
                   "a failover chooses a node without room");
  if (entry->id == LOG_ID_DRAIN_MOVE_FAILED && entry->cause == LOG_ID_MIGRATION_NO_MEMORY &&
      cluster_node(cluster, cluster_group(cluster, entry->subject)->owner)->drain_target ==
          CLUSTER_NONE)
    expect_no_room(run, group_machine(cluster, entry->subject),
                   "a drain leaves a VM behind although a node has room");
}

/* Dynamic memory follows its demand again when a migration has ended.  That is after the decision.
 */
static bool resizes_a_vm(const struct effects *effects) {
  for (uint32_t i = 0; i < effects->change_count; i++)
    if (effects->changes[i].property == PROPERTY_VM_MEMORY)
      return true;
  return false;
}

void memory_watch_step(struct run *run, const struct record *record) {
  const struct cluster *cluster = world_cluster(run->scenario->world);
  const struct effects *effects = record->effects;
  for (uint32_t i = 0; i < effects->log_count; i++)
    if (effects->logs[i].id != LOG_ID_DRAIN_MOVE_FAILED || !resizes_a_vm(effects))
      check_entry(run, cluster, &effects->logs[i]);
  for (const struct change *change = effects->changes;
       change < effects->changes + effects->change_count; change++) {
    if (change->property == PROPERTY_GROUP_DRAINED_FROM && change->after != CLUSTER_NONE &&
        !group_migrates(cluster, change->subject) &&
        cluster_node(cluster, (uint32_t)change->after)->drain_target == CLUSTER_NONE)
      expect_room_on(run, group_machine(cluster, change->subject),
                     cluster_group(cluster, change->subject)->owner,
                     "a drain moves a VM offline to a node without room");
    if (change->property == PROPERTY_RESOURCE_WAIT && change->after == WAIT_RETRY &&
        cluster_resource(cluster, change->subject)->short_of_memory)
      run->history.left_behind[cluster_resource(cluster, change->subject)->vm] = true;
  }
}

/* No member is about to be missed, and no migration is just giving back the memory of its source.
 */
static bool is_at_rest(const struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    if (cluster_vm(cluster, i)->migration.phase == MIGRATION_OWNED)
      return false;
  return nodes_taking_part(cluster) == node_set_members(cluster);
}

void memory_watch_line(struct run *run) {
  const struct cluster *cluster = world_cluster(run->scenario->world);
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    bool has_failed = run->history.left_behind[i] && vm->resource != CLUSTER_NONE;
    run->history.left_behind[i] = false;
    if (!has_failed || run->history.held[vm->group])
      continue;
    const struct resource *resource = cluster_resource(cluster, vm->resource);
    if (resource->short_of_memory && resource->wait == WAIT_RETRY && resource->persistent_online &&
        is_at_rest(cluster) && node_takes_part(cluster, vm->host))
      expect_no_room(run, i, "a VM stays Failed although a node has room");
  }
}
