#ifndef SIM_SCENARIO_COMMANDS_OTHERS_TURN_H
#define SIM_SCENARIO_COMMANDS_OTHERS_TURN_H
/* Before an `await` lets the clock jump to its limit, other threads and clients get a turn of some
 * real seconds to cause the value (docs/testing/time.md, "Test an agent").  This is the rule for
 * both the library and the server.  They pass in the wall time, in microseconds. */
#include "sim/scenario/language/scenario_state.h"

enum cluster_users { USERS_NONE, USERS_ONE, USERS_SEVERAL };

/* What the owner of a cluster keeps.  It begins with zeros for each new cluster. */
struct shared_cluster {
  enum cluster_users users;
  uint64_t wasted;  /* wall time of the turns that were in vain since something last happened */
  uint64_t records; /* world_record_count() after the last `await` that failed */
};

/* Call this for each request, unless it only closes a handle.  `is_other_user` is true if another
 * thread or client made the previous one. */
static inline void shared_cluster_note_user(struct shared_cluster *shared, bool is_other_user) {
  if (shared->users != USERS_SEVERAL)
    shared->users = shared->users == USERS_ONE && is_other_user ? USERS_SEVERAL : USERS_ONE;
}

enum others_turn_state {
  TURN_NOT_OFFERED, /* the line is no `await` of a value */
  TURN_OFFERED,     /* the clock has not jumped beside another user yet */
  TURN_DUE,         /* it begins when the cluster has settled */
  TURN_NEEDLESS,    /* the cluster gets the value by itself */
  TURN_GIVEN,       /* from `began` to `ends`, which may be over */
  TURN_USED         /* the value was there while the waiting thread slept */
};

/* The turn of one line.  Its host sets `shared`, and leaves the rest zero. */
struct others_turn {
  struct shared_cluster *shared;
  enum others_turn_state state;
  uint64_t began, ends;
  uint64_t limit; /* the duration after `within` */
  struct scenario *scenario;
  world_condition *has_value; /* it reads the scenario's world */
  void *context;
};

/* --- for `await`; `turn` is NULL where nobody else can act --- */

void others_turn_offer(struct others_turn *turn, struct scenario *scenario, uint64_t limit,
                       world_condition *has_value, void *context);

/* Call this if the `await` has failed.  Returns what its message must add, or "". */
const char *others_turn_note_failure(struct others_turn *turn);

/* --- for the host --- */

/* Call this before the clock jumps.  Returns the wall time until which it must not, which may be
 * over.  `deadline` is the simulated time at which the wait ends. */
uint64_t others_turn_hold(struct others_turn *turn, uint64_t deadline, uint64_t wall);

#endif
