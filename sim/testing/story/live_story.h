#ifndef SIM_TESTING_STORY_LIVE_STORY_H
#define SIM_TESTING_STORY_LIVE_STORY_H
/* The story of programs, on stderr: their calls and lines, and between them what the narrator tells
 * of the cluster.
 *
 * Only a change begins a chapter.  A chapter tells its first few different reads and failures, and
 * counts the others, so that a program may poll for any time.
 *
 * Every function does nothing if `story` is NULL. */
#include "sim/scenario/world_line.h"
#include "sim/testing/protocol/remote_functions.h"

struct live_story;

#define LIVE_STORY_VARIABLE "WSFCSIM_EXPLAIN"
#define LIVE_STORY_ON_SERVER                                                                       \
  "a client of a server tells no story; start the server with 'wsfcsim serve --explain'"

/* Returns NULL if memory runs out. */
struct live_story *live_story_new(void);
void live_story_free(struct live_story *story);

/* Leaves out, from now on, what only reads and succeeds.  Checks and waits are still told. */
void live_story_be_brief(struct live_story *story);

/* Begins the story of a cluster that has been set up or replaced.  `world` is NULL if it is the
 * one that the story watches already.  `after` is "the set-up", or a word such as "undo".  A lab
 * that hides its notes has no story. */
void live_story_begin(struct live_story *story, struct world *world, const char *after,
                      bool hides_notes);

/* Tells what has only been counted so far.  Call it before the world is destroyed. */
void live_story_end(struct live_story *story);

/* Tells the states that have changed.  Call it between instants, when time has passed. */
void live_story_catch_up(struct live_story *story);

/* What the cluster does between these two is told after the call's line.  For a call that waits,
 * use both when it has returned.  If `result` is NULL, the call is not told. */
void live_story_before_call(struct live_story *story, const struct remote_function *function,
                            const union remote_value *values);
void live_story_after_call(struct live_story *story, const union remote_value *result);

/* A call that has failed without reaching the cluster.  `code` is its control code, or 0. */
void live_story_stopped_call(struct live_story *story, const char *function, uint32_t code,
                             uint32_t status, const char *why);

/* For a line of the scenario language.  The first returns `is_told` for the second. */
bool live_story_before_line(struct live_story *story, const char *line);
void live_story_after_line(struct live_story *story, const char *line, bool is_told,
                           const struct world_line *answer);

#endif
