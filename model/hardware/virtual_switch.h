#ifndef MODEL_HARDWARE_VIRTUAL_SWITCH_H
#define MODEL_HARDWARE_VIRTUAL_SWITCH_H
/* Virtual switches.  A switch is external if it has an uplink, otherwise internal if the management
 * OS has an adapter on it, otherwise private. */
#include "model/state/effects.h"

/* The host's switch with this name, or CLUSTER_NONE. */
uint32_t virtual_switch_find(const struct cluster *cluster, uint32_t node, const char *name);

/* "External", "Internal" or "Private". */
const char *virtual_switch_type(const struct cluster *cluster, uint32_t device);

/* The handler of EDIT_SWITCH.  The adapters of the host's VMs follow a switch that is renamed, and
 * are disconnected from one that is removed. */
bool virtual_switch_edit(struct cluster *cluster, const struct event *event,
                         struct effects *effects);

#endif
