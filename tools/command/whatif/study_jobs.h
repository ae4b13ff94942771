#ifndef TOOLS_COMMAND_WHATIF_STUDY_JOBS_H
#define TOOLS_COMMAND_WHATIF_STUDY_JOBS_H
/* Runs the shards of a study in parallel child processes. */
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct study_jobs {
  char **arguments; /* the arguments of `wsfcsim whatif` that define the study */
  int argument_count;
  size_t trials;
  uint64_t seed;
  bool no_guesses;
  size_t jobs;
  const char *folder; /* parent of the shard folders 1, 2, ... */
  void (*tell)(void *context, size_t done, size_t all);
  void *context;
};

struct study_jobs_end {
  bool stopped; /* by SIGINT or SIGTERM, which is passed on to all jobs */
  bool died;    /* a job was killed or crashed, and has been named on standard error */
  bool refused; /* a job could not start or reported an error, which has been printed */
};

/* Starts the jobs and waits for all of them. */
struct study_jobs_end study_jobs_run(const struct study_jobs *jobs);

#endif
