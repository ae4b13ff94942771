#ifndef SIM_TESTING_LIBRARY_LIBRARY_AWAIT_H
#define SIM_TESTING_LIBRARY_LIBRARY_AWAIT_H
/* An `await` in the process's own cluster, which gives the program's other threads their turn
 * (others_turn.h).  Call every function with the library's lock. */
#include "sim/scenario/commands/others_turn.h"
#include "sim/scenario/language/scenario_host.h"

/* Call this for each new cluster. */
void library_await_begin_cluster(void);

/* For a process that was just forked, which has only one thread. */
void library_await_forked(void);

/* The calling thread makes a request that is more than closing a handle. */
void library_await_note_user(void);
bool library_await_has_several_users(void);

/* Whether an `await` has released the lock for a turn.  The clock must not jump then. */
bool library_await_holds_clock(void);

/* What one line needs while it runs. */
struct library_await {
  struct scenario_host host;
  struct others_turn turn;
  uint32_t status; /* why the cluster could not be used after a turn, or 0 */
  uint64_t deadline;
  struct library_await *next;
};

/* Sets `await` up, and returns the host for the line.  Returns NULL if the line needs none. */
const struct scenario_host *library_await_host(struct library_await *await, const char *line);

#endif
