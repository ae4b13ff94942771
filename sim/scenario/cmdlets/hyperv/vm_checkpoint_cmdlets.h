#ifndef SIM_SCENARIO_CMDLETS_HYPERV_VM_CHECKPOINT_CMDLETS_H
#define SIM_SCENARIO_CMDLETS_HYPERV_VM_CHECKPOINT_CMDLETS_H
#include "sim/scenario/cmdlets/cmdlet.h"

/* For Remove-VM: deletes the checkpoints of the VM of -Name, if that VM can be removed.  Returns
 * false after an error. */
bool cmdlet_merge_before_removal(struct cmdlet *cmdlet);

#endif
