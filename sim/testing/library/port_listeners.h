#ifndef SIM_TESTING_LIBRARY_PORT_LISTENERS_H
#define SIM_TESTING_LIBRARY_PORT_LISTENERS_H
/* A listener is a thread that waits for notifications while other threads use the cluster, and that
 * did not make the latest change.  On Windows it takes no time from the others, so its wait follows
 * the wall clock.  Hold the library's lock for these functions.  Times are in nanoseconds. */
#include "sim/requests/world.h"

/* For a new cluster, and for a process that was just forked. */
void listeners_reset(void);

/* The calling thread has changed the cluster. */
void listeners_note_change(void);
bool listeners_include_this_thread(void);

/* Makes the clock follow the wall clock.  Repeat this every few milliseconds while waiting. */
void listeners_ask_for_time(uint64_t wall);

/* Whether that has been asked, and listeners_follow() has not yet found it to be over. */
bool listeners_have_asked(void);

/* Lets the real time pass that has not passed yet, and that is later than the end of the last call.
 * Returns false, and lets none pass, if nobody has asked for it lately. */
bool listeners_follow(struct world *world, uint64_t last_call, uint64_t wall);

#endif
