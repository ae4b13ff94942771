#ifndef SIM_TESTING_LIBRARY_CALL_OBSERVER_H
#define SIM_TESTING_LIBRARY_CALL_OBSERVER_H
/* Lets the resource host see the calls of the DLLs that it has loaded. */
#include "sim/clusapi/sdk/win32_types.h"
#include <stdint.h>

/* Runs on the caller's thread, before a call goes to the server or is refused as not modelled.
 * `code` is the control code, or 0. */
typedef void WINAPI call_observer(const char *function, uint32_t code);

/* Exported.  Call it before other threads use the library. */
void WINAPI WsfcsimObserveCalls(call_observer *observer);

void library_observe_call(const char *function, uint32_t code);

#endif
