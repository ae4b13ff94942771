#ifndef SIM_REQUESTS_MIGRATION_OUTCOME_H
#define SIM_REQUESTS_MIGRATION_OUTCOME_H
/* How a live migration ended.  Its phase does not tell: an attempt that was lost with its source
 * ends in the phase None, as a success does. */
#include "sim/requests/world.h"

/* The outcome of the VM's latest attempt, as the view v_migration has it. */
enum migration_outcome world_migration_outcome(const struct world *world, uint32_t vm);

static inline bool migration_has_failed(enum migration_outcome outcome) {
  return outcome == MIGRATION_OUTCOME_FAILED || outcome == MIGRATION_OUTCOME_LOST;
}

#endif
