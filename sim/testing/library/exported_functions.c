/* The functions libclusapi.so exports: ClusAPI, each between the lock and the clock. */
#include "model/state/inlining.h"
#include "model/state/status.h"
#include "sim/clusapi/simulated_clusapi.h"
#include "sim/testing/library/call_observer.h"
#include "sim/testing/library/counted_calls.h"
#include "sim/testing/library/library_cluster.h"
#include "sim/testing/library/library_gaps.h"
#include "sim/testing/library/library_opening.h"
#include "sim/testing/library/library_server.h"
#include "sim/testing/library/notify_events.h"
#include "sim/testing/protocol/remote_clusapi.h"
#include <errno.h>

/* The lock is not held where there is no cluster. */
static DWORD fail(DWORD status) {
  SetLastError(status);
  return status;
}

/* How a function that has no status to return says that it failed. */
#define FAILED_STATUS(result, status)  (result)(fail(status))
#define FAILED_HANDLE(result, status)  (fail(status), (result)NULL)
#define FAILED_BOOLEAN(result, status) (fail(status), (result)0)
#define FAILED_COUNT(result, status)   (fail(status), (result)0)
#define FAILED_STATE(result, status)   (fail(status), (result)(-1))

/* Counts the call, and returns if the program has staged a failure for it. */
#define COUNT_OR_FAIL(failure, result, name)                                                       \
  uint32_t staged = counted_call(COUNTED_##name, dwControlCode);                                   \
  if (staged != WIN32_SUCCESS) {                                                                   \
    library_tell_stopped_call(#name, dwControlCode, staged, COUNTED_CALL_WAS_STAGED);              \
    return FAILED_##failure(result, staged);                                                       \
  }

#define FORWARD(name, arguments)                                                                   \
  const struct clusapi_table *server = library_server_table();                                     \
  if (server != NULL) {                                                                            \
    library_observe_call(#name, dwControlCode);                                                    \
    return server->name arguments;                                                                 \
  }

/* Whether a function answered that it is not modelled. */
#define IS_GAP_STATUS(answer)  ((DWORD)(answer) == WIN32_CALL_NOT_IMPLEMENTED)
#define IS_GAP_HANDLE(answer)  ((answer) == NULL && IS_GAP_STATUS(GetLastError()))
#define IS_GAP_BOOLEAN(answer) ((answer) == 0 && IS_GAP_STATUS(GetLastError()))
#define IS_GAP_STATE(answer)   ((int)(answer) == -1 && IS_GAP_STATUS(GetLastError()))
#define IS_GAP_COUNT(answer)   false

/* The parameter of the control functions hides this constant; the other functions have no code. */
static const DWORD dwControlCode = 0;
#ifdef __GNUC__
#pragma GCC diagnostic ignored "-Wshadow"
#endif

#define ORDINARY(failure, result, name, parameters, arguments)                                     \
  static ALWAYS_INLINE result call_##name parameters {                                             \
    FORWARD(name, arguments)                                                                       \
    uint32_t status = library_enter();                                                             \
    if (status != WIN32_SUCCESS)                                                                   \
      return FAILED_##failure(result, status);                                                     \
    library_note_call();                                                                           \
    result answer = library_table()->name arguments;                                               \
    if (simulated_clusapi_mixed_handles())                                                         \
      library_warn_of_mixed_handles(#name);                                                        \
    status = library_leave();                                                                      \
    return status == WIN32_SUCCESS ? answer : FAILED_##failure(result, status);                    \
  }                                                                                                \
  result WINAPI name parameters {                                                                  \
    COUNT_OR_FAIL(failure, result, name)                                                           \
    result answer = call_##name arguments;                                                         \
    if (IS_GAP_##failure(answer))                                                                  \
      library_gap_of_call(#name, dwControlCode);                                                   \
    return answer;                                                                                 \
  }

#define FAILED_CLOSE FAILED_BOOLEAN
#define FAILED_END   FAILED_STATUS

/* A handle can be closed whatever becomes of the database. */
#define CLOSING(failure, result, name, parameters, arguments)                                      \
  result WINAPI name parameters {                                                                  \
    COUNT_OR_FAIL(failure, result, name)                                                           \
    FORWARD(name, arguments)                                                                       \
    uint32_t status = library_enter_to_close();                                                    \
    if (status != WIN32_SUCCESS)                                                                   \
      return FAILED_##failure(result, status);                                                     \
    result answer = library_table()->name arguments;                                               \
    (void)library_leave();                                                                         \
    return answer;                                                                                 \
  }

/* Waits for dwMilliseconds, a parameter or a variable. */
#define WAIT(result, name, arguments)                                                              \
  struct library_wait wait = library_wait_begin(dwMilliseconds);                                   \
  uint32_t status = WIN32_SUCCESS;                                                                 \
  do {                                                                                             \
    status = library_enter();                                                                      \
    if (status != WIN32_SUCCESS)                                                                   \
      return (result)fail(status);                                                                 \
    dwMilliseconds = library_wait_slice(&wait);                                                    \
    status = (uint32_t)library_table()->name arguments;                                            \
  } while (library_wait_again(&wait, &status));                                                    \
  return (result)(status == WIN32_SUCCESS ? status : fail(status));

#define WAITING(result, name, parameters, arguments)                                               \
  result WINAPI name parameters {                                                                  \
    COUNT_OR_FAIL(STATUS, result, name)                                                            \
    FORWARD(name, arguments)                                                                       \
    WAIT(result, name, arguments)                                                                  \
  }

#define BLOCKING(result, name, parameters, arguments)                                              \
  result WINAPI name parameters {                                                                  \
    COUNT_OR_FAIL(STATUS, result, name)                                                            \
    FORWARD(name, arguments)                                                                       \
    DWORD dwMilliseconds = INFINITE;                                                               \
    WAIT(result, name, arguments)                                                                  \
  }

#define FUNCTION(failure, ...)       FUNCTION_##failure(failure, __VA_ARGS__)
#define FUNCTION_STATUS              ORDINARY
#define FUNCTION_HANDLE              ORDINARY
#define FUNCTION_BOOLEAN             ORDINARY
#define FUNCTION_STATE               ORDINARY
#define FUNCTION_COUNT               ORDINARY
#define FUNCTION_WAIT(failure, ...)  WAITING(__VA_ARGS__)
#define FUNCTION_BLOCK(failure, ...) BLOCKING(__VA_ARGS__)
#define FUNCTION_CLOSE               CLOSING
#define FUNCTION_END                 CLOSING
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION

#define WITH_REASON(result, name, parameters, other, arguments)                                    \
  result WINAPI name parameters {                                                                  \
    (void)lpszReason;                                                                              \
    return other arguments;                                                                        \
  }
#include "sim/testing/library/functions_with_reasons.def"
#undef WITH_REASON

/* By it a program, or a backend, knows whom it talks to. */
const char *WINAPI WsfcsimVersion(void) {
  return WSFCSIM_VERSION;
}

/* What runs a scenario on a loaded library gives a simulator the cluster to be. */
DWORD WINAPI WsfcsimStart(const char *scenario);
DWORD WINAPI WsfcsimStart(const char *scenario) {
  if (scenario == NULL)
    return WIN32_INVALID_PARAMETER;
  return library_server_table() != NULL ? library_server_start(scenario) : library_start(scenario);
}

/* For GetComputerName of sim/testing/windows_shim. */
DWORD WINAPI WsfcsimComputerName(LPWSTR name, DWORD units);
DWORD WINAPI WsfcsimComputerName(LPWSTR name, DWORD units) {
  if (library_server_table() != NULL)
    return library_server_computer_name(name, units);
  uint32_t status = library_enter();
  if (status != WIN32_SUCCESS)
    return status;
  status = simulated_clusapi_computer_name(name, units);
  (void)library_leave();
  return status;
}

/* For the waits of sim/testing/windows_shim.  If this thread's wait on the event's port would make
 * the clock jump, jumps to the port's next notification, at most by the time-out.  Otherwise it
 * returns at once. Returns FALSE if the handle is not the event of a port. */
BOOL WINAPI WsfcsimJumpToEvent(HANDLE event, DWORD milliseconds);
BOOL WINAPI WsfcsimJumpToEvent(HANDLE event, DWORD milliseconds) {
  if (library_server_is_used())
    return remote_clusapi_jump_to_event(event, milliseconds);
  return notify_events_pumps() && library_jump_to_event(event, milliseconds);
}

#ifndef _WIN32
DWORD WINAPI GetLastError(void) {
  return library_table()->GetLastError();
}

/* errno is for runtimes that read it instead. */
void WINAPI SetLastError(DWORD status) {
  simulated_clusapi_set_last_error(status);
  errno = (int)status;
}
#endif
