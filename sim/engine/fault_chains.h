#ifndef SIM_ENGINE_FAULT_CHAINS_H
#define SIM_ENGINE_FAULT_CHAINS_H
/* Finds the faults of one object without reading those of 8,000 others.  Each place below
 * `fault_count` is in the chain that the subject of its event selects, in ascending order.  A chain
 * also has faults of other subjects.  A link is 1 + a place, and 0 ends a chain. */
#include "sim/engine/engine.h"

/* These return a place, or CLUSTER_NONE after the last. */
static inline uint32_t fault_chains_first(const struct engine *engine, uint32_t subject) {
  return engine->fault_chains[subject % ENGINE_FAULT_CHAINS] - 1;
}

static inline uint32_t fault_chains_next(const struct engine *engine, uint32_t place) {
  return engine->faults[place].next_in_chain - 1;
}

/* Call these after a place has got its event, and before it gets another one. */
void fault_chains_add(struct engine *engine, uint32_t place);
void fault_chains_remove(struct engine *engine, uint32_t place);

/* For faults that were loaded. */
void fault_chains_rebuild(struct engine *engine);

#endif
