#ifndef SIM_TRAINING_CONSOLE_CONSOLE_COMPLETION_H
#define SIM_TRAINING_CONSOLE_CONSOLE_COMPLETION_H
/* Completes the end of typed PowerShell: variables, properties, cmdlets, parameters and values. */
#include "sim/scenario/completion.h"

struct console;

/* Completes one command of the scenario language, which includes the names of objects.  See
 * completion_find(). */
typedef void console_name_finder(void *context, const char *line, struct completion *completion);

/* Runs nothing of `text`, and changes neither the cluster nor a variable. */
void console_complete(struct console *console, const char *text, console_name_finder *find_names,
                      void *context, struct completion *completion);

#endif
