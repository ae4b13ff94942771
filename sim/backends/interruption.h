#ifndef SIM_BACKENDS_INTERRUPTION_H
#define SIM_BACKENDS_INTERRUPTION_H
/* Lets a run that changes a real cluster end in an orderly way, so that it can restore it. */
#include <stdbool.h>

/* From now on Ctrl-C, SIGTERM, SIGHUP and a closed output pipe do not end the process. */
void interruption_catch(void);

/* Whether one of them has occurred. */
bool interruption_seen(void);

#endif
