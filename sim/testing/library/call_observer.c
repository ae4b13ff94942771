#include "sim/testing/library/call_observer.h"
#include <stddef.h>

static call_observer *observer;

void WINAPI WsfcsimObserveCalls(call_observer *given) {
  observer = given;
}

void library_observe_call(const char *function, uint32_t code) {
  if (observer != NULL)
    observer(function, code);
}
