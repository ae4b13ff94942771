/* Source: "Hyper-V Dynamic Memory Overview"; docs/fidelity/hardware.md "dynamic-memory". */
#include "model/hardware/vm_memory.h"
#include "model/groups/move_queue.h"
#include "model/hardware/hardware.h"
#include "model/machines/guest_boot.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/node.h"
#include "model/placement/balancer.h"
#include "model/placement/host_usage.h"
#include "model/placement/memory_promise.h"

enum { GRANULE = 2 << 20 };

uint64_t vm_memory_startup(const struct cluster *cluster, uint32_t vm) {
  uint64_t startup = hardware_number(cluster, hardware_of_vm(vm), HW_VM_MEMORY_STARTUP);
  return startup != 0 ? startup : cluster_vm(cluster, vm)->memory;
}

/* docs/fidelity/hardware.md "memory-sizes" */
bool vm_memory_is_valid_size(uint64_t bytes) {
  return bytes >= item_definition(HW_VM_MEMORY_MINIMUM)->minimum && bytes % GRANULE == 0;
}

static uint64_t within_range(const struct cluster *cluster, uint32_t owner, uint64_t bytes) {
  uint64_t minimum = hardware_number(cluster, owner, HW_VM_MEMORY_MINIMUM);
  uint64_t maximum = hardware_number(cluster, owner, HW_VM_MEMORY_MAXIMUM);
  bytes = (bytes + GRANULE - 1) / GRANULE * GRANULE;
  return bytes < minimum ? minimum : bytes > maximum ? maximum : bytes;
}

uint64_t vm_memory_for(const struct cluster *cluster, uint32_t vm, uint64_t demand) {
  uint32_t owner = hardware_of_vm(vm);
  if (demand == 0 || hardware_number(cluster, owner, HW_VM_DYNAMIC_MEMORY) == 0)
    return vm_memory_startup(cluster, vm);
  return within_range(cluster, owner,
                      demand + demand * hardware_number(cluster, owner, HW_VM_MEMORY_BUFFER) / 100);
}

uint64_t vm_memory_wanted(const struct cluster *cluster, uint32_t vm) {
  return vm_memory_for(cluster, vm,
                       hardware_number(cluster, hardware_of_vm(vm), HW_VM_MEMORY_DEMAND));
}

uint64_t vm_memory_demanded(const struct cluster *cluster, uint32_t vm) {
  uint32_t owner = hardware_of_vm(vm);
  uint64_t demand = 0;
  if (hardware_number(cluster, owner, HW_VM_DYNAMIC_MEMORY) != 0)
    demand = hardware_number(cluster, owner,
                             hardware_is_set(cluster, owner, HW_VM_MEASURED_DEMAND)
                                 ? HW_VM_MEASURED_DEMAND
                                 : HW_VM_MEMORY_DEMAND);
  return demand == 0 ? cluster_vm(cluster, vm)->memory : within_range(cluster, owner, demand);
}

static uint64_t memory_due(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  if (!virtual_machine_has_guest(vm->state))
    return vm_memory_startup(cluster, index);
  if (!guest_has_booted(vm) || vm_migration_active(vm->migration.phase))
    return vm->memory;
  uint64_t wanted = vm_memory_wanted(cluster, index);
  uint64_t possible = vm->memory + host_usage_free_memory(cluster, vm->host) / GRANULE * GRANULE;
  return wanted < possible ? wanted : possible;
}

void vm_memory_assign(struct cluster *cluster, uint32_t index, uint64_t bytes,
                      struct effects *effects) {
  struct vm *vm = cluster_vm(cluster, index);
  effects_change(effects, PROPERTY_VM_MEMORY, index, vm->memory, bytes);
  host_usage_adjust(cluster, index, false);
  vm->memory = bytes;
  balancer_memory_changed(cluster);
  host_usage_adjust(cluster, index, true);
  memory_promise_update(cluster, index);
  if (node_takes_part(cluster, vm->host))
    move_queue_wake(cluster, effects);
}

void vm_memory_follow(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, index);
  uint64_t bytes = memory_due(cluster, index), startup = vm_memory_startup(cluster, index);
  /* A reserved VM runs on another side, which alone knows what it needs. */
  if (bytes == vm->memory || vm->reserved || !item_accepts(HW_VM_MEMORY_STARTUP, startup))
    return;
  hardware_set(cluster, hardware_of_vm(index), HW_VM_MEMORY_STARTUP, startup, effects);
  if (!hardware_is_set(cluster, hardware_of_vm(index), HW_VM_MEMORY_STARTUP))
    return; /* the table is full; see hardware_reserve.h */
  vm_memory_assign(cluster, index, bytes, effects);
}
