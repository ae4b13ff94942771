#ifndef SIM_SCENARIO_CMDLETS_HYPERV_MOVE_DESTINATIONS_H
#define SIM_SCENARIO_CMDLETS_HYPERV_MOVE_DESTINATIONS_H
/* Reads from the parameters of Move-VMStorage and Move-VM where each file of the VM goes. */
#include "model/machines/vm_move.h"
#include "sim/scenario/cmdlets/hyperv/hardware_cmdlet.h"

/* Whether a parameter names a destination for files. */
bool move_destinations_given(const struct cmdlet *cmdlet);

/* Adds the folders and disks to the move that the edit creates.  Reports an error if it fails. */
bool move_destinations_add(struct cmdlet *cmdlet, struct hardware_edit *edit,
                           const struct vm_move *move);

#endif
