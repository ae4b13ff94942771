#ifndef SIM_TESTING_PROTOCOL_PROCESS_FORKS_H
#define SIM_TESTING_PROTOCOL_PROCESS_FORKS_H
/* Keeps other threads out of the library's locks during fork(), so that no call is half done in the
 * new process.  It does nothing on Windows.
 *
 * A fork closes a gate behind each lock, and does not hold the lock itself.  A program that
 * registers fork handlers before it loads the library has them run after ours.  Such a handler may
 * wait for a thread that needs our lock, and a gate can let that thread through. */
#include <stdatomic.h>
#include <uv.h>

/* A thread that holds one of these locks takes only later ones. */
enum fork_lock { FORK_LOCK_CLUSTER, FORK_LOCK_SERVER, FORK_LOCK_GAPS, FORK_LOCK_COUNT };

struct fork_handlers {
  void (*lock_and_unlock)(void);
  void (*in_forked)(void); /* must initialise the mutex again: a thread at the gate may hold it */
};

/* Call this before the first use of the lock.  `handlers` must be static. */
void process_forks_watch(enum fork_lock lock, const struct fork_handlers *handlers);

/* Call this whenever the thread has got the lock's mutex.  During a fork, it releases the mutex,
 * waits, and takes it again. */
#define PROCESS_FORKS_PASS_GATE(lock, mutex)                                                       \
  (atomic_load_explicit(&process_forks_at_gate[lock], memory_order_relaxed) > 0                    \
       ? process_forks_wait_at_gate(lock, mutex)                                                   \
       : (void)0)

/* For that macro.  A gate is closed while its number of forks is not 0. */
extern atomic_uint process_forks_at_gate[FORK_LOCK_COUNT];
void process_forks_wait_at_gate(enum fork_lock lock, uv_mutex_t *mutex);

#endif
