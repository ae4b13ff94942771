#include "sim/remote/calling_thread.h"
#include <stdatomic.h>
#include <stddef.h>

bool calling_thread_has_changed(void) {
  static _Thread_local char own; /* its address tells threads apart */
  static _Atomic(const char *) last;
  return atomic_load_explicit(&last, memory_order_relaxed) != &own &&
         atomic_exchange(&last, &own) != NULL;
}

#ifndef _WIN32
int calling_thread_set_cancel(int state) {
  (void)pthread_setcancelstate(state, &state);
  return state;
}
#endif
