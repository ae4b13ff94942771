#ifndef TOOLS_COMMAND_HELP_TERMINAL_HELP_H
#define TOOLS_COMMAND_HELP_TERMINAL_HELP_H
/* Prints help for a terminal. The functions that print return an exit code. */
#include "sim/scenario/commands/command_table.h"
#include "sim/text/text.h"
#include "tools/command/common/command_line.h"

/* The list of subcommands. It fits a screen of 80 by 24 characters. */
int terminal_help_overview(void);

int terminal_help_subcommand(const struct subcommand *command);

/* The commands of the scenario language: by group, all in full, one of them, or one of its topics.
 */
int terminal_help_groups(void);
int terminal_help_language(void);
int terminal_help_command(const char *name);
int terminal_help_topic(const struct scenario_word *word, const char *topic);

/* Appends all topics of a command as the terminal shows them, for the references. */
void terminal_help_add_topics(struct text *out, const struct scenario_word *word);

#endif
