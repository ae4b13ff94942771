#ifndef SIM_ENGINE_SKIPPED_RETRIES_H
#define SIM_ENGINE_SKIPPED_RETRIES_H
/* Skips the retries of stranded roles in the trials of studies.  A VM for which no host has room
 * causes about 140 steps an hour, which would be nearly all the work of a simulated year.
 *
 * A timer that is skipped stays armed, but is parked beyond the end of time.  Only an event can
 * make room, so each event first gives all parked timers their next regular turn.  The role is
 * then judged again, and no verdict about it is kept. */
#include "sim/engine/engine.h"

/* Skips the retries that are due after this time. */
void skipped_retries_begin(struct engine *engine, uint64_t after);

/* Whether attempts to start this group may be skipped now. */
bool skipped_retries_apply_to(const struct engine *engine, uint32_t group);

/* For a timer that is due.  Returns true if it was parked, and must not run. */
bool skipped_retries_park(struct engine *engine, uint32_t timer);

/* Call this before each event while timers are parked. */
void skipped_retries_resume(struct engine *engine);

/* When an armed timer is due.  For a parked one, that is its next regular turn. */
uint64_t skipped_retries_due_time(const struct engine *engine, uint32_t timer);

#endif
