#ifndef SIM_TESTING_REHEARSAL_REHEARSAL_HOSTS_H
#define SIM_TESTING_REHEARSAL_REHEARSAL_HOSTS_H
/* The part of the judge that watches what a shutdown interrupts on a host: an installation of
 * updates, and the script itself. */
#include "sim/testing/rehearsal/rehearsal_judge.h"

/* Takes any request's line, before it runs. The model has no step for what these lines tell. */
void rehearsal_hosts_hear_line(struct rehearsal_judge *judge, const char *line);

/* Call this after each step. `is_act` tells whether the command has asked for it. */
void rehearsal_hosts_hear_step(struct rehearsal_judge *judge, bool is_act);

/* Call this when the shutdown of a host begins. */
void rehearsal_hosts_judge_shutdown(struct rehearsal_judge *judge, const struct takedown *request);

bool rehearsal_hosts_is_installing(const struct rehearsal_judge *judge, uint32_t node);

#endif
