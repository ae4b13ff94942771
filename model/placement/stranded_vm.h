#ifndef MODEL_PLACEMENT_STRANDED_VM_H
#define MODEL_PLACEMENT_STRANDED_VM_H
/* Finds the roles whose VM cannot start on any host, however often it is tried. */
#include "model/state/effects.h"

/* True if the group's VM is off, no host has room for it, and an attempt to start it would leave
 * all other VMs alone.  Memory that preemption would free is room. */
bool stranded_vm_has_no_room(const struct cluster *cluster, uint32_t group);

#endif
