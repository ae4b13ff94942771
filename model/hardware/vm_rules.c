#include "model/hardware/vm_rules.h"
#include "model/hardware/automatic_action.h"
#include "model/machines/vm_settings.h"

static uint64_t before(const struct cluster *cluster, const struct event *edit,
                       enum hardware_item setting) {
  return hardware_number(cluster, hardware_of_vm(edit->subject), setting);
}

static uint64_t after(const struct cluster *cluster, const struct event *edit,
                      enum hardware_item setting) {
  return hardware_edit_result(cluster, edit, hardware_of_vm(edit->subject), setting);
}

static struct hardware_refusal invalid(const char *reason) {
  return (struct hardware_refusal){WIN32_INVALID_PARAMETER, HW_NOTHING, reason};
}

static struct hardware_refusal check_memory(const struct cluster *cluster, const struct event *edit,
                                            const struct vm *vm) {
  uint64_t startup = after(cluster, edit, HW_VM_MEMORY_STARTUP);
  uint64_t minimum = after(cluster, edit, HW_VM_MEMORY_MINIMUM);
  uint64_t maximum = after(cluster, edit, HW_VM_MEMORY_MAXIMUM);
  if (vm != NULL && startup != before(cluster, edit, HW_VM_MEMORY_STARTUP) &&
      vm_settings_is_about_to_start(cluster, vm))
    return (struct hardware_refusal){WIN32_INVALID_STATE, HW_NOTHING,
                                     "the cluster is starting the virtual machine"};
  if (startup == 0 && vm != NULL)
    startup = vm->memory;
  if (after(cluster, edit, HW_VM_DYNAMIC_MEMORY) != 0 && startup != 0 &&
      (minimum > startup || startup > maximum))
    return invalid("the startup memory must be between the minimum and the maximum");
  if (vm != NULL && vm->state != VM_DISABLED &&
      (minimum > before(cluster, edit, HW_VM_MEMORY_MINIMUM) ||
       maximum < before(cluster, edit, HW_VM_MEMORY_MAXIMUM)))
    return (struct hardware_refusal){
        WIN32_INVALID_STATE, HW_NOTHING,
        "the virtual machine must be off to raise the minimum or lower the maximum"};
  return (struct hardware_refusal){WIN32_SUCCESS, HW_NOTHING, NULL};
}

struct hardware_refusal vm_rules_check(const struct cluster *cluster, const struct event *edit,
                                       const struct vm *vm) {
  uint64_t stop = after(cluster, edit, HW_VM_STOP_ACTION); /* not OFF: its default is computed */
  if (vm != NULL && vm->state != VM_DISABLED && stop <= AUTOMATIC_SHUT_DOWN &&
      stop != automatic_stop_action(cluster, edit->subject))
    return (struct hardware_refusal){WIN32_INVALID_STATE, HW_VM_STOP_ACTION,
                                     "the virtual machine must be off"};
  if (after(cluster, edit, HW_VM_PROCESSOR_RESERVE) > after(cluster, edit, HW_VM_PROCESSOR_MAXIMUM))
    return invalid("the processor reserve must not exceed the maximum");
  if (after(cluster, edit, HW_VM_GENERATION) == 2 && cluster->level < LEVEL_WS2012R2)
    return invalid("generation 2 needs Windows Server 2012 R2 or later");
  if (after(cluster, edit, HW_VM_TPM) != 0) {
    if (after(cluster, edit, HW_VM_GENERATION) != 2)
      return invalid("a TPM needs a virtual machine of generation 2");
    if (after(cluster, edit, HW_VM_KEY_PROTECTOR) == 0)
      return invalid("a TPM needs a key protector (Set-VMKeyProtector -NewLocalKeyProtector)");
  }
  return check_memory(cluster, edit, vm);
}
