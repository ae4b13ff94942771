#include "sim/library/program_threads.h"
#include "sim/library/library_cluster.h"
#include <errno.h>
#include <stdatomic.h>

static _Thread_local char this_thread; /* its address tells threads apart */

static _Atomic(const char *) jumping_thread; /* whose wait moved the clock last; NULL at first */
static atomic_bool other_thread_has_called;  /* since that thread began to do so */
static atomic_uint threads_in_waits;

static void warn_of_listener(void) {
  static atomic_flag has_warned = ATOMIC_FLAG_INIT;
  if (atomic_flag_test_and_set(&has_warned))
    return;
  int status = errno; /* the call's, for runtimes that read that */
  library_tell("warning: a thread that waits for notifications has moved the clock ahead while "
               "another thread uses the cluster; set WSFCSIM_CLOCK=real, or give a server "
               "--clock real, so that listening takes no time");
  errno = status;
}

void program_threads_note_jump(void) {
  if (atomic_exchange(&jumping_thread, &this_thread) != &this_thread)
    other_thread_has_called = false;
}

/* A thread that only reads the result after the waiting thread has finished is not overtaken. */
void program_threads_note_call(void) {
  const char *jumping = atomic_load_explicit(&jumping_thread, memory_order_relaxed);
  if (jumping == NULL || jumping == &this_thread)
    return;
  other_thread_has_called = true;
  if (threads_in_waits > 0)
    warn_of_listener();
}

/* A listener with a time-out may have been between two waits when the other thread called. */
void program_threads_begin_wait(void) {
  threads_in_waits++;
  if (jumping_thread == &this_thread && other_thread_has_called)
    warn_of_listener();
}

void program_threads_end_wait(void *nothing) {
  (void)nothing;
  threads_in_waits--;
}

void program_threads_forked(void) {
  jumping_thread = NULL;
  threads_in_waits = 0;
}
