#ifndef SIM_SCENARIO_COMMANDS_SETTLING_H
#define SIM_SCENARIO_COMMANDS_SETTLING_H
/* The condition of `await settled`, and the texts about a cluster that has not settled. */
#include "sim/scenario/language/scenario_state.h"

/* A world_condition.  Its context is the `busy` of world_is_quiet(). */
bool settling_is_over(const struct world *world, void *context);

/* Appends what is pending in a cluster that has not settled. */
void settling_describe(const struct world *world, struct text *text);

/* Appends a fault that the cluster has yet to act on.  Returns false if there is none. */
bool settling_describe_fault(const struct world *world, struct text *text);

/* Call this after a valid assertion.  It sets the scenario's note if the assertion holds, but the
 * cluster has yet to act on a fault. */
void settling_note_early_pass(struct scenario *scenario, const struct words *assertion);

#endif
