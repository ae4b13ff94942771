#ifndef SIM_SCENARIO_COMMANDS_MISTAKEN_WORDS_H
#define SIM_SCENARIO_COMMANDS_MISTAKEN_WORDS_H
/* Words that are right in one command and are often typed in another, as in "fault node". They are
 * not accepted, because labs and studies recognise a line by its words. */
#include "sim/scenario/language/scenario_state.h"

/* If the scenario's error is at such a word of `line`, appends the corrected line to the error. */
void mistaken_word_suggest(struct scenario *scenario, const char *line);

#endif
