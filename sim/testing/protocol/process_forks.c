#include "sim/testing/protocol/process_forks.h"
#include "sim/testing/protocol/calling_thread.h"
#include <stdbool.h>

/* A fork that lasts this long is assumed to wait for a thread at a gate.  The program's later forks
 * will do the same, so they get less time. */
enum { FIRST_FORK_PATIENCE_MS = 1000, LATER_FORK_PATIENCE_MS = 50 };

atomic_uint process_forks_at_gate[FORK_LOCK_COUNT];

static struct {
  _Atomic(const struct fork_handlers *) handlers[FORK_LOCK_COUNT];
  _Atomic(uv_mutex_t *) taken[FORK_LOCK_COUNT]; /* by a thread that has passed the closed gate */
  atomic_uint_least64_t closed_at;              /* uv_hrtime() */
  atomic_uint draining[FORK_LOCK_COUNT];        /* forks that still wait for a call to end */
  atomic_bool has_been_stuck;
} forks;

static _Thread_local bool thread_forks;

void process_forks_watch(enum fork_lock lock, const struct fork_handlers *handlers) {
  forks.handlers[lock] = handlers;
}

enum gate_state { GATE_OPEN, GATE_CLOSED, GATE_STUCK };

static enum gate_state state_of_gate(enum fork_lock lock) {
  if (process_forks_at_gate[lock] == 0)
    return GATE_OPEN;
  if (forks.draining[lock] > 0)
    return GATE_CLOSED;
  uint64_t closed_at = forks.closed_at;
  uint64_t patience = forks.has_been_stuck ? LATER_FORK_PATIENCE_MS : FIRST_FORK_PATIENCE_MS;
  return (uv_hrtime() - closed_at) / 1000000 < patience ? GATE_CLOSED : GATE_STUCK;
}

/* A thread sleeps even if the fork is stuck, so that the lock is free nearly all the time. */
void process_forks_wait_at_gate(enum fork_lock lock, uv_mutex_t *mutex) {
  if (thread_forks)
    return;
  int cancel_state = DEFER_CANCEL();
  enum gate_state state = GATE_CLOSED;
  while (state == GATE_CLOSED) {
    uv_mutex_unlock(mutex);
    do
      uv_sleep(1);
    while (state_of_gate(lock) == GATE_CLOSED);
    uv_mutex_lock(mutex);
    state = state_of_gate(lock);
  }
  if (state == GATE_STUCK) {
    forks.taken[lock] = mutex;
    forks.has_been_stuck = true;
  }
  RESUME_CANCEL(cancel_state);
}

#ifndef _WIN32
#include <pthread.h>

static void close_gates(void) {
  thread_forks = true;
  for (enum fork_lock lock = 0; lock < FORK_LOCK_COUNT; lock++) {
    forks.draining[lock]++;
    if (process_forks_at_gate[lock]++ == 0)
      forks.taken[lock] = NULL;
    const struct fork_handlers *handlers = forks.handlers[lock];
    if (handlers != NULL)
      handlers->lock_and_unlock();
    forks.closed_at = uv_hrtime();
    forks.draining[lock]--;
  }
}

static void open_gates(void) {
  for (enum fork_lock lock = 0; lock < FORK_LOCK_COUNT; lock++)
    process_forks_at_gate[lock]--;
  thread_forks = false;
}

/* A mutex stays locked if a thread has passed the gate and was still in its call, because the data
 * may be half changed. */
static void open_gates_in_forked(void) {
  thread_forks = false;
  for (enum fork_lock lock = 0; lock < FORK_LOCK_COUNT; lock++) {
    process_forks_at_gate[lock] = 0;
    forks.draining[lock] = 0;
    const struct fork_handlers *handlers = forks.handlers[lock];
    uv_mutex_t *taken = forks.taken[lock];
    if (taken != NULL && uv_mutex_trylock(taken) != 0)
      continue;
    if (taken != NULL)
      uv_mutex_unlock(taken);
    if (handlers != NULL)
      handlers->in_forked();
  }
}

/* The handlers that are registered first run last before a fork.  So a program that is linked with
 * the library has its own locks before a gate closes, and its forks are never stuck. */
__attribute__((constructor)) static void watch_process_forks(void) {
  (void)pthread_atfork(close_gates, open_gates, open_gates_in_forked);
}
#endif
