#ifndef SIM_ENGINE_SHUTDOWN_TIMERS_H
#define SIM_ENGINE_SHUTDOWN_TIMERS_H
/* The timers of a host's planned shutdown.  Each takes the place of a queued fault, so that hosts
 * that never shut down need no timer, and so that it follows its host to another view.  Whoever
 * schedules a shutdown checks that one more fault can be queued. */
#include "sim/engine/engine.h"

void shutdown_timers_carry_out(struct engine *engine, const struct order *order);

#endif
