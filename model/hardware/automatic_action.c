#include "model/hardware/automatic_action.h"
#include "model/hardware/hardware.h"
#include "model/machines/virtual_machine.h"

enum automatic_start automatic_start_action(const struct cluster *cluster, uint32_t vm) {
  uint64_t action = hardware_number(cluster, hardware_of_vm(vm), HW_VM_START_ACTION);
  return action > AUTOMATIC_START ? AUTOMATIC_START_IF_RUNNING : (enum automatic_start)action;
}

enum automatic_stop automatic_stop_action(const struct cluster *cluster, uint32_t vm) {
  uint64_t action = hardware_number(cluster, hardware_of_vm(vm), HW_VM_STOP_ACTION);
  return action > AUTOMATIC_SHUT_DOWN ? AUTOMATIC_SAVE : (enum automatic_stop)action;
}

bool automatic_actions_apply(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  uint32_t owner = hardware_of_vm(index);
  return vm->group == CLUSTER_NONE && !vm->reserved &&
         (hardware_is_set(cluster, owner, HW_VM_START_ACTION) ||
          hardware_is_set(cluster, owner, HW_VM_START_DELAY) ||
          hardware_is_set(cluster, owner, HW_VM_STOP_ACTION));
}

bool automatic_start_is_due(const struct cluster *cluster, uint32_t vm) {
  if (!automatic_actions_apply(cluster, vm))
    return false;
  enum automatic_start action = automatic_start_action(cluster, vm);
  return action == AUTOMATIC_START ||
         (action == AUTOMATIC_START_IF_RUNNING &&
          virtual_machine_has_partition(cluster_vm(cluster, vm)->state));
}

bool automatic_action_host_stopped(struct cluster *cluster, uint32_t vm, struct effects *effects) {
  return automatic_start_is_due(cluster, vm) &&
         hardware_put(cluster, hardware_of_vm(vm), HW_VM_STARTS_WITH_HOST, true, effects);
}

bool automatic_action_host_started(struct cluster *cluster, uint32_t vm, struct effects *effects) {
  if (!hardware_is_set(cluster, hardware_of_vm(vm), HW_VM_STARTS_WITH_HOST))
    return false;
  if (automatic_actions_apply(cluster, vm) &&
      !virtual_machine_has_partition(cluster_vm(cluster, vm)->state))
    effects_order(effects, ORDER_AWAIT_AUTOMATIC_START, vm);
  return hardware_put(cluster, hardware_of_vm(vm), HW_VM_STARTS_WITH_HOST, false, effects);
}
