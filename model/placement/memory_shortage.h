#ifndef MODEL_PLACEMENT_MEMORY_SHORTAGE_H
#define MODEL_PLACEMENT_MEMORY_SHORTAGE_H
/* Tracks VMs that failed for lack of host memory. StatusInformation reports it from 2012 on
 * (mscs/resources-statusinformation), and the VM starts when memory is free (docs/fidelity.md
 * "memory-shortage"). */
#include "model/state/effects.h"

/* The only function that changes short_of_memory. */
void memory_shortage_set(struct cluster *cluster, uint32_t resource, bool is_short,
                         struct effects *effects);

/* Whether the group's VM lacks memory and has used up its restarts and failovers. */
bool memory_shortage_waits(const struct cluster *cluster, uint32_t group);

#endif
