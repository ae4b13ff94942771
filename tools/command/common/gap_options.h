#ifndef TOOLS_COMMAND_COMMON_GAP_OPTIONS_H
#define TOOLS_COMMAND_COMMON_GAP_OPTIONS_H
/* --strict and --allow-gap, for the subcommands that run other programs (docs/gaps.md). */
#include "sim/scenario/gap_summary.h"
#include "tools/command/common/command_line.h"

struct gap_options {
  bool strict;
  bool is_client;      /* set by the subcommand: its gaps also go to a server, if there is one */
  struct text allowed; /* each pattern, followed by a semicolon */
};

extern const struct command_option gap_option_table[];

/* Adds the patterns to the environment, so that a child in strict mode accepts them too, and frees
 * them. Returns an exit code. */
int gap_options_export(struct gap_options *options);

/* Prints the summary, and returns the exit code for a program that would end with `status`. */
int gap_options_conclude(const struct gap_options *options, const struct gap_record *record,
                         int status);

#endif
