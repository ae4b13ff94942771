#ifndef TOOLS_COMMAND_REHEARSE_REHEARSAL_WORKER_H
#define TOOLS_COMMAND_REHEARSE_REHEARSAL_WORKER_H
/* A rehearsal runs in a child of the process that the user started. The worker has no children but
 * the command's or its jobs, whereas a shell can give its parent others, as in `> >(tee log)`. It
 * also outlives a parent that is killed, and can then end the command. */
#include <stdbool.h>

/* Returns true in the worker, and false if there can be none. The parent passes signals on, and
 * exits as the worker does. Call it before libuv's loop is used. */
bool rehearsal_worker_begin(void);

/* Outside a run, Ctrl+C would kill the worker before it has removed its files. So such signals wait
 * for the next run, which they then interrupt. They are deferred at first. */
void rehearsal_worker_defer_signals(bool defers);

bool rehearsal_worker_is_orphan(void);

/* For a wait outside a run: whether a deferred signal has come, or the worker is an orphan. */
bool rehearsal_worker_is_interrupted(void);

/* As fork(). The child is a worker too, and becomes an orphan if this process is killed. */
int rehearsal_worker_fork(void);

#endif
