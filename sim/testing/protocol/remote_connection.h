#ifndef SIM_TESTING_PROTOCOL_REMOTE_CONNECTION_H
#define SIM_TESTING_PROTOCOL_REMOTE_CONNECTION_H
/* This process as a client of the server that WSFCSIM_SERVER names.  Threads that wait at the same
 * time each have a connection; the server knows them as one client. */
#include "sim/scenario/world_line.h"
#include "sim/testing/protocol/remote_frame.h"

enum { REMOTE_ERROR_SIZE = 512 };

/* True if WSFCSIM_SERVER is set and not empty. */
bool remote_is_named(void);

/* Sends a request and replaces `answer` with the reply.  Returns 0, or a Win32 code with a message.
 * A `repeatable` request is sent again if an old connection turns out to be dead.  `watcher` is
 * NULL unless the request has REQUEST_WATCHED.  A thread that is cancelled here frees both texts.
 */
uint32_t remote_exchange(struct text *request, bool repeatable, const struct line_watcher *watcher,
                         struct text *answer, char error[REMOTE_ERROR_SIZE]);

/* One lock protects the connections and the handles.  It is never held while waiting. */
void remote_lock(void);
void remote_unlock(void);

/* With the lock, in a forked process: it becomes a new client. */
void remote_connections_forked(void);

#endif
