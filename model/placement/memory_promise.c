#include "model/placement/memory_promise.h"
#include "model/machines/virtual_machine.h"

/* The host on which the VM is about to need its memory, or CLUSTER_NONE. */
static uint32_t next_host_of(const struct cluster *cluster, const struct vm *vm) {
  if (vm->resource == CLUSTER_NONE)
    return CLUSTER_NONE;
  const struct resource *resource = cluster_resource(cluster, vm->resource);
  if (resource->goal == GOAL_ONLINE && !virtual_machine_has_partition(vm->state))
    return vm->host;
  if (vm->migration.phase == MIGRATION_SETUP)
    return vm->migration.destination;
  const struct group *group = cluster_group(cluster, resource->group);
  if (group->moving_to != CLUSTER_NONE &&
      (virtual_machine_has_guest(vm->state) || resource->short_of_memory))
    return group->moving_to;
  return group->move_destination;
}

void memory_promise_update(struct cluster *cluster, uint32_t index) {
  if (index == CLUSTER_NONE)
    return;
  struct vm *vm = cluster_vm(cluster, index);
  if (vm->memory_promised != 0) {
    struct host *before = cluster_host(cluster, vm->promising_host);
    assert(before->memory_promised >= vm->memory_promised);
    before->memory_promised -= vm->memory_promised;
    vm->promising_host = 0;
    vm->memory_promised = 0;
  }
  uint32_t host = next_host_of(cluster, vm);
  if (host == CLUSTER_NONE)
    return;
  vm->promising_host = host;
  vm->memory_promised = vm->memory;
  cluster_host(cluster, host)->memory_promised += vm->memory;
}
