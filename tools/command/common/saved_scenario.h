#ifndef TOOLS_COMMAND_COMMON_SAVED_SCENARIO_H
#define TOOLS_COMMAND_COMMON_SAVED_SCENARIO_H
/* Scenarios as output files: `save`, --rewrite and the shell's journal. */
#include "sim/text/output_file.h"

/* Accepts a text file that is named *.scn or consists of scenario commands. */
extern const struct output_kind scenario_output;

#endif
