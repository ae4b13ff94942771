#ifndef SIM_TESTING_STORY_NARRATOR_H
#define SIM_TESTING_STORY_NARRATOR_H
/* Watches a world and the commands that run in it, and prints their story: for run --explain, for
 * a trial of a study, and for the shell and live_story.h. */
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/language/scenario_state.h"

struct narrator;
struct story;
struct story_brief;

struct narrator_options {
  /* It has the expected outputs.  NULL for a trial, whose time is told from its beginning. */
  const struct scenario_file *file;
  bool continues;     /* an earlier run, from its database */
  bool is_told_whole; /* a chapter may have any length */
  bool is_live;       /* it has no file and is no trial, writes to stderr, and follows an undo */
  /* Optional.  It collects the warnings, and nothing is printed.  Only narrator_watch() is used. */
  struct story_brief *brief;
};

/* Returns NULL if memory runs out. */
struct narrator *narrator_new(const struct narrator_options *options);

/* Callbacks with a narrator as their context: one for the world, and one that runs a line. */
void narrator_watch(void *context, struct world *world);
bool narrator_execute(void *context, struct scenario *scenario, const char *line);

/* The two halves of narrator_execute().  The first tells a line that changes something, and returns
 * `is_told` for the second.  `line` must stay valid in between. */
struct line_outcome {
  const char *output; /* of an invalid line, its error */
  bool is_invalid, refused, failed;
  const struct scenario_command *command; /* with the expected output, or NULL */
};
bool narrator_before_line(struct narrator *run, const char *line);
void narrator_after_line(struct narrator *run, const char *line, bool is_told,
                         const struct line_outcome *outcome);

/* --- only for a live narrator --- */

/* Begins a new story in a new world or, with NULL, in the one that it watches.  For a lab that
 * hides its notes, it only says so, and pauses. */
void narrator_begin_anew(struct narrator *run, struct world *world, const char *after,
                         bool hides_notes);

/* While it pauses, the world is not read, and what happens in it is never told. */
void narrator_pause(struct narrator *run, bool pauses);

/* Tells the states that have changed.  Call it between instants. */
void narrator_catch_up(struct narrator *run);

struct story *narrator_story(struct narrator *run);

/* --- the end --- */

/* Tells what was held back, and ends the chapter.  This and the following do not read the world. */
void narrator_finish(struct narrator *run);

/* Prints the chart of the VMs, the problems that remain, and `ending`, which it frees. */
void narrator_print_summary(struct narrator *run, uint64_t now, struct text *ending);

/* Frees the narrator.  Returns false if it is NULL, or if memory has run out. */
bool narrator_close(struct narrator *run);

#endif
