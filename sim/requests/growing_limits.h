#ifndef SIM_REQUESTS_GROWING_LIMITS_H
#define SIM_REQUESTS_GROWING_LIMITS_H
/* With the limits of Windows a world reserves 147 MB.  The lab page keeps four, and a browser may
 * have to commit all of that; a question of `whatif` keeps eight.  So they start with small limits,
 * and repeat their commands with larger ones long before the limits could refuse anything.  Limits
 * have no other effect on a run. */
#include "sim/requests/world.h"

struct cluster_limits growing_limits_first(void);

/* Raises each limit that is more than half used, up to that of Windows.  Returns whether it did.
 * One request never needs the other half; a line with many requests may, and is run again. */
bool growing_limits_raise(struct cluster_limits *limits, const struct world *world);

/* The same for many large worlds: doubles each limit of which more than seven eighths are used. */
bool growing_limits_double(struct cluster_limits *limits, const struct world *world);

#endif
