#ifndef SIM_LIBRARY_PROCESS_FORKS_H
#define SIM_LIBRARY_PROCESS_FORKS_H
/* A wrapper of pthread_atfork() that does nothing on Windows. */
#include <stdbool.h>

/* Calls `before` and `after` in the process that forks, and `in_forked` in the new one.  False when
 * memory is short. */
bool process_forks_watch(void (*before)(void), void (*after)(void), void (*in_forked)(void));

#endif
