#ifndef SIM_TRAINING_CONSOLE_ARGUMENT_TEXT_H
#define SIM_TRAINING_CONSOLE_ARGUMENT_TEXT_H
/* Writes PowerShell values as arguments of the scenario language.  Text stays text: nothing in a
 * string can become a parameter, a second value or another command. */
#include "sim/training/console/language/ps_value.h"

/* These return NULL, or why the scenario language cannot express the value. */

/* A single value, a list or a hash table.  An object stands for its name, which is never taken for
 * a pattern if `takes_patterns` is set. */
const char *argument_write(struct ps_value value, bool takes_patterns, struct text *line);

/* The right side of an assignment to a property. */
const char *argument_write_assigned(struct ps_value value, struct text *line);

/* Appends an object's name, or the text of another value, without quotes. */
void argument_print(struct ps_value value, struct text *out);

/* Whether the name of a parameter or property can be written into a line as it is. */
bool argument_is_name(const char *name);

#endif
