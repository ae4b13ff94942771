#ifndef SIM_SCENARIO_ASSERTION_NOTE_H
#define SIM_SCENARIO_ASSERTION_NOTE_H
/* Prints the `note` of struct scenario for lines that are not part of `wsfcsim run`. */
#include "sim/text/text.h"

/* Prints the note on stderr, unless it is empty, or this thread has recently printed it. */
void assertion_note_print(const char *line, const struct text *note);

#endif
