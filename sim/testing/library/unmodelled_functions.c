/* What libclusapi.so exports and does not do: it says so.  Callers pass arguments that nothing here
 * reads; that is sound where the caller clears them away, as on every 64-bit system.  So clusapi.h,
 * which has their prototypes, is not included. */
#include "model/state/status.h"
#include "sim/clusapi/sdk/win32_types.h"
#include "sim/testing/library/counted_calls.h"
#include "sim/testing/library/library_gaps.h"

#ifndef _WIN32
void WINAPI SetLastError(DWORD status);
#endif

/* library_cluster.h declares this, but also includes clusapi.h. */
void library_tell_stopped_call(const char *function, uint32_t code, uint32_t status,
                               const char *why);

/* Sets the last error, and returns it. */
static DWORD refuse(enum counted_function function, const char *name) {
  DWORD status = counted_call(function, 0);
  if (status != WIN32_SUCCESS) {
    library_tell_stopped_call(name, 0, status, COUNTED_CALL_WAS_STAGED);
  } else {
    status = WIN32_CALL_NOT_IMPLEMENTED;
    library_tell_stopped_call(name, 0, status, "the function is not modelled");
    library_gap_of_call(name, 0);
  }
  SetLastError(status);
  return status;
}

/* `value` may be the variable `status`. */
#define STATUS_OF(name, type, value)                                                               \
  type WINAPI name(void);                                                                          \
  type WINAPI name(void) {                                                                         \
    DWORD status = refuse(COUNTED_##name, #name);                                                  \
    (void)status;                                                                                  \
    return value;                                                                                  \
  }
#define UNMODELLED(name, kind, why) UNMODELLED_##kind(name)
#define UNMODELLED_STATUS(name)     STATUS_OF(name, DWORD, status)
#define UNMODELLED_UNKNOWN(name)    STATUS_OF(name, DWORD, status)
#define UNMODELLED_HANDLE(name)     STATUS_OF(name, LPVOID, NULL)
#define UNMODELLED_BOOLEAN(name)    STATUS_OF(name, BOOL, 0)
#define UNMODELLED_STATE(name)      STATUS_OF(name, LONG, -1)
#define UNMODELLED_NOTHING(name)                                                                   \
  void WINAPI name(void);                                                                          \
  void WINAPI name(void) {                                                                         \
    (void)refuse(COUNTED_##name, #name);                                                           \
  }
#include "sim/testing/library/unmodelled_functions.def"
#undef UNMODELLED
