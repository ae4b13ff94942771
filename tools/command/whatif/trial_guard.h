#ifndef TOOLS_COMMAND_WHATIF_TRIAL_GUARD_H
#define TOOLS_COMMAND_WHATIF_TRIAL_GUARD_H
/* Turns a crash of the simulator into a failed trial.  Continuing is possible because a trial only
 * changes its own world in memory, and the caller discards that world. */

/* Calls `simulate`.  Returns NULL, or a static description of the crash.  Not reentrant. */
const char *trial_guard_run(void (*simulate)(void *trial), void *trial);

#endif
