#ifndef SIM_SCENARIO_COMMAND_HELP_H
#define SIM_SCENARIO_COMMAND_HELP_H
/* The command `help` of the shell and of the lab page. */
#include "sim/text/text.h"

/* A command that a program takes besides those of the scenario language. */
struct own_command {
  const char *word, *usage, *help;
};

struct own_commands {
  const char *heading;
  const struct own_command *commands;
  size_t count;
  bool only_typed; /* the list leaves out the words that only describe a file */
};

#define COMMAND_HELP_UNKNOWN "help: unknown command or topic; 'help' lists the commands"

/* The topic that lists every command and cmdlet with its summary. */
#define COMMAND_HELP_ALL "commands"

struct words;

/* Appends the answer to `help`, `help COMMAND` or `help COMMAND TOPIC`.  Returns false if there is
 * no such command or topic. */
bool command_help_answer(const struct own_commands *own, const struct words *line,
                         struct text *text);

/* Appends the commands by group, which fit one screen. */
void command_help_overview(const struct own_commands *own, struct text *text);

/* Appends the help of one command.  Returns false if there is no such command. */
bool command_help_explain(const struct own_commands *own, const char *name, struct text *text);

#endif
