#ifndef SIM_TESTING_REHEARSAL_REHEARSAL_FINDING_H
#define SIM_TESTING_REHEARSAL_REHEARSAL_FINDING_H
/* The parts that the judge's findings and notes share. */
#include "sim/planning/whatif/wording.h"
#include "sim/testing/rehearsal/rehearsal_judge.h"

enum { FINDING_NAMES_MAX = 4 };

/* The time since the command started, as "+20 min 11 s". */
struct phrase finding_time(const struct rehearsal_judge *judge, uint64_t at);

/* Begins a finding with the setbacks of `node`, which may be CLUSTER_NONE, and the time `at`.
 * Returns NULL if the run has a finding already, because later ones mostly follow from it. */
struct text *finding_begin(struct rehearsal_judge *judge, uint32_t node, uint64_t at);

/* `place` may be empty. */
void finding_end_sentence(struct text *text, const char *place);

/* Appends a line such as "+11 s  The drain of HV1 failed." */
void finding_add_setback(const struct rehearsal_judge *judge, const char *request, uint32_t node,
                         const struct setback *setback, struct text *text);

#endif
