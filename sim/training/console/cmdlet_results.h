#ifndef SIM_TRAINING_CONSOLE_CMDLET_RESULTS_H
#define SIM_TRAINING_CONSOLE_CMDLET_RESULTS_H
/* Passes the answer of a line to the language: objects, errors, warnings and plain text. */
#include "sim/training/console/result_objects.h"

/* With `as_text`, the objects are passed on as the line has printed them. */
void cmdlet_results_pass(struct console *console, const struct object_source *source,
                         const struct world_line *answer, bool as_text);

/* Passes on only the errors, as those of the running command. */
void cmdlet_results_pass_errors(struct console *console, const struct world_line *answer);

/* Adds an object to the output of the running command, and to its -OutVariable. */
void cmdlet_results_output(struct console *console, struct ps_value object);

void cmdlet_results_warn(struct console *console, const char *message);

#endif
