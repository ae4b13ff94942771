#ifndef SIM_REHEARSAL_REHEARSAL_STEPS_H
#define SIM_REHEARSAL_REHEARSAL_STEPS_H
/* The steps of a script that did not run here as they would on Windows, so that a run cannot pass:
 * a command that is missing while a node is paused, and a job that has ended too early. */
#include "sim/rehearsal/rehearsal_judge.h"

/* The script has not found this command, script or module, and has not provided for that. */
void rehearsal_steps_hear_missing(struct rehearsal_judge *judge, const char *name);

/* The script has started a job with this cmdlet. "" means that it has waited for its jobs. */
void rehearsal_steps_hear_job(struct rehearsal_judge *judge, const char *cmdlet);

void rehearsal_steps_hear_resume(struct rehearsal_judge *judge, uint32_t node);

/* The command restarts or shuts down the host of judge->last_takedown. */
void rehearsal_steps_hear_shutdown(struct rehearsal_judge *judge);

/* A host that was paused and resumed for nothing but a missing step, or CLUSTER_NONE. */
uint32_t rehearsal_steps_unserviced_host(const struct rehearsal_judge *judge);

#endif
