/* Defines the hosts, networks, VMs and disks of a world, and changes its settings. */
#include "model/hardware/hardware.h"
#include "model/resources/resource.h"
#include "model/state/digest.h"
#include "sim/requests/world_load.h"
#include "sim/requests/world_state.h"
#include <string.h>

_Static_assert((int)WORLD_CURVE_POINTS_MAX == (int)DIRTY_CURVE_POINTS_MAX,
               "a description holds what the engine holds");

#define WROTE(world, field, kind, index) world_wrote(world, &(field), sizeof(field), kind, index)

struct bandwidth_change {
  uint32_t network;
  uint64_t bits_per_second;
};

static bool change_bandwidth(struct world *world, const void *arguments) {
  const struct bandwidth_change *change = arguments;
  engine_set_bandwidth(world->engine, change->network, change->bits_per_second);
  store_mark(world->store, OBJECT_NETWORK, change->network);
  return true;
}

static bool change_performance(struct world *world, const void *arguments) {
  const enum world_performance *performance = arguments;
  engine_set_performance(world->engine, *performance);
  store_mark(world->store, OBJECT_CLUSTER, 0);
  return true;
}

uint32_t world_define_host(struct world *world, const struct world_host *host) {
  uint32_t created = 0;
  uint32_t slots = host->migration_slots != 0
                       ? host->migration_slots
                       : functional_level(world->engine->cluster->level)->host_slots;
  assert(host->name != NULL);
  uint32_t status = world_apply(
      world,
      &(struct event){
          .kind = EVENT_DEFINE_HOST, .argument = slots, .value = host->memory, .name = host->name},
      &created);
  if (status == WIN32_SUCCESS) {
    world->engine->idle_cores[created] = WORLD_IDLE_CORES;
    world->engine->booted_at[created] = world->engine->now;
    WROTE(world, world->engine->idle_cores[created], OBJECT_NODE, created);
    WROTE(world, world->engine->booted_at[created], OBJECT_NODE, created);
  }
  return status;
}

uint32_t world_set_idle_cores(struct world *world, uint32_t host, uint32_t cores) {
  assert(host < world->engine->cluster->count[OBJECT_NODE]);
  if (cores > WORLD_IDLE_CORES_MAX)
    return WIN32_INVALID_PARAMETER;
  world->engine->idle_cores[host] = cores;
  WROTE(world, world->engine->idle_cores[host], OBJECT_NODE, host);
  return WIN32_SUCCESS;
}

/* Mbit/s, which the automatic metric needs.  It does not follow a later change of the bandwidth. */
static uint64_t link_speed(const struct world_network *network) {
  uint64_t speed = (network->bandwidth - 1) / 1000000 + 1;
  return speed < UINT32_MAX ? speed : UINT32_MAX;
}

uint32_t world_define_network(struct world *world, const struct world_network *network) {
  uint32_t created = 0;
  assert(network->name != NULL);
  if (network->bandwidth < 1000) /* bits/s: below this nothing ever arrives */
    return WIN32_INVALID_PARAMETER;
  uint32_t status =
      world_apply(world,
                  &(struct event){.kind = EVENT_DEFINE_NETWORK,
                                  .argument = network->excluded,
                                  .value = link_speed(network) << 32 | network->metric,
                                  .name = network->name},
                  &created);
  return status == WIN32_SUCCESS ? world_set_bandwidth(world, created, network->bandwidth) : status;
}

uint32_t world_define_vm(struct world *world, const struct world_vm *vm) {
  uint32_t created = 0;
  uint64_t used = vm->used == 0 ? vm->memory : vm->used;
  assert(vm->name != NULL && vm->point_count <= WORLD_CURVE_POINTS_MAX);
  if (used > vm->memory || vm->working_set > used)
    return WIN32_INVALID_PARAMETER;
  uint32_t status = world_apply(world,
                                &(struct event){.kind = EVENT_DEFINE_VM,
                                                .subject = vm->node,
                                                .argument = vm->running,
                                                .value = vm->memory,
                                                .name = vm->name},
                                &created);
  if (status != WIN32_SUCCESS)
    return status;
  struct guest_memory *guest = &world->engine->guests[created];
  *guest = (struct guest_memory){.used = used,
                                 .zero = vm->memory - used,
                                 .working_set = vm->working_set,
                                 .noise = vm->noise,
                                 .stream = digest_text(DIGEST_START, vm->name)};
  world_copy_curve(vm, guest);
  WROTE(world, *guest, OBJECT_VM, created);
  return WIN32_SUCCESS;
}

uint32_t world_rename_vm(struct world *world, uint32_t vm, const char *name) {
  uint32_t created = 0;
  return world_apply(world, &(struct event){.kind = EVENT_RENAME_VM, .subject = vm, .name = name},
                     &created);
}

uint32_t world_set_vm_memory(struct world *world, uint32_t vm, uint64_t bytes) {
  struct guest_memory *guest = &world->engine->guests[vm];
  const struct cluster *cluster = world_view_of_machine(world, vm);
  uint64_t demand = hardware_number(cluster, hardware_of_vm(vm), HW_VM_MEMORY_DEMAND);
  bool shrinks =
      cluster_vm(cluster, vm)->state == VM_ENABLED && bytes < cluster_vm(cluster, vm)->memory;
  uint32_t status = world_happens(
      world, &(struct event){.kind = EVENT_SET_VM_MEMORY, .subject = vm, .value = bytes});
  if (status != WIN32_SUCCESS)
    return status;
  if (shrinks && (demand > bytes || (guest->zero != 0 && guest->used > bytes)))
    world_meet_difference(world, DIFFERENCE_MEMORY_IN_USE);
  if (guest->zero == 0 || guest->used > bytes)
    guest->used = bytes;
  if (guest->working_set > guest->used)
    guest->working_set = guest->used;
  guest->zero = bytes - guest->used;
  WROTE(world, *guest, OBJECT_VM, vm);
  return WIN32_SUCCESS;
}

uint32_t world_define_disk(struct world *world, const struct disk *disk) {
  uint8_t record[DISK_RECORD_MAX];
  struct disk whole = *disk;
  disk_complete(world->engine->cluster, &whole);
  size_t size = disk_write(&whole, record);
  if (size == 0)
    return world_refuse_beyond(world, LIMIT_VALUE_BYTES);
  uint32_t created = 0;
  return world_apply(world,
                     &(struct event){.kind = EVENT_DEFINE_DISK, .list = record, .list_size = size},
                     &created);
}

uint32_t world_set_switch(struct world *world, enum model_switch which, unsigned value) {
  return world_happens(
      world,
      &(struct event){.kind = EVENT_SET_SWITCH, .argument = (uint32_t)which, .value = value});
}

uint32_t world_set_timing(struct world *world, const char *name, uint64_t microseconds) {
  assert(name != NULL);
  for (unsigned i = 0; i < TIMING_COUNT; i++)
    if (strcmp(timing_name((enum timing)i), name) == 0) {
      if (i == TIMING_HEARTBEAT && microseconds == 0)
        return WIN32_INVALID_PARAMETER;
      world->engine->timings[i] = microseconds;
      WROTE(world, world->engine->timings[i], OBJECT_CLUSTER, 0);
      return WIN32_SUCCESS;
    }
  return WIN32_INVALID_PARAMETER;
}

uint64_t world_timing(const struct world *world, const char *name) {
  for (unsigned i = 0; i < TIMING_COUNT; i++)
    if (strcmp(timing_name((enum timing)i), name) == 0)
      return world->engine->timings[i];
  return 0;
}

void world_scale_timing(struct world *world, const char *name, unsigned percent) {
  (void)world_set_timing(world, name, world_timing(world, name) * percent / 100);
}

void world_scale_dirty_memory(struct world *world, unsigned percent) {
  for (uint32_t vm = 0; vm < world->engine->cluster->count[OBJECT_VM]; vm++) {
    struct guest_memory *guest = &world->engine->guests[vm];
    for (uint32_t i = 0; i < guest->point_count; i++)
      guest->points[i].bytes = guest->points[i].bytes * percent / 100;
    WROTE(world, *guest, OBJECT_VM, vm);
  }
}

void world_set_sender_limit(struct world *world, uint64_t bytes_per_second) {
  world->engine->sender_limit = bytes_per_second;
  WROTE(world, world->engine->sender_limit, OBJECT_CLUSTER, 0);
}

uint32_t world_set_round_cap(struct world *world, uint32_t rounds) {
  if (rounds > TRANSFER_ROUNDS_MAX)
    return WIN32_INVALID_PARAMETER;
  world->engine->round_cap = rounds;
  WROTE(world, world->engine->round_cap, OBJECT_CLUSTER, 0);
  return WIN32_SUCCESS;
}

void world_set_fate(struct world *world, uint64_t seed) {
  world->engine->fate = seed;
  WROTE(world, world->engine->fate, OBJECT_CLUSTER, 0);
}

enum world_performance world_performance(const struct world *world) {
  return world->engine->over_smb     ? WORLD_SMB
         : world->engine->compresses ? WORLD_COMPRESSION
                                     : WORLD_TCP;
}

uint32_t world_set_performance(struct world *world, enum world_performance performance) {
  if (performance == WORLD_COMPRESSION && world->engine->cluster->level < LEVEL_WS2012R2)
    return WIN32_INVALID_PARAMETER;
  (void)world_do(world, change_performance, &performance, sizeof performance);
  return WIN32_SUCCESS;
}

void world_migrate_over_smb(struct world *world, bool over_smb) {
  (void)world_set_performance(world, over_smb ? WORLD_SMB : WORLD_TCP);
}

uint32_t world_set_bandwidth(struct world *world, uint32_t network, uint64_t bits_per_second) {
  assert(network < world->engine->cluster->count[OBJECT_NETWORK]);
  if (bits_per_second < 1000)
    return WIN32_INVALID_PARAMETER;
  const struct bandwidth_change change = {network, bits_per_second};
  (void)world_do(world, change_bandwidth, &change, sizeof change);
  return WIN32_SUCCESS;
}

uint32_t world_define_fault_domain(struct world *world, const char *name, uint32_t type) {
  uint32_t created = 0;
  assert(name != NULL);
  return world_apply(
      world, &(struct event){.kind = EVENT_CREATE_FAULT_DOMAIN, .argument = type, .name = name},
      &created);
}

uint32_t world_set_provider(struct world *world, uint32_t resource,
                            const struct world_provider *provider) {
  enum resource_type type = cluster_resource(world->engine->cluster, resource)->type;
  if (resource_provider_of(type) != PROVIDER_SIMULATED || provider->online > WORLD_HANGS ||
      provider->offline > WORLD_HANGS)
    return WIN32_INVALID_PARAMETER;
  world->engine->providers[resource] = *provider;
  world->engine->providers[resource].changed_at = 0;
  WROTE(world, world->engine->providers[resource], OBJECT_RESOURCE, resource);
  return WIN32_SUCCESS;
}
