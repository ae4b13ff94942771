#ifndef SIM_SCENARIO_READING_SCENARIO_WAIT_H
#define SIM_SCENARIO_READING_SCENARIO_WAIT_H
/* Waits in simulated time, or in real time for an external cluster. */
#include "sim/scenario/language/scenario_state.h"

/* Lets time pass; *met says whether the condition came to hold.  False when it was stopped. */
bool scenario_wait(struct scenario *scenario, uint64_t deadline, world_condition *condition,
                   void *context, bool *met);

#endif
