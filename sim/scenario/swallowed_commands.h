#ifndef SIM_SCENARIO_SWALLOWED_COMMANDS_H
#define SIM_SCENARIO_SWALLOWED_COMMANDS_H
/* Finds commands that count as expected output, because no empty line ends the output before them.
 * They never run, and `run --rewrite` would delete them. */
#include "sim/scenario/language/scenario_file.h"

/* Returns whether the command's expected output has such a line, given what it really printed.  If
 * so, appends a message with its place to `report`. */
bool swallowed_commands_report(const char *path, const struct scenario_command *command,
                               const char *output, struct text *report);

#endif
