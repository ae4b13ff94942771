#include "model/groups/deletion.h"
#include "model/groups/core_group.h"
#include "model/groups/group.h"
#include "model/groups/group_move.h"
#include "model/groups/group_set.h"
#include "model/groups/group_work.h"
#include "model/groups/move_queue.h"
#include "model/groups/vm_disks.h"
#include "model/machines/application_monitoring.h"
#include "model/machines/virtual_machine.h"
#include "model/nodes/node_drain.h"
#include "model/nodes/protected_network.h"
#include "model/placement/affinity_rule.h"
#include "model/placement/anti_affinity_class.h"
#include "model/placement/memory_promise.h"
#include "model/placement/memory_shortage.h"
#include "model/placement/preemption.h"
#include "model/properties/stored_property.h"
#include "model/resources/dependency.h"
#include "model/resources/locked_mode.h"
#include "model/resources/resource.h"
#include "model/resources/shared_volume.h"

uint32_t deletion_not_found(enum object_kind kind) {
  switch (kind) {
  case OBJECT_NODE:
    return WIN32_CLUSTER_NODE_NOT_FOUND;
  case OBJECT_NETWORK:
    return WIN32_CLUSTER_NETWORK_NOT_FOUND;
  case OBJECT_GROUP:
    return WIN32_GROUP_NOT_FOUND;
  case OBJECT_GROUP_SET:
    return WIN32_GROUPSET_NOT_FOUND;
  case OBJECT_AFFINITY_RULE:
  case OBJECT_FAULT_DOMAIN:
    return WIN32_NOT_FOUND;
  default:
    return WIN32_RESOURCE_NOT_FOUND;
  }
}

uint32_t deletion_gone(enum object_kind kind) {
  switch (kind) {
  case OBJECT_GROUP:
    return WIN32_GROUP_NOT_AVAILABLE;
  case OBJECT_RESOURCE:
    return WIN32_RESOURCE_NOT_AVAILABLE;
  case OBJECT_GROUP_SET:
    return WIN32_GROUPSET_NOT_AVAILABLE;
  default:
    return deletion_not_found(kind);
  }
}

uint32_t deletion_refusal(const struct cluster *cluster, enum object_kind kind, uint32_t index) {
  assert(kind < OBJECT_KIND_COUNT);
  if (!cluster_is_deleted(cluster, kind, index))
    return WIN32_SUCCESS;
  return deletion_gone(kind);
}

/* --- places that are used again --- */

static bool has_values(const struct cluster *cluster, enum control_object object, uint32_t index) {
  return stored_property_first(cluster, (struct property_holder){object, index}) != CLUSTER_NONE;
}

static bool made_room_for(const struct cluster *cluster, uint32_t group) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP] && cluster->groups_preempted > 0; i++)
    if (cluster_group(cluster, i)->preemptor == group)
      return true;
  return false;
}

static bool has_groups(const struct cluster *cluster, uint32_t rule) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++)
    if (((cluster_group(cluster, i)->rules >> rule) & 1) != 0)
      return true;
  return false;
}

bool deletion_is_over(const struct cluster *cluster, enum object_kind kind, uint32_t index) {
  return cluster_is_deleted(cluster, kind, index) &&
         !(kind == OBJECT_GROUP &&
           (has_values(cluster, CONTROL_OBJECT_GROUP, index) || made_room_for(cluster, index))) &&
         !(kind == OBJECT_RESOURCE && has_values(cluster, CONTROL_OBJECT_RESOURCE, index)) &&
         !(kind == OBJECT_AFFINITY_RULE && has_groups(cluster, index));
}

uint32_t deletion_add(struct cluster *cluster, enum object_kind kind, const struct event *event) {
  if (event->value == 0)
    return cluster_add(cluster, kind, event->name);
  if (event->value > cluster->count[kind] ||
      !deletion_is_over(cluster, kind, (uint32_t)event->value - 1))
    return CLUSTER_NONE;
  cluster_add_again(cluster, kind, (uint32_t)event->value - 1, event->name);
  return (uint32_t)event->value - 1;
}

static uint32_t resource_refusal(const struct cluster *cluster, uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  uint32_t status = core_group_refusal(cluster, OBJECT_RESOURCE, index);
  if (status == WIN32_SUCCESS && resource->shared_volume != 0)
    status = WIN32_INVALID_STATE; /* it is taken out of the volumes first */
  if (status == WIN32_SUCCESS)
    status = group_unattended(cluster, resource->group);
  if (status != WIN32_SUCCESS)
    return status;
  if (cluster_group(cluster, resource->group)->moving_to != CLUSTER_NONE ||
      group_migrates(cluster, resource->group))
    return WIN32_CLUSTER_GROUP_BUSY;
  if (!member_set_is_empty(dependency_dependents(cluster, index))) /* DEP-010 */
    return WIN32_DEPENDENT_RESOURCE_EXISTS;
  if (!resource_is_down(resource->state)) /* sdk-api deleteclusterresource */
    return cluster->level == LEVEL_WS2008R2 ? WIN32_RESOURCE_ONLINE : WIN32_INVALID_STATE;
  return WIN32_SUCCESS;
}

/* The machine stays on its host, and is clustered no more once neither resource is left. */
static void release_machine(struct cluster *cluster, uint32_t index, struct effects *effects) {
  uint32_t machine = cluster_resource(cluster, index)->vm;
  if (machine == CLUSTER_NONE)
    return;
  struct vm *vm = cluster_vm(cluster, machine);
  if (vm->resource == index)
    application_monitoring_forget(cluster, machine, effects);
  uint32_t *place = vm->resource == index ? &vm->resource : &vm->configuration;
  assert(*place == index);
  *place = CLUSTER_NONE;
  memory_promise_update(cluster, machine);
  effects->tied_vm = machine;
  if (vm->resource == CLUSTER_NONE && vm->configuration == CLUSTER_NONE)
    vm->group = CLUSTER_NONE;
}

/* Places are those of the order of creation, so that those behind it move up. */
static void take_out(struct cluster *cluster, uint32_t index, struct effects *effects) {
  struct group *group = cluster_group(cluster, cluster_resource(cluster, index)->group);
  uint32_t gone = dependency_place(cluster, index);
  for (uint32_t place = 0; place < group->resource_count; place++) {
    uint32_t member = group->resources[place];
    struct resource *resource = cluster_resource(cluster, member);
    if (member == index)
      continue;
    for (uint32_t i = 0; i < DEPENDENCY_SETS; i++)
      dependency_put_set(resource, i, member_set_close_gap(dependency_set_at(resource, i), gone));
    effects_change(effects, PROPERTY_RESOURCE_PLACE, member, place,
                   place < gone ? place : place - 1);
  }
  group->resource_count--;
  for (uint32_t place = gone; place < group->resource_count; place++)
    group->resources[place] = group->resources[place + 1];
  group->resources[group->resource_count] = 0;
}

bool deletion_delete_resource(struct cluster *cluster, const struct event *event,
                              struct effects *effects) {
  uint32_t index = event->subject;
  struct resource *resource = cluster_resource(cluster, index);
  uint32_t status = resource_refusal(cluster, index);
  if (status != WIN32_SUCCESS)
    return effects_refuse(effects, status);
  uint32_t group = resource->group;
  group_work_set_goal(cluster, index, GOAL_NONE, effects);
  memory_shortage_set(cluster, index, false, effects);
  release_machine(cluster, index, effects);
  take_out(cluster, index, effects);
  *resource = (struct resource){.type = resource->type,
                                .state = RESOURCE_OFFLINE,
                                .group = group,
                                .vm = CLUSTER_NONE,
                                .uses = resource->uses,
                                .deleted = true};
  cluster->deleted[OBJECT_RESOURCE]++;
  effects_change(effects, PROPERTY_RESOURCE_DELETED, index, 0, 1);
  effects_order(effects, ORDER_REMOVE_RESOURCE, index);
  group_derive_state(cluster, group, effects);
  group_work_wake(cluster, group, effects);
  return true;
}

bool deletion_delete_group(struct cluster *cluster, const struct event *event,
                           struct effects *effects) {
  struct group *group = cluster_group(cluster, event->subject);
  uint32_t status = core_group_refusal(cluster, OBJECT_GROUP, event->subject);
  if (status == WIN32_SUCCESS)
    status = group_unattended(cluster, event->subject);
  if (status == WIN32_SUCCESS && group->resource_count > 0)
    status = WIN32_DIR_NOT_EMPTY; /* MS-CMRP ApiDeleteGroup */
  if (status != WIN32_SUCCESS)
    return effects_refuse(effects, status);
  assert(!group->unmonitored);
  group_set_lose(cluster, event->subject, effects);
  affinity_rule_lose(cluster, event->subject, effects);
  move_queue_leave(cluster, event->subject, effects);
  preemption_forget(cluster, event->subject, effects);
  cluster_node(cluster, group->owner)->groups--;
  node_drain_group_left(cluster, event->subject, group->owner, effects);
  group->deleted = true;
  anti_affinity_index_group(cluster, event->subject);
  cluster->deleted[OBJECT_GROUP]++;
  effects_change(effects, PROPERTY_GROUP_DELETED, event->subject, 0, 1);
  effects_order(effects, ORDER_REMOVE_GROUP, event->subject);
  return true;
}

bool deletion_keeps_vm_running(const struct cluster *cluster, uint32_t group) {
  uint32_t machine = group_machine(cluster, group);
  if (machine == CLUSTER_NONE)
    return false;
  enum vm_state state = cluster_vm(cluster, machine)->state;
  return virtual_machine_has_partition(state) && state != VM_SAVING && state != VM_STOPPING;
}

/* The resource goes offline without a call to its provider, and then has no VM. */
static void detach_from_vm(struct cluster *cluster, uint32_t index, struct effects *effects) {
  if (index == CLUSTER_NONE)
    return;
  if (resource_can(cluster, index, RESOURCE_TRIGGER_OWNER_LOST))
    resource_move_to(cluster, index, RESOURCE_TRIGGER_OWNER_LOST, effects);
  group_work_set_goal(cluster, index, GOAL_NONE, effects);
  release_machine(cluster, index, effects);
  cluster_resource(cluster, index)->vm = CLUSTER_NONE;
}

static void leave_vm_running(struct cluster *cluster, uint32_t group, struct effects *effects) {
  uint32_t machine = group_machine(cluster, group);
  const struct vm *vm = cluster_vm(cluster, machine);
  protected_network_forget(cluster, machine, effects);
  detach_from_vm(cluster, vm->resource, effects);
  detach_from_vm(cluster, vm->configuration, effects);
  group_derive_state(cluster, group, effects);
}

bool deletion_destroy_group(struct cluster *cluster, const struct event *event,
                            struct effects *effects) {
  struct group *group = cluster_group(cluster, event->subject);
  uint32_t status = core_group_refusal(cluster, OBJECT_GROUP, event->subject);
  if (status == WIN32_SUCCESS)
    status = group_unattended(cluster, event->subject);
  if (status == WIN32_SUCCESS &&
      (group->moving_to != CLUSTER_NONE || group_migrates(cluster, event->subject)))
    status = WIN32_CLUSTER_GROUP_BUSY;
  if (status == WIN32_SUCCESS && shared_volume_occupies(cluster, event->subject))
    status = WIN32_INVALID_STATE;
  if (status != WIN32_SUCCESS)
    return effects_refuse(effects, status);
  if (locked_mode_refuses(cluster, event->subject, member_set_all(), LOCKED_OFFLINE, event->value,
                          effects))
    return true;
  effects_change(effects, PROPERTY_GROUP_DESTROYED, event->subject, group->destroyed, 1);
  group->destroyed = true;
  group_work_offline_all(cluster, event->subject, effects);
  if (deletion_keeps_vm_running(cluster, event->subject))
    leave_vm_running(cluster, event->subject, effects);
  return true;
}

void deletion_go_on(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  assert(group->destroyed);
  if (group_unattended(cluster, index) != WIN32_SUCCESS)
    return; /* its owner is gone; another one goes on with it */
  for (uint32_t i = group->resource_count; i > 0; i--)
    if (member_set_is_empty(dependency_dependents(cluster, group->resources[i - 1]))) {
      if (!vm_disks_spare(cluster, group->resources[i - 1], effects))
        effects_follow_up(effects, EVENT_DELETE_RESOURCE, group->resources[i - 1], 0);
      return;
    }
  assert(group->resource_count == 0);
  effects_follow_up(effects, EVENT_DELETE_GROUP, index, 0);
}
