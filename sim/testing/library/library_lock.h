#ifndef SIM_TESTING_LIBRARY_LIBRARY_LOCK_H
#define SIM_TESTING_LIBRARY_LIBRARY_LOCK_H
/* The one lock of the library's cluster, and the threads that wait for a change of that cluster.
 * A thread cannot be cancelled while it holds the lock. */
#include <stdbool.h>
#include <stdint.h>

/* Call this once, before the other functions.  Returns false if there are no resources. */
bool library_lock_create(void);

/* Returns false, without the lock, only in a signal handler that has interrupted a call. */
bool library_lock(void);
void library_unlock(void);

/* The same for the end of the process, which must not depend on a thread that stays in a call.  It
 * gives up after that time. */
bool library_lock_at_end(unsigned seconds);

#define LIBRARY_WAIT_FOR_EVER UINT64_MAX

/* Releases the lock until library_lock_wake(), at most for that time.  It may return earlier. */
void library_lock_wait(uint64_t nanoseconds);

/* The same, but the thread can be cancelled meanwhile.  It then ends without the lock. */
void library_lock_wait_or_cancel(uint64_t nanoseconds);
void library_lock_wake(void);

/* For a process that was just forked: the threads that waited are not in it. */
void library_lock_forked(void);

#endif
