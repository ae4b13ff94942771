#ifndef SIM_ENGINE_LOGGED_TIMES_H
#define SIM_ENGINE_LOGGED_TIMES_H
/* Adds the figures that the model does not know to live migration log entries: the brownout,
 * blackout and total durations, the number of passes and the remaining pages. */
#include "sim/engine/engine.h"

/* Replaces a migration entry with its timed variant. Leaves other entries unchanged. */
void logged_times_add(const struct engine *engine, struct logged *entry);

#endif
