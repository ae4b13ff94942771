#ifndef TOOLS_COMMAND_COMMON_OPTIONS_H
#define TOOLS_COMMAND_COMMON_OPTIONS_H
/* Options that more than one subcommand takes. */
#include "tools/command/common/command_line.h"

/* --db, --durable and --pace. They fill a struct scenario_options. */
extern const struct command_option simulation_option_table[];

enum { JOBS_MAX = 1024 };

/* The row of --jobs, without its help. The member stays 0 if the option is not given. */
#define OPTION_JOBS(type, member)                                                                  \
  "--jobs", OPTION_QUANTITY("N", type, member), .least = 1, .most = JOBS_MAX

/* The number of processes for that member. By default it is one for each processor, but at most
 * `worth`. */
size_t option_count_jobs(uint64_t given, size_t worth);

/* Checks the value of --db, which may be NULL. Returns an exit code. */
int option_check_database(const char *command, const char *path);

#endif
