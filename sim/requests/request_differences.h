#ifndef SIM_REQUESTS_REQUEST_DIFFERENCES_H
#define SIM_REQUESTS_REQUEST_DIFFERENCES_H
/* Finds the drains, moves and starts that the model accepts, although MS-CMRP refuses them or gives
 * them another outcome (differences.def).  The cluster's own steps, such as the drains of a
 * shutdown or of Cluster-Aware Updating, are not requests and do not come here. */
#include "sim/requests/world_differences.h"

/* The difference that the request meets if it is accepted, or DIFFERENCE_COUNT.  Ask before it is
 * applied. */
enum difference request_difference(const struct cluster *cluster, const struct event *event);

/* Meets the flags of a request that the cluster's level lacks. */
void request_meet_newer_flags(struct world *world, const struct event *event);

#endif
