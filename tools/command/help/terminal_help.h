#ifndef TOOLS_COMMAND_HELP_TERMINAL_HELP_H
#define TOOLS_COMMAND_HELP_TERMINAL_HELP_H
/* Prints help for a terminal. Each function returns an exit code. */
#include "sim/scenario/commands/command_table.h"
#include "tools/command/common/command_line.h"

/* The list of subcommands. It fits a screen of 80 by 24 characters. */
int terminal_help_overview(void);

int terminal_help_subcommand(const struct subcommand *command);

/* Every command of the scenario language, or one. */
int terminal_help_language(void);
int terminal_help_word(const struct scenario_word *word);

#endif
