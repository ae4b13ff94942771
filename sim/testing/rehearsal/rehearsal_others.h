#ifndef SIM_TESTING_REHEARSAL_REHEARSAL_OTHERS_H
#define SIM_TESTING_REHEARSAL_REHEARSAL_OTHERS_H
/* The rule that a node may be taken down only while all others are Up. It judges the act, so it
 * also holds if quorum happens to survive. */
#include "sim/testing/rehearsal/rehearsal_judge.h"

/* Adds a finding or a note if the request breaks the rule now. */
void rehearsal_others_judge(struct rehearsal_judge *judge, const struct cluster *cluster,
                            const struct takedown *request);

#endif
