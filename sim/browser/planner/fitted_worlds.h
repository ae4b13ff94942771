#ifndef SIM_BROWSER_PLANNER_FITTED_WORLDS_H
#define SIM_BROWSER_PLANNER_FITTED_WORLDS_H
/* A question keeps several worlds, and with the limits of Windows each reserves 147 MB.  Here
 * all worlds get limits that fit the inventory.  A question that comes near one of them is
 * abandoned, and asked again with larger limits, so no answer depends on them. */
#include <stdbool.h>

/* Whether a command has come near a limit.  It serves as the `stop` of a question. */
bool fitted_worlds_are_outgrown(void *context);

/* Gives later worlds the larger limits.  No earlier world may be used again. */
void fitted_worlds_grow(void);

#endif
