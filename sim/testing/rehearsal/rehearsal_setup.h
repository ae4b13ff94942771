#ifndef SIM_TESTING_REHEARSAL_REHEARSAL_SETUP_H
#define SIM_TESTING_REHEARSAL_REHEARSAL_SETUP_H
/* The runs of a rehearsal, and the faults that each sets up before the command starts. */
#include "sim/testing/rehearsal/rehearsal_judge.h"

enum rehearsal_run {
  REHEARSAL_HEALTHY,
  REHEARSAL_FULL,
  REHEARSAL_STUCK,
  REHEARSAL_LAST_VOTE,
  REHEARSAL_STAYS_OFF,
  REHEARSAL_SLOW,
  REHEARSAL_SOURCE_LOST,
  REHEARSAL_OWN,
  REHEARSAL_RUN_COUNT
};

const char *rehearsal_run_name(enum rehearsal_run run);

/* Whether a run with a fault is meant for the kind of command that the healthy run has shown. */
bool rehearsal_run_applies(enum rehearsal_run run, const struct rehearsal_judge *healthy);

struct rehearsal_setup {
  struct world *world;  /* NULL if the run is skipped */
  struct text lines;    /* of a scenario, which lead to that world */
  struct text sentence; /* describes the faults, or says why the run is skipped */
  bool aims_at_last;    /* see rehearsal_set_up_last() */
};

/* Returns NULL if a command can be rehearsed on this world, or else the reason. Adds a line to
 * `warnings` for each way in which the cluster is not healthy. */
const char *rehearsal_examine(const struct world *world, struct text *warnings);

/* Sets a run up in a copy of `base`. `healthy` is the judge of the healthy run; it is
 * NULL for that run itself. Returns false if memory runs out. Free the setup in
 * both cases. */
bool rehearsal_set_up(struct rehearsal_setup *setup, enum rehearsal_run run,
                      const struct world *base, const struct rehearsal_judge *healthy);

/* The same with the fault of `stays-off` at the last restarted host, or that of `stuck` or
 * `source-lost` at the last migrated VM. Leaves setup->world NULL for other runs, and if there is
 * only one host or VM. */
bool rehearsal_set_up_last(struct rehearsal_setup *setup, enum rehearsal_run run,
                           const struct world *base, const struct rehearsal_judge *healthy);

/* The same for the run `own`, whose faults are the user's lines. Each ends with a line end. */
bool rehearsal_set_up_own(struct rehearsal_setup *setup, const struct world *base,
                          const char *lines);

void rehearsal_setup_free(struct rehearsal_setup *setup);

#endif
