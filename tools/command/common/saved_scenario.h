#ifndef TOOLS_COMMAND_COMMON_SAVED_SCENARIO_H
#define TOOLS_COMMAND_COMMON_SAVED_SCENARIO_H
/* Scenarios as output files: --rewrite and the shell's journal. */
#include "sim/text/output_file.h"

/* Accepts a text file that is named *.scn or consists of scenario commands. */
extern const struct output_kind scenario_output;

struct scenario_file;

/* Prints a note on stderr if the scenario was written for the rules of another release. */
void tell_other_release(const char *path, const struct scenario_file *file);

#endif
