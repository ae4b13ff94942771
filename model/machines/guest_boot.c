#include "model/machines/guest_boot.h"
#include "model/groups/group_set.h"
#include "model/hardware/automatic_action.h"
#include "model/hardware/disk_growth.h"
#include "model/hardware/hardware.h"
#include "model/hardware/hardware_rows.h"
#include "model/hardware/vm_memory.h"
#include "model/machines/failed_start.h"
#include "model/machines/virtual_machine.h"
#include "model/nodes/node.h"

/* Without an automatic start, only the VM's state shows that its stop action has run. */
static bool has_stopped_with_host(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  bool is_saved = vm->state == VM_SAVING || vm->state == VM_SUSPENDED;
  if (vm->state == VM_UNKNOWN)
    return true;
  if (automatic_stop_action(cluster, index) != (is_saved ? AUTOMATIC_SAVE : AUTOMATIC_SHUT_DOWN))
    return false;
  return automatic_start_action(cluster, index) == AUTOMATIC_NOTHING
             ? !cluster_host(cluster, vm->host)->powered
             : hardware_is_set(cluster, hardware_of_vm(index), HW_VM_STARTS_WITH_HOST);
}

static bool guest_is_starting(const struct vm *vm) {
  return vm->state == VM_ENABLED ? vm->booting
                                 : vm->state == VM_STARTING || vm->state == VM_RESUMING;
}

bool guest_is_wanted(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  if (vm->deleted)
    return false;
  if (vm->state == VM_PAUSING || vm->state == VM_PAUSED) /* a full volume is critical too */
    return vm->critical || hardware_is_set(cluster, hardware_of_vm(index), HW_VM_UNWRITTEN);
  if (vm->state == VM_ENABLED || guest_is_starting(vm))
    return true;
  return vm->resource != CLUSTER_NONE ? cluster_resource(cluster, vm->resource)->persistent_online
                                      : has_stopped_with_host(cluster, index);
}

struct guest_standing guest_standing_at_beginning(const struct cluster *cluster, uint32_t index) {
  return (struct guest_standing){.counts = guest_is_wanted(cluster, index),
                                 .in_first_start = cluster_vm(cluster, index)->booting};
}

static bool guest_fails_to_start(const struct cluster *cluster, const struct vm *vm) {
  if (virtual_machine_has_partition(vm->state))
    return vm->state == VM_STARTING && vm->worker_hung;
  bool waits_for_lost_node =
      vm->resource != CLUSTER_NONE && !node_takes_part(cluster, vm->host) &&
      cluster_resource(cluster, vm->resource)->state == RESOURCE_ONLINE_PENDING;
  return waits_for_lost_node || failed_start_is_under_way(cluster, vm) ||
         (vm->configuration != CLUSTER_NONE &&
          cluster_resource(cluster, vm->configuration)->state == RESOURCE_FAILED);
}

bool guest_has_outage(const struct cluster *cluster, uint32_t index,
                      struct guest_standing *standing) {
  const struct vm *vm = cluster_vm(cluster, index);
  if (standing->counts && !standing->in_first_start)
    return !guest_is_up(vm);
  bool fails = guest_fails_to_start(cluster, vm);
  bool has_started = standing->in_first_start || fails;
  standing->in_first_start = guest_is_starting(vm) && !fails;
  standing->counts = standing->counts || guest_is_up(vm) ||
                     (has_started && !standing->in_first_start && guest_is_wanted(cluster, index));
  return standing->counts && (standing->in_first_start ? vm->executing == 0 : !guest_is_up(vm));
}

static void set_booting(struct cluster *cluster, uint32_t index, bool booting,
                        struct effects *effects) {
  struct vm *vm = cluster_vm(cluster, index);
  effects_change(effects, PROPERTY_VM_BOOTING, index, vm->booting, booting);
  vm->booting = booting;
  if (vm->group != CLUSTER_NONE && cluster_group(cluster, vm->group)->set != CLUSTER_NONE)
    group_set_review(cluster, cluster_group(cluster, vm->group)->set, effects); /* GRP-009 */
}

void guest_boot_follow(struct cluster *cluster, uint32_t index, enum order_kind order,
                       struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, index);
  if (order == ORDER_BOOT_GUEST)
    set_booting(cluster, index, true, effects);
  else if (vm->booting && !virtual_machine_has_guest(vm->state))
    set_booting(cluster, index, false, effects);
}

bool guest_boot_finish(struct cluster *cluster, const struct event *event,
                       struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, event->subject);
  if (vm->state != VM_ENABLED || !vm->booting)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  set_booting(cluster, event->subject, false, effects);
  if (hardware_is_used(cluster)) {
    vm_memory_follow(cluster, event->subject, effects);
    disk_growth_follow(cluster, event->subject, effects);
  }
  return true;
}
