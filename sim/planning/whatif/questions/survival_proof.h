#ifndef SIM_PLANNING_WHATIF_QUESTIONS_SURVIVAL_PROOF_H
#define SIM_PLANNING_WHATIF_QUESTIONS_SURVIVAL_PROOF_H
/* Proves that every lost VM finds memory, in any order and whichever host with enough free memory
 * each VM goes to.  So the proof does not depend on the cluster's rule of placement. */
#include "sim/planning/whatif/questions/failover.h"

/* False means only that no proof was found. */
bool survival_proof_holds(const struct failover *failover);

/* The quick part of the proof, for a failover in progress: `placed` has a flag for each role, and
 * `free` is the memory that these roles have left. */
bool survival_proof_holds_for_rest(const struct failover *failover, const bool *placed,
                                   const uint64_t free[NODES_MAX]);

#endif
