#ifndef TOOLS_COMMAND_RUN_REWRITE_H
#define TOOLS_COMMAND_RUN_REWRITE_H
/* run --rewrite: makes what the commands printed the expected output of a scenario. */
#include "sim/scenario/scenario.h"

/* Rewrites the file after a run that differed, and prints what it did.  It records no failure that
 * the file does not expect yet, and deletes no command.  `left` receives the number of differences
 * that remain.  Returns an exit code. */
int rewrite_scenario(const char *path, const struct scenario_file *file,
                     struct scenario_result *result, size_t *left);

/* Returns false and sets `error` if a rewrite could damage the file's text. */
bool rewrite_is_possible(const char *path, const struct scenario_file *file, char *error,
                         size_t room);

#endif
