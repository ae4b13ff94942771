#include "sim/requests/world_planning.h"
#include "model/hardware/hardware.h"
#include "model/hardware/vm_memory.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/placement/host_usage.h"
#include "model/placement/memory_promise.h"
#include "sim/engine/skipped_retries.h"
#include "sim/requests/world_state.h"
#include <stddef.h>
#include <string.h>

void world_add_host_memory(struct world *world, uint32_t node, uint64_t bytes) {
  for (uint32_t view = 0; view < world->engine->view_count; view++) {
    struct cluster *cluster = world->engine->views[view].cluster;
    struct host *host = cluster_host(cluster, node);
    cluster->hosts_laden -= host_usage_laden(host);
    host->memory += bytes;
    cluster->hosts_laden += host_usage_laden(host);
  }
}

/* Settings are removed before others are written, so that a full table has the rows. */
static void fix_at_demand(struct cluster *cluster, uint32_t index, uint64_t demand) {
  struct vm *vm = cluster_vm(cluster, index);
  uint32_t owner = hardware_of_vm(index);
  uint64_t startup = vm_memory_startup(cluster, index);
  uint64_t buffer = hardware_number(cluster, owner, HW_VM_MEMORY_BUFFER);
  uint64_t possible = vm->memory + host_usage_free_memory(cluster, vm->host);
  struct effects ignored; /* only its counts are read, and it is large */
  memset(&ignored, 0, offsetof(struct effects, follow_ups));
  hardware_set(cluster, owner, HW_VM_MEASURED_DEMAND, 0, &ignored);
  if (startup <= demand)
    hardware_set(cluster, owner, HW_VM_DYNAMIC_MEMORY, 0, &ignored);
  else /* it shrinks to this plus the buffer when it has started */
    hardware_set(cluster, owner, HW_VM_MEMORY_DEMAND, demand * 100 / (100 + buffer), &ignored);
  hardware_set(cluster, owner, HW_VM_MEMORY_STARTUP, startup > demand ? startup : demand, &ignored);
  if (vm_migration_active(vm->migration.phase))
    return;
  host_usage_adjust(cluster, index, false);
  vm->memory = demand < possible ? demand : possible;
  host_usage_adjust(cluster, index, true);
  memory_promise_update(cluster, index);
}

/* The VMs that give memory back come first, so that the others can take it. */
void world_fix_memory_at_demand(struct world *world) {
  for (uint32_t view = 0; view < world->engine->view_count; view++) {
    struct cluster *cluster = world->engine->views[view].cluster;
    for (int growing = 0; growing < 2; growing++)
      for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
        const struct vm *vm = cluster_vm(cluster, i);
        uint64_t demand = vm_memory_demanded(cluster, i);
        if (hardware_is_set(cluster, hardware_of_vm(i), HW_VM_DYNAMIC_MEMORY) &&
            virtual_machine_has_partition(vm->state) && (demand > vm->memory) == growing)
          fix_at_demand(cluster, i, demand);
      }
  }
}

void world_skip_retries(struct world *world, uint64_t after) {
  assert(world->store == NULL && world->history == NULL);
  skipped_retries_begin(world->engine, after);
}

bool world_skips_retries_of(const struct world *world, uint32_t group) {
  return skipped_retries_apply_to(world->engine, group);
}

void world_set_reported(struct world *world, bool reported) {
  assert(world->store == NULL);
  world->engine->unreported = !reported;
}
