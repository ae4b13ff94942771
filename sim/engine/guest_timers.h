#ifndef SIM_ENGINE_GUEST_TIMERS_H
#define SIM_ENGINE_GUEST_TIMERS_H
/* Timers for starting, stopping, saving, pausing and resuming guests. */
#include "sim/engine/engine.h"

/* Executes an order for a guest. */
void guest_timers_carry_out(struct engine *engine, const struct order *order);

#endif
