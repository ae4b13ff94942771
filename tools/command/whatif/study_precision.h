#ifndef TOOLS_COMMAND_WHATIF_STUDY_PRECISION_H
#define TOOLS_COMMAND_WHATIF_STUDY_PRECISION_H
/* --precision: trials are added until the headline is known well enough.  They are looked at after
 * 200, 400, 800, ... of them, and the looks ask how wide the interval is, never whether a
 * difference is significant: so its 95 % stay true. */
#include "sim/whatif/findings.h"

/* How many trials there are at the next look; the same number where this was the last one. */
size_t study_precision_next(size_t trials);

/* Half the width of the widest interval between arms, or of the only arm's, in percentage points.
 */
double study_precision_of(const struct findings *findings);
bool study_precision_is_reached(const struct findings *findings, double points);

/* False, with a sentence, for a study whose headline has no such interval. */
bool study_precision_is_possible(const struct study *study);

#endif
