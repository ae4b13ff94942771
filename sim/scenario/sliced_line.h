#ifndef SIM_SCENARIO_SLICED_LINE_H
#define SIM_SCENARIO_SLICED_LINE_H
/* Runs a line in slices of simulated time, without a thread, so that its wait can be watched.  The
 * world, the output and what watchers hear are the same as in one piece.  See
 * docs/decisions/0014-waits-run-in-slices.md. */
#include "sim/scenario/language/scenario_state.h"

struct slice {
  uint64_t until; /* simulated time; UINT64_MAX: no limit */
  /* The slice ends earlier once it has computed for `budget` units of this clock. */
  uint64_t (*clock)(void);
  uint64_t budget;
};

enum slice_end {
  SLICE_WAITS, /* all events up to the world's time have run, and the command still waits */
  SLICE_DONE,
  SLICE_INVALID, /* the scenario has the error; the line may have changed the world */
};

/* Zero it before the first use, and keep it for all lines of a scenario. */
struct sliced_line {
  struct scenario *scenario;
  struct text text;
  struct world *before, *reached; /* the world before the line, and at the end of the last slice */
  uint64_t started_at;
  size_t waits_ended; /* before the wait that the last slice ended in */
  uint64_t deadline;  /* of that wait */

  /* Within a slice. */
  struct slice slice;
  uint64_t slice_began;
  size_t waits_seen;
  bool repeats, short_of_memory;
};

/* Starts a line in a scenario that has a world, and runs its first slice.  Meanwhile
 * scenario_host.wait must call sliced_line_wait(), and nothing else may change the world until the
 * line has ended. */
enum slice_end sliced_line_begin(struct sliced_line *line, struct scenario *scenario,
                                 const char *text, const struct slice *slice);
enum slice_end sliced_line_continue(struct sliced_line *line, const struct slice *slice);

/* Ends a line that waits.  `text` becomes the line that repeats what has happened. */
enum slice_end sliced_line_interrupt(struct sliced_line *line);

enum world_run sliced_line_wait(struct sliced_line *line, struct world *world, uint64_t deadline,
                                world_condition *condition, void *context);

void sliced_line_free(struct sliced_line *line);

#endif
