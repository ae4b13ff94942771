#ifndef SIM_TESTING_VERIFY_CONNECTION_WATCH_H
#define SIM_TESTING_VERIFY_CONNECTION_WATCH_H
/* Notices a lost connection in any call, so that the kit does not report it as a difference. */
#include "sim/backends/backend.h"

/* Returns a table that calls `api`, and stores the status in *lost when a call did not reach the
 * cluster. There is one such table; the next call redirects it. */
const struct clusapi_table *connection_watch(const struct clusapi_table *api, uint32_t *lost);

#endif
