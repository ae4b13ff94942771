#ifndef SIM_SCENARIO_CMDLETS_HYPERV_SWITCH_CMDLETS_H
#define SIM_SCENARIO_CMDLETS_HYPERV_SWITCH_CMDLETS_H
/* What other cmdlets need of virtual switches.  A function that fails has reported the error. */
#include "sim/scenario/cmdlets/hyperv/hardware_cmdlet.h"

/* The host's switch with this name, or CLUSTER_NONE. */
uint32_t cmdlet_switch(struct cmdlet *cmdlet, uint32_t host, const char *name);

/* See world_edit_switch(). */
bool cmdlet_apply_switch_edit(struct cmdlet *cmdlet, const struct hardware_edit *edit,
                              uint32_t host, uint32_t device);

#endif
