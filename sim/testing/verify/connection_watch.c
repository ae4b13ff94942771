#include "sim/testing/verify/connection_watch.h"
#include "sim/scenario/real_cluster/real_cluster.h"

static const struct clusapi_table *watched;
static uint32_t *lost_status;
static DWORD last_error;

static void notice(DWORD status) {
  if (real_cluster_is_unreachable(status))
    *lost_status = status;
}

static void notice_failure(bool failed) {
  last_error = failed ? watched->GetLastError() : (DWORD)WIN32_SUCCESS;
  notice(last_error);
}

static DWORD WINAPI watched_GetLastError(void) {
  return last_error;
}

/* Closing a handle must not hide the error of the call before it. */
#define NOTICE_CLOSE(result)   (void)(result)
#define NOTICE_END(result)     (void)(result)
#define NOTICE_STATUS(result)  notice((DWORD)(result))
#define NOTICE_WAIT            NOTICE_STATUS
#define NOTICE_BLOCK           NOTICE_STATUS
#define NOTICE_HANDLE(result)  notice_failure((result) == NULL)
#define NOTICE_BOOLEAN(result) notice_failure((result) == 0)
#define NOTICE_COUNT           NOTICE_BOOLEAN
#define NOTICE_STATE(result)   notice_failure((int)(result) == -1)
#define FUNCTION(failure, type, name, parameters, arguments)                                       \
  static type WINAPI watched_##name parameters {                                                   \
    type result = watched->name arguments;                                                         \
    NOTICE_##failure(result);                                                                      \
    return result;                                                                                 \
  }
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION

const struct clusapi_table *connection_watch(const struct clusapi_table *api, uint32_t *lost) {
  static const struct clusapi_table table = {
      .GetLastError = watched_GetLastError,
#define FUNCTION(failure, type, name, parameters, arguments) .name = watched_##name,
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION
  };
  watched = api;
  lost_status = lost;
  return &table;
}
