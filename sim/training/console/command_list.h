#ifndef SIM_TRAINING_CONSOLE_COMMAND_LIST_H
#define SIM_TRAINING_CONSOLE_COMMAND_LIST_H
/* All cmdlets that the console runs, for help and completion: those of its language, its own, and
 * those of the scenario language. */
#include "sim/scenario/cmdlets/parameter_table.h"

struct listed_command {
  const char *name, *help;
  const char *aliases; /* separated by blanks */
  /* A cmdlet of the scenario language has a usage.  The others have `parameters`, as in ps_builtin.
   */
  const char *usage, *parameters;
  const char *example; /* may be NULL; see also help_examples.def */
};

/* Start with `*position` 0.  Returns false after the last cmdlet. */
bool command_list_next(size_t *position, struct listed_command *command);

/* By name or alias, ignoring case. */
bool command_list_find(const char *name, struct listed_command *command);

/* The console itself handles some parameters that scenarios refuse, such as -WhatIf. */
bool command_list_takes(const struct scenario_parameter *parameter);

/* The module of Windows that has the cmdlet. */
const char *command_list_module(const char *name);

enum { LISTED_WORD_SIZE = 64 };

/* Copies the next of the blank-separated `words`, and skips it.  Returns false at their end. */
bool command_list_word(const char **words, char word[LISTED_WORD_SIZE]);

#endif
