#ifndef SIM_REQUESTS_WORLD_PLANNING_H
#define SIM_REQUESTS_WORLD_PLANNING_H
/* Changes that what-if questions make to a world in memory.  They are not events, so they must not
 * be made to a world that has a database. */
#include "sim/requests/world.h"

/* From now on a live migration copies memory at least once while the guest runs, even if all of it
 * would fit into the blackout.  Copies of the world do not inherit this, and world_restore() does
 * not change it. */
void world_require_live_pass(struct world *world);

void world_add_host_memory(struct world *world, uint32_t node, uint64_t bytes);

#endif
