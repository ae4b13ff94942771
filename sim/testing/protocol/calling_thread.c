#include "sim/testing/protocol/calling_thread.h"
#include <stdatomic.h>

static _Thread_local bool is_helper;

void calling_thread_become_helper(void) {
  is_helper = true;
}

static _Atomic uint32_t last_thread;

/* The address of a thread-local variable would not do: a later thread can get the same one. */
uint32_t calling_thread_number(void) {
  static _Atomic uint32_t count;
  static _Thread_local uint32_t number;
  if (is_helper)
    return last_thread;
  if (number == 0)
    number = ++count;
  return number;
}

bool calling_thread_has_changed(void) {
  uint32_t own = calling_thread_number();
  return atomic_load_explicit(&last_thread, memory_order_relaxed) != own &&
         atomic_exchange(&last_thread, own) != 0;
}

#ifndef _WIN32
int calling_thread_set_cancel(int state) {
  (void)pthread_setcancelstate(state, &state);
  return state;
}
#endif
