#ifndef SIM_SCENARIO_COMMANDS_IMPOSSIBLE_VALUE_H
#define SIM_SCENARIO_COMMANDS_IMPOSSIBLE_VALUE_H
/* Finds a value after `not` or `never` that its property can never have, as in "check group web
 * State not Faild".  Such a check would always pass.  Elsewhere a misspelt value fails the check.
 *
 * A host that a later line of scenario->file declares is a possible value.  So is any number on
 * a real cluster. */
#include "sim/scenario/language/scenario_state.h"

/* Returns false, and sets the scenario's error, if the check has such a value. */
bool impossible_value_is_absent(struct scenario *scenario, const struct words *check);

/* The same, but in a lab the error becomes a note, and the function returns true. */
bool impossible_value_refuse(struct scenario *scenario, const struct words *check);

#endif
