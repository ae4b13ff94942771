#ifndef MODEL_MACHINES_REQUESTED_STOP_H
#define MODEL_MACHINES_REQUESTED_STOP_H
/* An offline request can say how a VM is to stop: turned off, saved or shut down (MS-CMRP
 * 3.1.4.2.130 and 3.1.4.2.135).  The event has that action in its value, as GROUP_MOVE_ACTION().
 * The group keeps it while the VM waits for its dependents to stop.
 *
 * `resource` is any resource that the request takes offline. */
#include "model/state/effects.h"

bool requested_stop_is_possible(const struct cluster *cluster, const struct event *request,
                                uint32_t resource);
bool requested_stop_takes_time(const struct cluster *cluster, const struct event *request,
                               uint32_t resource);

/* Stores the action of a request that was accepted, if the resource is a VM that has to stop. */
void requested_stop_remember(struct cluster *cluster, const struct event *request,
                             uint32_t resource, struct effects *effects);

/* Drops the action when the group's VM has stopped, or no longer has to. */
void requested_stop_forget(struct cluster *cluster, uint32_t group, struct effects *effects);

#endif
