#include "tests/guarantees/memory_sums.h"
#include "model/hardware/vm_memory.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/node.h"
#include "model/state/node_set.h"
#include "tests/guarantees/history.h"

static bool needs_memory_on(const struct cluster *cluster, const struct vm *vm, uint32_t node) {
  if (vm_migration_active(vm->migration.phase) && vm->migration.phase != MIGRATION_OWNED &&
      (vm->migration.source == node || vm->migration.destination == node))
    return true;
  if (vm->host == node && virtual_machine_has_partition(vm->state))
    return true;
  if (vm->resource == CLUSTER_NONE)
    return false;
  const struct group *group = cluster_group(cluster, vm->group);
  const struct resource *resource = cluster_resource(cluster, vm->resource);
  bool starts_there = virtual_machine_has_guest(vm->state) || resource->short_of_memory;
  return (group->moving_to == node && starts_there) || group->move_destination == node ||
         (vm->host == node && resource->goal == GOAL_ONLINE);
}

static uint64_t left_after(const struct host *host, uint64_t used) {
  return host->memory > used + host->memory_taken ? host->memory - used - host->memory_taken : 0;
}

uint64_t capacity_left_for(const struct cluster *cluster, uint32_t vm, uint32_t node) {
  uint64_t used = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    if (i != vm && needs_memory_on(cluster, cluster_vm(cluster, i), node))
      used += cluster_vm(cluster, i)->memory;
  return left_after(cluster_host(cluster, node), used);
}

static uint64_t larger(uint64_t a, uint64_t b) {
  return a > b ? a : b;
}

uint64_t capacity_peak_of(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  bool may_start =
      vm->resource != CLUSTER_NONE && cluster_resource(cluster, vm->resource)->persistent_online;
  if (!may_start && !virtual_machine_has_partition(vm->state))
    return 0;
  return larger(vm->memory,
                larger(vm_memory_startup(cluster, index), vm_memory_wanted(cluster, index)));
}

/* A VM finds no room only if the others have left less than its size on every node.  That is
 * impossible if they are too few bytes to fill all nodes so far. */
bool capacity_fits_in_every_order(const struct cluster *cluster, uint64_t sources,
                                  uint64_t targets) {
  uint64_t sizes[SESSION_VMS_MAX], staying[NODES_MAX] = {0}, total = 0;
  uint32_t count = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    uint64_t size = capacity_peak_of(cluster, i);
    if (size != 0 && vm->group != CLUSTER_NONE && node_set_has(sources, vm->host)) {
      sizes[count++] = size;
      total += size;
    } else {
      staying[vm->host] += size;
    }
  }
  for (uint32_t i = 0; i < count; i++) {
    uint64_t to_fill = 0;
    for (uint64_t nodes = targets; nodes != 0; nodes &= nodes - 1) {
      uint32_t node = node_set_first(nodes);
      uint64_t left = left_after(cluster_host(cluster, node), staying[node]);
      to_fill += left >= sizes[i] ? left - sizes[i] + 1 : 0;
    }
    if (total - sizes[i] >= to_fill)
      return false;
  }
  return true;
}

bool capacity_allows_start(const struct cluster *cluster) {
  return capacity_fits_in_every_order(cluster, UINT64_MAX, nodes_in_cluster(cluster));
}

bool capacity_allows_loss_of(const struct cluster *cluster, uint32_t node) {
  return capacity_fits_in_every_order(cluster, node_set_of(node),
                                      nodes_in_cluster(cluster) & ~node_set_of(node));
}

bool capacity_allows_any_loss(const struct cluster *cluster) {
  uint64_t all = nodes_in_cluster(cluster);
  for (uint64_t nodes = all; nodes != 0; nodes &= nodes - 1)
    if (!capacity_fits_in_every_order(cluster, UINT64_MAX,
                                      all & ~node_set_of(node_set_first(nodes))))
      return false;
  return true;
}
