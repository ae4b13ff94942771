#ifndef SIM_TESTING_PROTOCOL_REMOTE_CLUSAPI_H
#define SIM_TESTING_PROTOCOL_REMOTE_CLUSAPI_H
/* The ClusAPI table of the cluster that a server runs. */
#include "sim/clusapi/simulated_clusapi.h"
#include <stdint.h>

struct remote_listener {
  void (*say)(const char *message);                    /* why a call failed, or a warning */
  void (*warn_of_mixed_handles)(const char *function); /* may be NULL */
  const struct notify_events *events;                  /* NULL: ports have no events */
  void (*note_gaps)(const char *lines); /* of gap_record.h; NULL: only the server records them */
};

/* Call this once, before the table is used.  The listener must outlive the table's use. */
const struct clusapi_table *remote_clusapi_table(const struct remote_listener *listener);

/* While set, this thread's waits on ports make the clock jump, as a command's own wait does.  Those
 * of the other threads do so for a change by any thread of the program. */
void remote_clusapi_drive(bool drives);
bool remote_clusapi_drives(void);

/* The flags of a call or a line that tell the server which thread makes it, and who drives. */
uint32_t remote_clusapi_thread_flags(void);

/* See WsfcsimJumpToEvent().  Returns false if no port has this event. */
bool remote_clusapi_jump_to_event(HANDLE event, DWORD milliseconds);

/* Microseconds of real time after which a wait that follows a busy cluster gets the note. */
enum { SLOW_WAIT_TIME = 10000000 };
#define SLOW_WAIT_NOTE                                                                             \
  "note: a wait for notifications has followed the cluster for 10 s of real time; to speed it "    \
  "up, call WsfcsimDriveClock(TRUE), or choose the clock 20x"

/* While set, this thread's calls and lines are those with which the PowerShell modules prepare a
 * session.  They leave a world unwatched (world_history.h).  Returns the earlier setting. */
bool remote_clusapi_act_for_modules(bool acts);
uint32_t remote_clusapi_modules_flag(void); /* REQUEST_OF_MODULES, or 0 */

/* Call this for each request that is more than closing a handle.  Returns that flag, or else
 * REQUEST_OTHER_THREAD if another thread made the previous such request, or 0. */
uint32_t remote_clusapi_user_flags(void);

/* For a process that was just forked; see process_forks.h. */
void remote_clusapi_forked(void);

#endif
