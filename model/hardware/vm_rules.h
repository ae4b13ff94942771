#ifndef MODEL_HARDWARE_VM_RULES_H
#define MODEL_HARDWARE_VM_RULES_H
/* The rules that relate several settings of a VM. */
#include "model/hardware/hardware_edit.h"

/* Checks the result of an EDIT_VM_HARDWARE.  `vm` is NULL if the VM's state does not matter. */
struct hardware_refusal vm_rules_check(const struct cluster *cluster, const struct event *edit,
                                       const struct vm *vm);

#endif
