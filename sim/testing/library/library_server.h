#ifndef SIM_TESTING_LIBRARY_LIBRARY_SERVER_H
#define SIM_TESTING_LIBRARY_LIBRARY_SERVER_H
/* The library as a client of `wsfcsim serve`.  WSFCSIM_SERVER is read once, at the first call. */
#include "sim/clusapi/clusapi_table.h"
#include "sim/testing/protocol/remote_answer.h"

/* Returns NULL if the process has a cluster of its own. */
const struct clusapi_table *library_server_table(void);

/* These two leave WSFCSIM_SERVER unread before the first call.  The lead is that of hosts_clock.h;
 * it stays as it is while the server does not answer. */
bool library_server_is_used(void);
uint64_t library_server_lead(void);

/* WsfcsimOpen(): replaces the cluster for all clients. */
void library_server_open(const char *scenario, const char *database, const char *clock,
                         struct remote_answer *answer);

/* WsfcsimCommand().  The file of "lab FILE" is read here, and its text is sent. */
void library_server_command(const char *line, const struct line_watcher *watcher,
                            struct remote_answer *answer);
uint32_t library_server_start(const char *scenario);
uint32_t library_server_computer_name(LPWSTR name, DWORD units);

#endif
