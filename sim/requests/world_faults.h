#ifndef SIM_REQUESTS_WORLD_FAULTS_H
#define SIM_REQUESTS_WORLD_FAULTS_H
/* Tells which of a world's faults have not happened.  world.h has the functions that inject them.
 */
#include "sim/engine/unmet_faults.h"
#include "sim/requests/world.h"

/* The number of the last fault that was queued or staged; 0 before the first. */
uint32_t world_faults_numbered(const struct world *world);

/* See unmet_faults_next(). */
bool world_next_unmet_fault(const struct world *world, uint32_t *position,
                            struct unmet_fault *found);

/* How many faults could not be followed, because UNMET_LISTED_MAX others were unmet already. */
uint32_t world_unlisted_faults(const struct world *world);

/* Changes whenever a fault with mean= happens. */
uint32_t world_random_faults(const struct world *world);

#endif
