#ifndef TOOLS_COMMAND_WHATIF_STUDY_PRECISION_H
#define TOOLS_COMMAND_WHATIF_STUDY_PRECISION_H
/* --precision adds trials until the interval of the headline measure is narrow enough.  It is
 * checked after 200, 400, 800, ... trials.  Stopping on width, never on significance, preserves
 * the 95 % confidence level. */
#include "sim/planning/whatif/findings.h"

/* The number of trials at the next check; `trials` itself if the limit is reached. */
size_t study_precision_next(size_t trials);

/* Half the width of the widest interval between arms, or of the only arm's, in percentage points.
 */
double study_precision_of(const struct findings *findings);
bool study_precision_is_reached(const struct findings *findings, double points);

/* Prints an error and returns false unless the study is random and its headline measure is a
 * share. */
bool study_precision_is_possible(const struct study *study);

#endif
