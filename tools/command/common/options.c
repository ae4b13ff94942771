#include "tools/command/common/options.h"
#include "sim/requests/world.h"
#include "sim/scenario/language/scenario_options.h"
#include "sim/text/output_guard.h"
#include "tools/command/subcommands.h"
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

/* "real" or "10x", as percent of the wall clock. */
static bool read_pace(const struct command_option *option, const char *text, void *field) {
  uint64_t *percent = field;
  char *end = NULL;
  (void)option;
  if (strcmp(text, "real") == 0) {
    *percent = 100;
    return true;
  }
  errno = 0;
  unsigned long speed = strtoul(text, &end, 10);
  *percent = (uint64_t)speed * 100;
  return errno == 0 && end != text && strcmp(end, "x") == 0 && speed >= 1 && speed <= 1000000;
}

const struct command_option simulation_option_table[] = {
    {"--db", OPTION_TEXT("FILE", struct scenario_options, database), .expected = "a file",
     .help = "Keeps the cluster in this SQLite database."},
    {"--durable", OPTION_FLAG(struct scenario_options, durable),
     .help = "With --db: flushes every commit to disk, so that it survives a power failure."},
    {"--pace", "real|Nx", read_pace, OPTION_FIELD(struct scenario_options, speed_percent, uint64_t),
     .expected = "real, or a whole number of at least 1 and x, such as 10x",
     .help = "Lets simulated time pass like the wall clock, or N times as fast. By default nothing "
             "waits."},
    {0}};

size_t option_count_jobs(uint64_t given, size_t worth) {
  if (given > 0)
    return (size_t)given;
  size_t processors = uv_available_parallelism();
  return processors < worth ? processors : worth;
}

int option_check_database(const char *command, const char *path) {
  const char *problem = path == NULL ? NULL : world_name_problem(path);
  char error[OUTPUT_ERROR_SIZE];
  if (path != NULL && problem == NULL && !output_reserve_database(path, error))
    problem = error;
  return problem == NULL ? EXIT_AS_EXPECTED : complain("%s: --db: %s", command, problem);
}
