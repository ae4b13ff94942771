#include "model/machines/virtual_machine.h"
#include "model/groups/group.h"
#include "model/groups/group_move.h"
#include "model/groups/group_work.h"
#include "model/groups/move_queue.h"
#include "model/hardware/disk_growth.h"
#include "model/hardware/file_volume.h"
#include "model/hardware/hardware.h"
#include "model/hardware/network_adapter.h"
#include "model/hardware/vm_memory.h"
#include "model/machines/application_monitoring.h"
#include "model/machines/compatibility.h"
#include "model/machines/failed_start.h"
#include "model/machines/guest_boot.h"
#include "model/machines/guest_heartbeat.h"
#include "model/machines/memory_file.h"
#include "model/machines/migration_cause.h"
#include "model/machines/start_storage.h"
#include "model/machines/vm_hang.h"
#include "model/machines/vm_migration.h"
#include "model/machines/vm_persistence.h"
#include "model/nodes/node.h"
#include "model/nodes/protected_network.h"
#include "model/placement/host_usage.h"
#include "model/placement/memory_promise.h"
#include "model/placement/preemption.h"
#include "model/resources/dependency.h"
#include "model/resources/resource.h"
#include "model/resources/storage.h"

static const struct {
  enum vm_state from;
  enum event_kind event;
  enum vm_state to;
  enum order_kind order;
} moves[] = {
#define VM(from, event, to, order) {VM_##from, EVENT_##event, VM_##to, ORDER_##order},
#include "model/machines/vm_state.def"
#undef VM
};

enum { MOVE_COUNT = sizeof moves / sizeof moves[0] };

static size_t find_move(enum vm_state from, enum event_kind event) {
  size_t i = 0;
  while (i < MOVE_COUNT && (moves[i].from != from || moves[i].event != event))
    i++;
  return i;
}

bool virtual_machine_state_allows(enum vm_state state, enum event_kind event) {
  return find_move(state, event) < MOVE_COUNT;
}

bool virtual_machine_has_guest(enum vm_state state) {
  return virtual_machine_has_partition(state) || state == VM_SUSPENDED;
}

void virtual_machine_set_host(struct cluster *cluster, uint32_t index, uint32_t node,
                              struct effects *effects) {
  struct vm *vm = cluster_vm(cluster, index);
  assert(node < cluster->count[OBJECT_NODE]);
  host_usage_machine_is(cluster, index, vm->state, node);
  effects_change(effects, PROPERTY_VM_HOST, index, vm->host, node);
  vm->host = node;
  if (vm->memory_promised != 0)
    memory_promise_update(cluster, index);
}

static void set_critical(struct vm *vm, uint32_t index, bool critical, struct effects *effects) {
  effects_change(effects, PROPERTY_VM_CRITICAL, index, vm->critical, critical);
  vm->critical = critical;
}

/* The one function that changes VmState. */
void virtual_machine_put(struct cluster *cluster, uint32_t index, enum vm_state state,
                         uint32_t host) {
  struct vm *vm = cluster_vm(cluster, index);
  host_usage_machine_is(cluster, index, state, host);
  if (!virtual_machine_has_partition(state))
    vm->executing = 0;
  else if (!virtual_machine_has_partition(vm->state))
    vm->executing = (uint64_t)1 << host;
  vm->state = state;
  vm->host = host;
  memory_promise_update(cluster, index);
}

static void set_state(struct cluster *cluster, uint32_t index, enum vm_state state,
                      struct effects *effects) {
  struct vm *vm = cluster_vm(cluster, index);
  assert(vm->state != state && !vm->reserved);
  effects_change(effects, PROPERTY_VM_STATE, index, vm->state, state);
  bool begins = !virtual_machine_has_partition(vm->state) && virtual_machine_has_partition(state);
  bool ends = virtual_machine_has_partition(vm->state) && !virtual_machine_has_partition(state);
  if (begins && hardware_is_used(cluster)) {
    if (vm->state != VM_SUSPENDED)
      compatibility_note_cold_start(cluster, index, effects);
    network_adapter_assign_macs(cluster, hardware_of_vm(index), vm->host, effects);
  }
  virtual_machine_put(cluster, index, state, vm->host);
  if (hardware_is_used(cluster)) {
    vm_memory_follow(cluster, index, effects);
    disk_growth_follow(cluster, index, effects);
  }
  if (state != VM_PAUSED)
    set_critical(vm, index, false, effects);
  if (ends)
    vm_hang_forget(cluster, index, effects);
  guest_heartbeat_follow(cluster, index, effects);
  application_monitoring_follow(cluster, index, effects);
  protected_network_look_soon(cluster, index, effects);
  if (vm->group != CLUSTER_NONE)
    group_work_wake(cluster, vm->group, effects);
  if (ends && node_takes_part(cluster, vm->host)) /* memory is free for somebody who waits */
    move_queue_wake(cluster, effects);
  if (begins) /* what it was promised is no longer in the way of others */
    preemption_wake(cluster, effects);
}

static void move(struct cluster *cluster, uint32_t index, enum event_kind why,
                 struct effects *effects) {
  size_t i = find_move(cluster_vm(cluster, index)->state, why);
  assert(i < MOVE_COUNT);
  memory_file_follow(cluster, index, why, moves[i].to);
  set_state(cluster, index, moves[i].to, effects);
  effects_order(effects, moves[i].order, index);
  guest_boot_follow(cluster, index, moves[i].order, effects);
}

bool virtual_machine_define(struct cluster *cluster, const struct event *event,
                            struct effects *effects) {
  assert(event->name != NULL);
  if (object_name_check(event->name, GROUP_NAME_UNITS_MAX) != NULL || event->value == 0)
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  if (cluster_find(cluster, OBJECT_VM, event->name) != CLUSTER_NONE)
    return effects_refuse(effects, WIN32_OBJECT_ALREADY_EXISTS);
  if (!cluster_host(cluster, event->subject)->powered)
    return effects_refuse(effects, WIN32_HOST_NODE_NOT_AVAILABLE);
  if (event->argument != 0 && event->value > host_usage_free_memory(cluster, event->subject))
    return effects_refuse(effects, WIN32_NOT_ENOUGH_MEMORY);
  if (!hardware_has_space(cluster, hardware_reserve_rows_for(cluster, HW_VM), 0))
    return effects_refuse(effects, WIN32_NOT_ENOUGH_MEMORY);
  uint32_t index = cluster_add(cluster, OBJECT_VM, event->name);
  if (index == CLUSTER_NONE)
    return effects_refuse_beyond(effects, LIMIT_MACHINES);
  struct vm *vm = cluster_vm(cluster, index);
  vm->host = event->subject;
  vm->memory = event->value;
  if (event->argument != 0) {
    cluster_vm(cluster, index)->state = VM_ENABLED;
    vm->executing = (uint64_t)1 << event->subject;
    if (hardware_is_used(cluster))
      compatibility_note_cold_start(cluster, index, effects);
  }
  host_usage_count(cluster, index);
  memory_file_define(cluster, index);
  if (cluster->switches[SWITCH_DEFAULT_VM_PATH] != 0)
    hardware_set(cluster, hardware_of_vm(index), HW_VM_VOLUME, file_volume_local(vm->host, 'C'),
                 effects);
  storage_look_again(cluster, event->subject, index, effects);
  effects->created_kind = OBJECT_VM;
  effects->created = index;
  return true;
}

void virtual_machine_reflect(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, index);
  if (vm->resource == CLUSTER_NONE || !node_takes_part(cluster, vm->host))
    return;
  struct resource *resource = cluster_resource(cluster, vm->resource);
  switch (vm->state) {
  case VM_ENABLED:
  case VM_PAUSED:
  case VM_PAUSING:
  case VM_RESUMING:
    if (resource->state != RESOURCE_ONLINE)
      resource_move_to(cluster, vm->resource, RESOURCE_TRIGGER_ONLINE_DONE, effects);
    break;
  case VM_STARTING:
    if (resource->state != RESOURCE_ONLINE_PENDING)
      resource_move_to(cluster, vm->resource, RESOURCE_TRIGGER_ONLINE_CALLED, effects);
    break;
  case VM_SAVING:
  case VM_STOPPING:
    if (resource->state != RESOURCE_OFFLINE_PENDING)
      resource_move_to(cluster, vm->resource, RESOURCE_TRIGGER_OFFLINE_CALLED, effects);
    break;
  case VM_DISABLED:
  case VM_SUSPENDED:
    resource_offline_now(cluster, vm->resource, effects);
    break;
  case VM_UNKNOWN: /* keeps its last state */
    break;
  }
}

bool virtual_machine_is_mirrored(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  if (vm->resource == CLUSTER_NONE)
    return true;
  enum resource_state state = cluster_resource(cluster, vm->resource)->state;
  switch (vm->state) {
  case VM_ENABLED:
    return state == RESOURCE_ONLINE ||
           (state == RESOURCE_OFFLINE_PENDING && vm_migration_active(vm->migration.phase));
  case VM_PAUSED:
  case VM_PAUSING:
  case VM_RESUMING:
    return state == RESOURCE_ONLINE;
  case VM_STARTING:
    return state == RESOURCE_ONLINE_PENDING;
  case VM_SAVING:
  case VM_STOPPING:
    return state == RESOURCE_OFFLINE_PENDING;
  case VM_DISABLED:
  case VM_SUSPENDED:
  case VM_UNKNOWN: /* its old host is gone; it is registered here and has not started */
    break;
  }
  return state == RESOURCE_OFFLINE || state == RESOURCE_FAILED;
}

void virtual_machine_find_again(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, index);
  assert(node_takes_part(cluster, vm->host));
  if (virtual_machine_is_mirrored(cluster, index))
    return;
  bool was_offline = resource_is_down(cluster_resource(cluster, vm->resource)->state);
  if (resource_can(cluster, vm->resource, RESOURCE_TRIGGER_OWNER_LOST))
    resource_move_to(cluster, vm->resource, RESOURCE_TRIGGER_OWNER_LOST, effects);
  if (!virtual_machine_has_partition(vm->state))
    return;
  if (vm->configuration != CLUSTER_NONE)
    resource_online_now(cluster, vm->configuration, effects);
  resource_move_to(cluster, vm->resource, RESOURCE_TRIGGER_ONLINE_CALLED, effects);
  if (vm->state != VM_STARTING)
    resource_move_to(cluster, vm->resource, RESOURCE_TRIGGER_ONLINE_DONE, effects);
  virtual_machine_reflect(cluster, index, effects);
  /* After a forced start, the cluster may have missed the request that started it. */
  if (was_offline && vm->state != VM_SAVING && vm->state != VM_STOPPING)
    vm_persistence_keep_running(cluster, index, effects);
}

void virtual_machine_come_online(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, index);
  assert(vm->resource != CLUSTER_NONE);
  if (!node_answers(cluster, vm->host)) { /* the node is missed soon */
    resource_move_to(cluster, vm->resource, RESOURCE_TRIGGER_ONLINE_CALLED, effects);
  } else if (!failed_start_begin(cluster, index, effects)) {
    move(cluster, index, EVENT_GUEST_START, effects);
    virtual_machine_reflect(cluster, index, effects);
  }
}

/* `asked` is 1 + the action a move asks for, or 0: the machine's own. */
static enum event_kind offline_event(const struct vm *vm, uint32_t asked) {
  switch (asked != 0                    ? (enum offline_action)(asked - 1)
          : vm->next_offline_action_set ? vm->next_offline_action
                                        : vm->offline_action) {
  case OFFLINE_TURN_OFF:
    return EVENT_GUEST_TURN_OFF;
  case OFFLINE_SAVE:
    return EVENT_GUEST_SAVE;
  case OFFLINE_SHUT_DOWN:
  case OFFLINE_SHUT_DOWN_FORCED:
    return EVENT_GUEST_SHUT_DOWN;
  }
  assert(false && "an offline action");
  return EVENT_GUEST_TURN_OFF;
}

bool virtual_machine_goes_off_at_once(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  assert(vm->resource != CLUSTER_NONE);
  return resource_is_down(cluster_resource(cluster, vm->resource)->state) ||
         offline_event(vm, 0) == EVENT_GUEST_TURN_OFF;
}

bool virtual_machine_can_go_offline(const struct cluster *cluster, uint32_t index, uint32_t asked) {
  const struct vm *vm = cluster_vm(cluster, index);
  assert(vm->resource != CLUSTER_NONE);
  return cluster_resource(cluster, vm->resource)->state == RESOURCE_FAILED ||
         (node_answers(cluster, vm->host) &&
          find_move(vm->state, offline_event(vm, asked)) < MOVE_COUNT &&
          (offline_event(vm, asked) == EVENT_GUEST_TURN_OFF ||
           storage_reached_by(cluster, vm, vm->host)));
}

void virtual_machine_go_offline(struct cluster *cluster, uint32_t index, uint32_t asked,
                                struct effects *effects) {
  struct vm *vm = cluster_vm(cluster, index);
  assert(virtual_machine_can_go_offline(cluster, index, asked));
  if (cluster_resource(cluster, vm->resource)->state == RESOURCE_FAILED) {
    resource_offline_now(cluster, vm->resource, effects);
    return;
  }
  vm_migration_lose_machine(cluster, index, effects);
  enum event_kind how = offline_event(vm, asked);
  if (asked == 0 && vm->next_offline_action_set) { /* it held for this one time (M-T4) */
    effects_change(effects, PROPERTY_VM_NEXT_OFFLINE_ACTION, index, vm->next_offline_action,
                   vm->offline_action);
    vm->next_offline_action_set = false;
    vm->next_offline_action = OFFLINE_TURN_OFF;
  }
  move(cluster, index, how, effects);
  virtual_machine_reflect(cluster, index, effects);
}

void virtual_machine_register_on(struct cluster *cluster, uint32_t index, uint32_t node,
                                 struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, index);
  assert(!virtual_machine_has_partition(vm->state));
  virtual_machine_set_host(cluster, index, node, effects);
  /* The new host finds it off, as the old one would have after its return. */
  if (vm->state == VM_UNKNOWN && !vm->reserved && cluster_host(cluster, node)->powered)
    virtual_machine_vanish(cluster, index, EVENT_HOST_RETURNED, effects);
  protected_network_look_soon(cluster, index, effects);
  assert(vm->host == node);
}

void virtual_machine_vanish(struct cluster *cluster, uint32_t index, enum event_kind why,
                            struct effects *effects) {
  assert(why == EVENT_HOST_CRASHED || why == EVENT_GUEST_CRASHED || why == EVENT_HOST_RETURNED);
  move(cluster, index, why, effects);
  assert(cluster_vm(cluster, index)->executing == 0);
}

/* True where the event takes a running machine away from VmState 2 (T13). */
static bool leaves_online(enum event_kind kind) {
  return kind == EVENT_GUEST_SAVE || kind == EVENT_GUEST_SHUT_DOWN ||
         kind == EVENT_GUEST_TURN_OFF || kind == EVENT_GUEST_CRASHED;
}

/* ShutdownAction 1: the guest is off, and the cluster did not ask for it (MIG-087); or it did so
 * because of an application in it. */
static bool fails_by_shutdown(const struct cluster *cluster, const struct vm *vm,
                              enum event_kind kind) {
  bool stops = kind == EVENT_GUEST_STOPPED || kind == EVENT_GUEST_TURN_OFF;
  return stops && vm->resource != CLUSTER_NONE &&
         (vm->fails_when_shut_down || application_monitoring_recovers(cluster, vm) ||
          vm_persistence_wants_restart(cluster, vm)) &&
         cluster_resource(cluster, vm->resource)->goal != GOAL_OFFLINE &&
         !group_move_waits(cluster, vm->group) &&
         resource_can(cluster, vm->resource, RESOURCE_TRIGGER_FAULTED);
}

/* The cluster waits for resources of the role to go offline: a VM that started now would be in the
 * way. */
static bool group_is_stopping(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  return group_move_waits(cluster, index) || group->destroyed || group->preemptor != CLUSTER_NONE;
}

static bool start_is_possible(const struct cluster *cluster, const struct vm *vm,
                              struct effects *effects) {
  if (!cluster_host(cluster, vm->host)->powered)
    return effects_refuse(effects, WIN32_HOST_NODE_NOT_AVAILABLE);
  if (vm->configuration != CLUSTER_NONE &&
      cluster_resource(cluster, vm->configuration)->state != RESOURCE_ONLINE)
    return effects_refuse(effects, WIN32_INVALID_STATE); /* not registered with the host */
  if (vm->resource != CLUSTER_NONE &&
      !dependency_holds(cluster, vm->resource,
                        dependency_in_state(cluster, vm->group, resource_is_online)))
    return effects_refuse(effects, WIN32_INVALID_STATE); /* nor are its disks there */
  if (vm->group != CLUSTER_NONE && group_is_stopping(cluster, vm->group))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (vm->memory > host_usage_free_memory(cluster, vm->host))
    return effects_refuse(effects, WIN32_NOT_ENOUGH_MEMORY);
  return true;
}

/* What a guest cannot do without its disks; a machine that is Paused-Critical waits for them. */
static bool needs_storage(enum event_kind kind) {
  return kind == EVENT_GUEST_START || kind == EVENT_GUEST_SAVE || kind == EVENT_GUEST_RESUME;
}

bool virtual_machine_act(struct cluster *cluster, const struct event *event,
                         struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, event->subject);
  if (find_move(vm->state, event->kind) == MOVE_COUNT || failed_start_is_under_way(cluster, vm))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (vm_hang_withholds(vm, event->kind))
    return true;
  if (event->kind == EVENT_GUEST_TURN_OFF && vm->worker_hung)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (event->kind == EVENT_GUEST_CRASHED && vm->migration.phase == MIGRATION_OWNED)
    (void)vm_migration_lose_guest(cluster, event->subject, effects); /* it fails where it is now */
  if (vm_migration_in_move(cluster, event->subject)) {
    if (event->kind != EVENT_GUEST_CRASHED) /* a stopped guest cannot act */
      return effects_refuse(effects, WIN32_INVALID_STATE);
    return vm_migration_lose_guest(cluster, event->subject, effects);
  }
  if (event->kind == EVENT_GUEST_PAUSE && vm_migration_active(vm->migration.phase) &&
      cluster->switches[SWITCH_PAUSE_DURING_MIGRATION] != 0)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (event->kind == EVENT_GUEST_START && !start_is_possible(cluster, vm, effects))
    return false;
  if (event->kind == EVENT_GUEST_START &&
      (compatibility_of_host(cluster, event->subject, vm->host) != MIGRATION_CAUSE_NONE ||
       start_storage_of_vm(cluster, event->subject) != START_STORAGE_READY))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (needs_storage(event->kind) && !storage_reached_by(cluster, vm, vm->host))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (event->kind == EVENT_GUEST_START && vm->group != CLUSTER_NONE)
    group_found_running(cluster, vm->group, effects);
  if (event->kind == EVENT_GUEST_PAUSE)
    vm_migration_lose_to_pause(cluster, event->subject, effects);
  if (leaves_online(event->kind))
    vm_migration_lose_machine(cluster, event->subject, effects);
  vm_persistence_follow(cluster, event->subject, event->kind, effects);
  bool fails = event->kind == EVENT_GUEST_CRASHED || fails_by_shutdown(cluster, vm, event->kind);
  move(cluster, event->subject, event->kind, effects);
  if (fails && vm->resource != CLUSTER_NONE && node_takes_part(cluster, vm->host)) {
    resource_move_to(cluster, vm->resource, RESOURCE_TRIGGER_FAULTED, effects); /* R5, R9, R10 */
    return true;
  }
  virtual_machine_reflect(cluster, event->subject, effects);
  return true;
}

/* A machine of a level without resiliency, or one that just starts, saves or shuts down, does not
 * outlive the loss (docs/fidelity.md "storage"). */
bool virtual_machine_lose_storage(struct cluster *cluster, uint32_t index,
                                  struct effects *effects) {
  struct vm *vm = cluster_vm(cluster, index);
  bool does_io = virtual_machine_has_partition(vm->state) && vm->state != VM_PAUSED &&
                 vm->state != VM_PAUSING && !vm_migration_stands_still(vm->migration.phase);
  if (!does_io)
    return false;
  if (!functional_level(cluster->level)->resilient ||
      hardware_is_set(cluster, hardware_of_vm(index), HW_VM_CRITICAL_ACTION) ||
      find_move(vm->state, EVENT_STORAGE_LOST) == MOVE_COUNT) {
    effects_follow_up(effects, EVENT_GUEST_CRASHED, index, 0);
    return true;
  }
  vm_migration_lose_to_pause(cluster, index, effects);
  move(cluster, index, EVENT_STORAGE_LOST, effects);
  set_critical(vm, index, true, effects);
  return true;
}

bool virtual_machine_regain_storage(struct cluster *cluster, uint32_t index,
                                    struct effects *effects) {
  if (!cluster_vm(cluster, index)->critical)
    return false;
  move(cluster, index, EVENT_STORAGE_BACK, effects);
  return true;
}

/* AutomaticCriticalErrorActionTimeout is over: the host turns it off, and its resource fails. */
bool virtual_machine_give_up(struct cluster *cluster, const struct event *event,
                             struct effects *effects) {
  struct event crash = {.kind = EVENT_GUEST_CRASHED, .subject = event->subject};
  if (!cluster_vm(cluster, event->subject)->critical)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  return virtual_machine_act(cluster, &crash, effects);
}

bool virtual_machine_set_offline_action(struct cluster *cluster, const struct event *event,
                                        struct effects *effects) {
  struct vm *vm = cluster_vm(cluster, event->subject);
  if (event->argument > OFFLINE_SHUT_DOWN_FORCED)
    return effects_refuse(effects, WIN32_INVALID_DATA);
  effects_change(effects, PROPERTY_VM_OFFLINE_ACTION, event->subject, vm->offline_action,
                 event->argument);
  vm->offline_action = (enum offline_action)event->argument;
  return true;
}

bool virtual_machine_set_shutdown_action(struct cluster *cluster, const struct event *event,
                                         struct effects *effects) {
  struct vm *vm = cluster_vm(cluster, event->subject);
  if (event->argument > 1)
    return effects_refuse(effects, WIN32_INVALID_DATA);
  effects_change(effects, PROPERTY_VM_SHUTDOWN_ACTION, event->subject, vm->fails_when_shut_down,
                 event->argument);
  vm->fails_when_shut_down = event->argument == 1;
  return true;
}

bool virtual_machine_set_next_offline_action(struct cluster *cluster, const struct event *event,
                                             struct effects *effects) {
  struct vm *vm = cluster_vm(cluster, event->subject);
  /* mscs/clusctl-resource-vm-set-next-offline-action: 0..3 */
  if (event->argument > OFFLINE_SHUT_DOWN_FORCED)
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  enum offline_action before =
      vm->next_offline_action_set ? vm->next_offline_action : vm->offline_action;
  effects_change(effects, PROPERTY_VM_NEXT_OFFLINE_ACTION, event->subject, before, event->argument);
  vm->next_offline_action_set = true;
  vm->next_offline_action = (enum offline_action)event->argument;
  return true;
}
