#ifndef TOOLS_COMMAND_RUN_CONNECTED_RUN_H
#define TOOLS_COMMAND_RUN_CONNECTED_RUN_H
/* run --connect: a scenario on a new cluster of the server that WSFCSIM_SERVER names. */
#include "sim/scenario/scenario.h"

/* Checks the other options and the connection.  Returns an exit code. */
int connected_run_check(const struct scenario_options *options, bool shows_or_uses_win32);

struct scenario_result connected_run(const char *path, const struct scenario_file *file,
                                     const struct scenario_options *options);

#endif
