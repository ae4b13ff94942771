#ifndef SIM_REQUESTS_WORLD_PLANNING_H
#define SIM_REQUESTS_WORLD_PLANNING_H
/* Changes that what-if questions make to a world in memory.  They are not events, so they must not
 * be made to a world that has a database. */
#include "sim/requests/world.h"

void world_add_host_memory(struct world *world, uint32_t node, uint64_t bytes);

/* Gives each running VM with Dynamic Memory exactly its demand, and lets it start only where that
 * is free.  A VM keeps a larger startup memory. */
void world_fix_memory_at_demand(struct world *world);

/* After this time, a role's retries are skipped while no host has room for its VM. */
void world_skip_retries(struct world *world, uint64_t after);

/* Whether that applies to this group now. */
bool world_skips_retries_of(const struct world *world, uint32_t group);

/* Turns the event log and the notifications on or off; see world_leave_unreported(). */
void world_set_reported(struct world *world, bool reported);

#endif
