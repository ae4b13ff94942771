#ifndef SIM_STORY_NARRATOR_H
#define SIM_STORY_NARRATOR_H
/* Watches a world and the commands that run in it, and prints their story: for run --explain, and
 * for a trial of a study. */
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/language/scenario_state.h"

struct narrator;
struct story_brief;

struct narrator_options {
  /* It has the expected outputs.  NULL for a trial, whose time is told from its beginning. */
  const struct scenario_file *file;
  bool continues;     /* an earlier run, from its database */
  bool is_told_whole; /* a chapter may have any length */
  /* Optional.  It collects the warnings, and nothing is printed.  Only narrator_watch() is used. */
  struct story_brief *brief;
};

/* Returns NULL if memory runs out. */
struct narrator *narrator_new(const struct narrator_options *options);

/* Callbacks with a narrator as their context: one for the world, and one that runs a line. */
void narrator_watch(void *context, struct world *world);
bool narrator_execute(void *context, struct scenario *scenario, const char *line);

/* Tells what was held back.  After this, the world is no longer read. */
void narrator_finish(struct narrator *run);

/* Prints the chart of the VMs, the problems that remain, and `ending`, which it frees. */
void narrator_print_summary(struct narrator *run, uint64_t now, struct text *ending);

/* Frees the narrator.  Returns false if it is NULL, or if memory has run out. */
bool narrator_close(struct narrator *run);

#endif
