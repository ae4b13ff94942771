#ifndef SIM_TRAINING_DASHBOARD_OVERVIEW_H
#define SIM_TRAINING_DASHBOARD_OVERVIEW_H
/* The present state of all objects. */
#include "sim/requests/world.h"
#include "sim/text/text.h"

/* Writes cluster, quorum, nodes, workloads, networks, cuts and volumes.  `world` may be NULL. */
void overview_put(const struct world *world, bool hides_causes, struct text *json);

#endif
