#include "sim/testing/library/library_lock.h"
#include "sim/testing/protocol/calling_thread.h"
#include "sim/testing/protocol/process_forks.h"
#include <stdatomic.h>
#include <stdlib.h>
#include <uv.h>

/* A shared condition variable would block for ever once a waiter does not wake: after a fork, or
 * while its signal handler ends the process.  So each waiter has its own, and gets one signal. */
struct lock_waiter {
  struct lock_waiter *next;
  uv_cond_t woken;
};

static uv_mutex_t mutex;
static struct lock_waiter *waiters;

/* A signal handler reads this, so LOCK_HELD begins before the mutex is taken and ends after it. */
static _Thread_local struct lock_user {
  volatile enum { LOCK_NOT_USED, LOCK_HELD, LOCK_RELEASED_TO_WAIT } use;
  int cancel_state; /* to return to */
} lock_user;

bool library_lock_create(void) {
  return uv_mutex_init(&mutex) == 0;
}

#ifdef _WIN32
/* These use no thread-local variable, because MinGW frees those before the DLL's destructors run.
 */
bool library_lock(void) {
  uv_mutex_lock(&mutex);
  return true;
}

void library_unlock(void) {
  uv_mutex_unlock(&mutex);
}

/* Windows has stopped the other threads, so none of them will release the lock. */
bool library_lock_at_end(unsigned seconds) {
  (void)seconds;
  return uv_mutex_trylock(&mutex) == 0;
}
#else
static atomic_bool is_wanted_at_end;

bool library_lock(void) {
  struct lock_user *user = &lock_user;
  if (user->use != LOCK_NOT_USED)
    return library_lock_at_end(1);
  user->use = LOCK_HELD;
  user->cancel_state = DEFER_CANCEL();
  if (atomic_load_explicit(&is_wanted_at_end, memory_order_relaxed))
    uv_sleep(2); /* a thread that polls without a pause would hardly ever leave the lock free */
  uv_mutex_lock(&mutex);
  PROCESS_FORKS_PASS_GATE(FORK_LOCK_CLUSTER, &mutex);
  return true;
}

void library_unlock(void) {
  struct lock_user *user = &lock_user;
  uv_mutex_unlock(&mutex);
  user->use = LOCK_NOT_USED;
  RESUME_CANCEL(user->cancel_state);
}

bool library_lock_at_end(unsigned seconds) {
  if (lock_user.use == LOCK_HELD)
    return false;
  int cancel_state = DEFER_CANCEL();
  is_wanted_at_end = true;
  bool has_lock = uv_mutex_trylock(&mutex) == 0;
  for (unsigned waited_ms = 0; !has_lock && waited_ms < 1000 * seconds; waited_ms++) {
    uv_sleep(1);
    has_lock = uv_mutex_trylock(&mutex) == 0;
  }
  is_wanted_at_end = false;
  if (has_lock) {
    lock_user = (struct lock_user){LOCK_HELD, cancel_state};
    PROCESS_FORKS_PASS_GATE(FORK_LOCK_CLUSTER, &mutex);
  } else {
    RESUME_CANCEL(cancel_state);
  }
  return has_lock;
}
#endif

/* --- waiting --- */

static void remove_waiter(struct lock_waiter *waiter) {
  struct lock_waiter **link = &waiters;
  while (*link != NULL && *link != waiter)
    link = &(*link)->next;
  if (*link != NULL)
    *link = waiter->next;
  uv_cond_destroy(&waiter->woken);
}

/* POSIX gives a cancelled waiter the mutex again. */
static void end_cancelled_wait(void *waiter) {
  remove_waiter(waiter);
  library_unlock();
}

static void wait_for_wake(struct lock_waiter *waiter, uint64_t nanoseconds) {
  if (uv_cond_init(&waiter->woken) != 0)
    abort(); /* as libuv does when it cannot wait */
  waiter->next = waiters;
  waiters = waiter;
  lock_user.use = LOCK_RELEASED_TO_WAIT;
  if (nanoseconds == LIBRARY_WAIT_FOR_EVER)
    uv_cond_wait(&waiter->woken, &mutex);
  else
    (void)uv_cond_timedwait(&waiter->woken, &mutex, nanoseconds);
  lock_user.use = LOCK_HELD;
  PROCESS_FORKS_PASS_GATE(FORK_LOCK_CLUSTER, &mutex);
  remove_waiter(waiter);
}

void library_lock_wait(uint64_t nanoseconds) {
  wait_for_wake(&(struct lock_waiter){.next = NULL}, nanoseconds);
}

void library_lock_wait_or_cancel(uint64_t nanoseconds) {
  struct lock_waiter waiter;
  ON_CANCEL_BEGIN(end_cancelled_wait, &waiter);
  RESUME_CANCEL(lock_user.cancel_state);
  wait_for_wake(&waiter, nanoseconds);
  DEFER_CANCEL_AGAIN(lock_user.cancel_state);
  ON_CANCEL_END();
}

void library_lock_wake(void) {
  for (; waiters != NULL; waiters = waiters->next)
    uv_cond_signal(&waiters->woken);
}

void library_lock_forked(void) {
  (void)library_lock_create();
  waiters = NULL;
}
