#ifndef TOOLS_COMMAND_WHATIF_STUDY_JOBS_H
#define TOOLS_COMMAND_WHATIF_STUDY_JOBS_H
/* The parts of a study as processes of this same program, side by side. */
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct study_jobs {
  char **arguments; /* of `wsfcsim whatif`, without those about parts and folders */
  int argument_count;
  size_t trials;
  uint64_t seed;
  bool no_guesses;
  size_t jobs;
  const char *folder; /* where each gets a folder: 1, 2, ... */
  void (*tell)(void *context, size_t done, size_t all);
  void *context;
};

/* Waits for all of them.  An interruption reaches them too: they keep what they have.  Gives the
 * highest of their exit codes. */
int study_jobs_run(const struct study_jobs *jobs);

#endif
