#include "sim/remote/calling_thread.h"
#include <stdatomic.h>
#include <stddef.h>

static _Thread_local bool is_helper;

void calling_thread_become_helper(void) {
  is_helper = true;
}

bool calling_thread_has_changed(void) {
  static _Thread_local char own; /* its address tells threads apart */
  static _Atomic(const char *) last;
  return !is_helper && atomic_load_explicit(&last, memory_order_relaxed) != &own &&
         atomic_exchange(&last, &own) != NULL;
}

#ifndef _WIN32
int calling_thread_set_cancel(int state) {
  (void)pthread_setcancelstate(state, &state);
  return state;
}
#endif
