#ifndef SIM_SCENARIO_REAL_CLUSTER_NEEDED_WITNESS_H
#define SIM_SCENARIO_REAL_CLUSTER_NEEDED_WITNESS_H
/* Asks a real cluster whether it would lose quorum without its witness. */
#include "sim/scenario/reading/object_access.h"

/* Whether this resource or group can stop now. Returns ERROR_CLUSTER_NO_QUORUM if it is or has a
 * witness whose vote is needed, the status of a failed read, or 0. */
uint32_t needed_witness_refusal(struct scenario *scenario, enum control_object kind,
                                const char *name);

#endif
