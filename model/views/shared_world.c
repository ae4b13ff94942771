#include "model/views/shared_world.h"
#include "model/derived.h"
#include "model/machines/virtual_machine.h"
#include "model/nodes/link.h"
#include "model/placement/host_usage.h"
#include "model/placement/memory_promise.h"
#include "model/resources/disk.h"
#include "model/resources/shared_volume.h"
#include "model/state/node_set.h"
#include "model/switch.h"
#include "model/views/reservation.h"
#include <string.h>

bool shared_world_has_value(const struct stored_property *stored) {
  return stored->used && stored->object == CONTROL_OBJECT_USER &&
         (stored->holder == DISK_HOLDER.index || stored->holder >= LINK_HOLDERS);
}

/* --- hosts and VMs --- */

/* Copies a host's physical state. The service state belongs to its view; links have their own
 * events. */
static void follow_host(struct cluster *to, const struct cluster *from, uint32_t node) {
  const struct host *known = cluster_host(from, node);
  struct host *host = cluster_host(to, node);
  host->powered = known->powered;
  host->storage_lost = known->storage_lost;
  host->storage_slow = known->storage_slow;
  host->subnet = known->subnet;
  host->witness_access = known->witness_access;
  host->migration_slots = known->migration_slots;
  host_usage_take(to, node, known->memory_taken);
}

static void add_host(struct cluster *to, const struct cluster *from, uint32_t node) {
  struct host *host = cluster_host(to, node);
  host->memory = cluster_host(from, node)->memory;
  host->cut_from = cluster_host(from, node)->cut_from;
  host->service_stopped = true;
  to->elsewhere |= node_set_of(node);
  follow_host(to, from, node);
}

/* Detaches the VM from the resources that an old configuration still has for it. */
static void untie(struct cluster *cluster, struct vm *vm) {
  if (vm->resource != CLUSTER_NONE)
    cluster_resource(cluster, vm->resource)->vm = CLUSTER_NONE;
  if (vm->configuration != CLUSTER_NONE)
    cluster_resource(cluster, vm->configuration)->vm = CLUSTER_NONE;
  vm->group = vm->resource = vm->configuration = vm->volume = CLUSTER_NONE;
}

static bool follow_machine(struct cluster *to, const struct cluster *from, uint32_t index) {
  const struct vm *known = cluster_vm(from, index);
  struct vm *vm = cluster_vm(to, index);
  assert(!reservation_holds_machine(to, index) &&
         "I1: at most one host executes a virtual machine");
  cluster_rename(to, OBJECT_VM, index, cluster_name(from, OBJECT_VM, index));
  to->adapters -= vm->adapter != CLUSTER_NONE;
  to->adapters += known->adapter != CLUSTER_NONE;
  vm->adapter = known->adapter;
  vm->memory = known->memory;
  vm->memory_file = known->memory_file;
  vm->freed_file = known->freed_file;
  vm->worker_hung = known->worker_hung;
  vm->migration.attempt = known->migration.attempt;
  /* A side can name only its own Cluster Shared Volumes, and says nothing about the others. */
  if (known->volume != CLUSTER_NONE)
    vm->volume = shared_volume_exists(to, known->volume) ? known->volume : CLUSTER_NONE;
  else if (vm->volume != CLUSTER_NONE && shared_volume_exists(from, vm->volume))
    vm->volume = CLUSTER_NONE;
  vm->deleted = known->deleted;
  if (vm->deleted)
    untie(to, vm);
  memory_promise_update(to, index);
  return reservation_follow_machine(to, from, index);
}

/* A host that has returned finds its VMs off. Its own side tells only of those that it has there;
 * this side can have registered others on it. */
static void find_machines_off(struct cluster *to, uint32_t node) {
  for (uint32_t i = 0; i < to->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(to, i);
    if (vm->host == node && vm->state == VM_UNKNOWN && !vm->reserved && !vm->deleted)
      virtual_machine_put(to, i, VM_DISABLED, node);
  }
}

bool shared_world_follow(struct cluster *to, const struct cluster *from, enum object_kind kind,
                         uint32_t index) {
  if (kind == OBJECT_RESOURCE)
    return reservation_follow_resource(to, from, index);
  if (kind == OBJECT_VM)
    return !cluster_vm(from, index)->reserved && follow_machine(to, from, index);
  if (kind != OBJECT_NODE || node_set_has(from->elsewhere, index))
    return false;
  bool switched = cluster_host(to, index)->powered != cluster_host(from, index)->powered;
  follow_host(to, from, index);
  if (switched && cluster_host(to, index)->powered)
    find_machines_off(to, index);
  return switched; /* it may have the witness's share */
}

/* --- objects that were made --- */

static void add_object(struct cluster *to, const struct cluster *from, enum object_kind kind) {
  uint32_t i = cluster_add_stored(to, kind, cluster_name(from, kind, to->count[kind]));
  switch (kind) {
  case OBJECT_NODE:
    add_host(to, from, i);
    return;
  case OBJECT_NETWORK:
    cluster_network(to, i)->excluded = cluster_network(from, i)->excluded;
    cluster_network(to, i)->metric = cluster_network(from, i)->metric;
    cluster_network(to, i)->link_speed = cluster_network(from, i)->link_speed;
    cluster_network(to, i)->auto_metric = cluster_network(from, i)->auto_metric;
    return;
  case OBJECT_VM:
    (void)shared_world_follow(to, from, kind, i);
    return;
  case OBJECT_GROUP:
    cluster_group(to, i)->deleted = true;
    return;
  case OBJECT_RESOURCE:
    *cluster_resource(to, i) = (struct resource){.type = cluster_resource(from, i)->type,
                                                 .state = RESOURCE_OFFLINE,
                                                 .group = cluster_resource(from, i)->group,
                                                 .vm = CLUSTER_NONE,
                                                 .deleted = true};
    return;
  case OBJECT_GROUP_SET:
    *cluster_group_set(to, i) = (struct group_set){.deleted = true};
    return;
  case OBJECT_AFFINITY_RULE:
    cluster_affinity_rule(to, i)->deleted = true;
    return;
  case OBJECT_FAULT_DOMAIN:
    cluster_fault_domain(to, i)->deleted = true;
    return;
  default: /* the slot of a property stays unused */
    return;
  }
}

void shared_world_follow_numbers(struct cluster *to, const struct cluster *from) {
  if (memcmp(to->count, from->count, OBJECT_HARDWARE * sizeof to->count[0]) == 0)
    return;
  for (int kind = 0; kind < OBJECT_HARDWARE; kind++)
    while (to->count[kind] < from->count[kind])
      add_object(to, from, (enum object_kind)kind);
  cluster_derive(to);
}

/* --- a new view --- */

static bool take_values(struct cluster *to, const struct cluster *from) {
  for (uint32_t i = 0; i < from->count[OBJECT_PROPERTY]; i++) {
    const struct stored_property *stored = cluster_property(from, i);
    if (shared_world_has_value(stored) &&
        stored_property_keep(to, (struct property_holder){CONTROL_OBJECT_USER, stored->holder},
                             false, cluster_name(from, OBJECT_PROPERTY, i), stored->syntax,
                             stored->value, stored->size) == CLUSTER_NONE)
      return false;
  }
  return true;
}

bool shared_world_enter(struct cluster *to, const struct cluster *from) {
  for (unsigned i = 0; i < SWITCH_COUNT; i++)
    switch_store(to, (enum model_switch)i, from->switches[i]);
  to->links_cut = from->links_cut;
  for (uint32_t i = 0; i < to->count[OBJECT_NODE]; i++)
    add_host(to, from, i);
  shared_world_follow_numbers(to, from);
  cluster_copy_hardware(to, from);
  for (uint32_t i = 0; i < to->count[OBJECT_NETWORK]; i++) {
    cluster_rename(to, OBJECT_NETWORK, i, cluster_name(from, OBJECT_NETWORK, i));
    cluster_network(to, i)->up = cluster_network(from, i)->up;
    cluster_network(to, i)->interfaces = cluster_network(from, i)->interfaces;
  }
  cluster_derive(to);
  return take_values(to, from);
}
