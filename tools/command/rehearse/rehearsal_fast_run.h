#ifndef TOOLS_COMMAND_REHEARSE_REHEARSAL_FAST_RUN_H
#define TOOLS_COMMAND_REHEARSE_REHEARSAL_FAST_RUN_H
/* Lets the time limits of a program that migrates VMs run out within seconds. */
#include "tools/command/rehearse/rehearsal_stage.h"

/* Whether the program succeeds with the fast clock on the healthy cluster.  Each job tries that
 * once. */
struct fast_trial {
  const struct world *cluster;
  bool is_made, has_succeeded;
};

/* Calls rehearsal_stage_run(). For such a program, a run with a fault first uses a fast clock, and
 * is repeated in real time if that attempt is no evidence. `healthy` is NULL in the healthy run. */
void rehearsal_run_fast_if_possible(const struct rehearsal_order *order, const struct world *world,
                                    const struct rehearsal_outcome *healthy,
                                    struct fast_trial *trial, struct rehearsal_outcome *outcome);

#endif
