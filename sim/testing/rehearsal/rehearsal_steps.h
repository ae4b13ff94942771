#ifndef SIM_TESTING_REHEARSAL_REHEARSAL_STEPS_H
#define SIM_TESTING_REHEARSAL_REHEARSAL_STEPS_H
/* Notices a host that goes down while Windows might still run a job of the script. */
#include "sim/testing/rehearsal/rehearsal_judge.h"

/* The script has started a job with this cmdlet. "" means that it has waited for its jobs. */
void rehearsal_steps_hear_job(struct rehearsal_judge *judge, const char *cmdlet);

/* The command restarts or shuts down the host of judge->last_takedown. */
void rehearsal_steps_hear_shutdown(struct rehearsal_judge *judge);

#endif
