#ifndef SIM_SCENARIO_COMMANDS_HISTORY_NOTE_H
#define SIM_SCENARIO_COMMANDS_HISTORY_NOTE_H
/* Explains a result of `ever` or `never` that the words of the check do not suggest. */
#include "sim/scenario/commands/course_check.h"

/* Call this when the check has been judged.  It may add to the scenario's note. */
void history_note(struct scenario *scenario, const struct words *check,
                  const struct course_sight *sight);

#endif
