#include "sim/requests/world_hardware.h"
#include "model/hardware/automatic_action.h"
#include "model/machines/virtual_machine.h"
#include "model/state/fixed_point.h"
#include "model/state/node_set.h"
#include "sim/requests/world_state.h"
#include <stdio.h>

struct hardware_refusal world_check_hardware(const struct world *world,
                                             const struct hardware_edit *edit) {
  const struct cluster *cluster = world_cluster(world);
  struct event event = hardware_edit_event(edit);
  if (edit->vm < cluster->count[OBJECT_VM])
    cluster = world_view_of_machine(world, edit->vm);
  return hardware_edit_check(cluster, &event);
}

uint32_t world_edit_hardware(struct world *world, const struct hardware_edit *edit,
                             uint32_t *added) {
  struct event event = hardware_edit_event(edit);
  uint32_t created = CLUSTER_NONE, status = WIN32_SUCCESS;
  if (edit->size > 0 || edit->overflowed)
    status = world_apply(world, &event, &created);
  if (added != NULL)
    *added = created;
  return status;
}

uint64_t world_host_booted_at(const struct world *world, uint32_t node) {
  return world->engine->booted_at[node];
}

uint32_t world_edit_switch(struct world *world, const struct hardware_edit *edit, uint32_t host,
                           uint32_t device) {
  char name[1024]; /* a copy, because the edit can free the text */
  struct event event = hardware_edit_event(edit);
  uint32_t created = CLUSTER_NONE;
  snprintf(name, sizeof name, "%s", hardware_text(world_cluster(world), device, HW_SWITCH_NAME));
  event.kind = EVENT_EDIT_SWITCH;
  event.subject = host;
  event.name = device == CLUSTER_NONE ? NULL : name;
  return world_apply(world, &event, &created);
}

uint64_t world_network_megabits(const struct world *world, uint32_t network) {
  enum { BYTES_PER_MEGABIT = 117500 }; /* engine_set_bandwidth() keeps the usable 94 % */
  return world->engine->bandwidth[network] / BYTES_PER_MEGABIT;
}

uint64_t world_network_bits_per_second(const struct world *world, uint32_t network) {
  uint64_t bits = fixed_point_multiply_divide(world->engine->bandwidth[network], 800, 94);
  return (bits + 500) / 1000 * 1000;
}

uint64_t world_network_rate(const struct world *world, uint32_t network) {
  return world->engine->bandwidth[network];
}

uint64_t world_vm_created_at(const struct world *world, uint32_t vm) {
  return world->engine->uptimes[vm].created;
}

uint64_t world_memory_demand(const struct world *world, uint32_t vm) {
  const struct cluster *cluster = world_view_of_machine(world, vm);
  const struct guest_memory *guest = &world->engine->guests[vm];
  uint32_t owner = hardware_of_vm(vm);
  if (!virtual_machine_has_partition(cluster_vm(cluster, vm)->state))
    return 0;
  if (hardware_is_set(cluster, owner, HW_VM_MEMORY_DEMAND))
    return hardware_number(cluster, owner, HW_VM_MEMORY_DEMAND);
  if (guest->zero != 0) /* used= */
    return guest->used;
  uint64_t megabytes = cluster_vm(cluster, vm)->memory >> 20;
  return megabytes * 100 / (100 + hardware_number(cluster, owner, HW_VM_MEMORY_BUFFER)) << 20;
}

/* --- automatic stop actions --- */

void world_note_orderly_shutdown(struct world *world, uint32_t node) {
  world->engine->shut_down |= node_set_of(node);
  world_wrote(world, &world->engine->shut_down, sizeof world->engine->shut_down, OBJECT_CLUSTER, 0);
}

void world_begin_stop_actions(struct world *world, uint32_t node) {
  for (uint32_t vm = 0; vm < world_cluster(world)->count[OBJECT_VM]; vm++) {
    const struct cluster *cluster = world_view_of_host(world, node);
    enum event_kind stop = automatic_stop_event(cluster, vm, node);
    if (stop == EVENT_KIND_COUNT)
      continue;
    struct hardware_edit edit;
    hardware_edit_begin(&edit, vm);
    edit.defines = true;
    hardware_edit_set(&edit, hardware_of_vm(vm), HW_VM_STARTS_WITH_HOST,
                      automatic_start_is_due(cluster, vm));
    (void)world_edit_hardware(world, &edit, NULL);
    /* A VM that refuses is turned off with its host. */
    (void)world_happens(world, &(struct event){.kind = stop, .subject = vm});
  }
}

bool world_stop_actions_run(const struct world *world, uint32_t node) {
  return automatic_stop_is_under_way(world_view_of_host(world, node), node);
}

uint64_t world_host_performance(const struct world *world, uint32_t node) {
  static const uint8_t choices[] = {[WORLD_TCP] = 0, [WORLD_COMPRESSION] = 1, [WORLD_SMB] = 2};
  const struct cluster *cluster = world_cluster(world);
  return hardware_is_set(cluster, hardware_of_host(node), HW_HOST_PERFORMANCE)
             ? hardware_number(cluster, hardware_of_host(node), HW_HOST_PERFORMANCE)
             : choices[world_performance(world)];
}
