#ifndef TOOLS_COMMAND_RUN_EXPLAINED_RUN_H
#define TOOLS_COMMAND_RUN_EXPLAINED_RUN_H
/* run --explain */
#include "sim/scenario/scenario.h"

/* Like scenario_run() on a simulation, and tells on standard output what happens. */
struct scenario_result explained_run(const char *path, const struct scenario_file *file,
                                     const struct scenario_options *options);

#endif
