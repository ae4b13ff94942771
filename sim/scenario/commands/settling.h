#ifndef SIM_SCENARIO_COMMANDS_SETTLING_H
#define SIM_SCENARIO_COMMANDS_SETTLING_H
/* The condition of `await settled`, and the texts about a cluster that has not settled. */
#include "sim/requests/world.h"
#include "sim/scenario/language/words.h"
#include "sim/text/text.h"

/* A world_condition.  Its context is the `busy` of world_is_quiet(). */
bool settling_is_over(const struct world *world, void *context);

/* Appends what is pending in a cluster that has not settled. */
void settling_describe(const struct world *world, struct text *text);

/* Appends a note for an assertion that holds, if the cluster has yet to act on a fault. */
void settling_note_early_pass(const struct world *world, const struct words *assertion,
                              struct text *note);

#endif
