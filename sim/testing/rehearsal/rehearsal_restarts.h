#ifndef SIM_TESTING_REHEARSAL_REHEARSAL_RESTARTS_H
#define SIM_TESTING_REHEARSAL_REHEARSAL_RESTARTS_H
/* The part of the judge that checks whether a command waits for the restarts that it requests. */
#include "sim/testing/rehearsal/rehearsal_judge.h"

/* Whether a restart of the node has been requested, and its host is not off yet. The script's own
 * node never counts, because the script must end before that restart. */
bool rehearsal_restarts_is_pending(const struct rehearsal_judge *judge, uint32_t node);

void rehearsal_restarts_hear_resume(struct rehearsal_judge *judge, uint32_t node);

/* The host has power again. */
void rehearsal_restarts_hear_return(struct rehearsal_judge *judge, uint32_t node);

/* The command has exited with 0. This needs no comparison with the healthy run, which may have the
 * same mistake. Call it after the pending restarts, because their harm says more. */
void rehearsal_restarts_judge_resume(struct rehearsal_judge *judge, uint32_t node);

/* The command has just exited with 0, and the node is worse off than at the end of the healthy run.
 * Adds a finding if the reason is that the command has not waited for the restart to begin. */
void rehearsal_restarts_judge_missing(struct rehearsal_judge *judge, uint32_t node);

#endif
