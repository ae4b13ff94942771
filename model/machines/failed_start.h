#ifndef MODEL_MACHINES_FAILED_START_H
#define MODEL_MACHINES_FAILED_START_H
/* The cluster starts a VM that its host cannot run.  The VM stays off, while its resource is
 * OnlinePending, OfflinePending, and then Failed (docs/fidelity/vms.md "failed-start"). */
#include "model/state/effects.h"

/* Call this to bring the resource of a VM online.  Returns false, and changes nothing, if the host
 * can start the VM. */
bool failed_start_begin(struct cluster *cluster, uint32_t vm, struct effects *effects);

/* Fails the start of a configuration resource whose node cannot open the VM's files. */
void failed_start_of_configuration(struct cluster *cluster, uint32_t resource,
                                   struct effects *effects);

bool failed_start_is_under_way(const struct cluster *cluster, const struct vm *vm);

/* Event handler, see event.def. */
bool failed_start_advance(struct cluster *cluster, const struct event *event,
                          struct effects *effects);

#endif
