#ifndef SIM_REQUESTS_PLACEMENT_DIFFERENCES_H
#define SIM_REQUESTS_PLACEMENT_DIFFERENCES_H
/* Finds the roles that Windows would put on another node (differences.def).  No request causes
 * these differences, so they are looked for while time passes. */
#include "sim/requests/world_state.h"

/* Examines the failovers of the last instant, whose first log entry has the number `first`. */
void placement_differences_in_log(struct world *world, uint64_t first);

/* Examines the present state, which lasts until the time `until`. */
void placement_differences_of_sites(struct world *world, uint64_t until);

#endif
