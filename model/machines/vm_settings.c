#include "model/machines/vm_settings.h"
#include "model/hardware/hardware.h"
#include "model/hardware/vm_memory.h"
#include "model/hardware/vm_version.h"
#include "model/machines/memory_file.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/machines/vm_move.h"
#include "model/placement/host_usage.h"
#include "model/placement/memory_promise.h"
#include "model/state/digest.h"

/* A simulator limit that keeps sums of memory sizes from overflowing. */
#define MEMORY_MAX (UINT64_C(240) << 40)

static bool can_change(const struct cluster *cluster, const struct vm *vm,
                       struct effects *effects) {
  if (!cluster_host(cluster, vm->host)->powered)
    return effects_refuse(effects, WIN32_HOST_NODE_NOT_AVAILABLE);
  bool moves = vm_migration_active(vm->migration.phase) ||
               vm_move_is_active(cluster, (uint32_t)(vm - cluster_vm(cluster, 0)));
  return !moves || effects_refuse(effects, WIN32_INVALID_STATE);
}

static bool can_leave(const struct cluster *cluster, const struct vm *vm, struct effects *effects) {
  if (!can_change(cluster, vm, effects))
    return false;
  return (vm->group == CLUSTER_NONE && !virtual_machine_has_partition(vm->state)) ||
         effects_refuse(effects, WIN32_INVALID_STATE);
}

uint32_t vm_settings_name_refusal(const struct cluster *cluster, uint32_t vm, const char *name) {
  if (object_name_check(name, GROUP_NAME_UNITS_MAX) != NULL)
    return WIN32_INVALID_PARAMETER;
  uint32_t other = cluster_find(cluster, OBJECT_VM, name);
  return other == CLUSTER_NONE || other == vm ? (uint32_t)WIN32_SUCCESS
                                              : (uint32_t)WIN32_OBJECT_ALREADY_EXISTS;
}

bool vm_settings_rename(struct cluster *cluster, const struct event *event,
                        struct effects *effects) {
  assert(event->name != NULL);
  uint32_t status = vm_settings_name_refusal(cluster, event->subject, event->name);
  if (status != WIN32_SUCCESS)
    return effects_refuse(effects, status);
  if (!can_change(cluster, cluster_vm(cluster, event->subject), effects))
    return false;
  effects_change(effects, PROPERTY_VM_NAME, event->subject,
                 digest_text(DIGEST_START, cluster_name(cluster, OBJECT_VM, event->subject)),
                 digest_text(DIGEST_START, event->name));
  cluster_rename(cluster, OBJECT_VM, event->subject, event->name);
  return true;
}

bool vm_settings_is_about_to_start(const struct cluster *cluster, const struct vm *vm) {
  return vm->resource != CLUSTER_NONE &&
         cluster_resource(cluster, vm->resource)->goal == GOAL_ONLINE;
}

/* docs/fidelity/hardware.md "changing-settings" */
bool vm_settings_can_resize(const struct cluster *cluster, uint32_t vm) {
  enum { FIRST_VERSION = 62 };
  return cluster_vm(cluster, vm)->state == VM_ENABLED && vm_version(cluster, vm) >= FIRST_VERSION &&
         !hardware_is_set(cluster, hardware_of_vm(vm), HW_VM_DYNAMIC_MEMORY);
}

static bool resize_running(struct cluster *cluster, uint32_t index, uint64_t bytes,
                           struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, index);
  uint32_t owner = hardware_of_vm(index);
  uint64_t growth = bytes > vm->memory ? bytes - vm->memory : 0;
  if (bytes == vm->memory)
    return true;
  if (growth > host_usage_free_memory(cluster, vm->host))
    return effects_refuse(effects, WIN32_NOT_ENOUGH_MEMORY);
  if (!memory_file_can_grow(cluster, index, growth))
    return effects_refuse(effects, WIN32_DISK_FULL);
  if (hardware_is_set(cluster, owner, HW_VM_MEMORY_STARTUP))
    hardware_set(cluster, owner, HW_VM_MEMORY_STARTUP, bytes, effects);
  memory_file_before_resize(cluster, index);
  vm_memory_assign(cluster, index, bytes, effects);
  return true;
}

bool vm_settings_set_memory(struct cluster *cluster, const struct event *event,
                            struct effects *effects) {
  struct vm *vm = cluster_vm(cluster, event->subject);
  if (event->value == 0 || event->value > MEMORY_MAX)
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  if (!can_change(cluster, vm, effects))
    return false;
  if (vm_settings_can_resize(cluster, event->subject))
    return resize_running(cluster, event->subject, event->value, effects);
  if (event->value == vm_memory_startup(cluster, event->subject))
    return true;
  if (vm->state != VM_DISABLED || vm_settings_is_about_to_start(cluster, vm))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  uint32_t owner = hardware_of_vm(event->subject);
  if (hardware_is_set(cluster, owner, HW_VM_MEMORY_STARTUP))
    hardware_set(cluster, owner, HW_VM_MEMORY_STARTUP, event->value, effects);
  effects_change(effects, PROPERTY_VM_MEMORY, event->subject, vm->memory, event->value);
  vm->memory = event->value;
  memory_promise_update(cluster, event->subject);
  return true;
}

bool vm_settings_move(struct cluster *cluster, const struct event *event, struct effects *effects) {
  if (event->argument >= cluster->count[OBJECT_NODE] ||
      !cluster_host(cluster, event->argument)->powered)
    return effects_refuse(effects, WIN32_HOST_NODE_NOT_AVAILABLE);
  if (!can_leave(cluster, cluster_vm(cluster, event->subject), effects))
    return false;
  virtual_machine_register_on(cluster, event->subject, event->argument, effects);
  return true;
}

/* The slot and name remain for log entries that refer to them. All references are released. */
bool vm_settings_delete(struct cluster *cluster, const struct event *event,
                        struct effects *effects) {
  struct vm *vm = cluster_vm(cluster, event->subject);
  if (!can_leave(cluster, vm, effects))
    return false;
  cluster->adapters -= vm->adapter != CLUSTER_NONE;
  vm->adapter = vm->volume = CLUSTER_NONE;
  hardware_remove(cluster, hardware_of_vm(event->subject), effects);
  vm->deleted = true;
  effects_change(effects, PROPERTY_VM_DELETED, event->subject, 0, 1);
  return true;
}
