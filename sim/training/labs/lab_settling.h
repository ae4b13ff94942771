#ifndef SIM_TRAINING_LABS_LAB_SETTLING_H
#define SIM_TRAINING_LABS_LAB_SETTLING_H
/* When a cluster has finished reacting to a trainee's last change.  The page's clock Auto stops
 * there, and a submission ends there, so that work in progress is not graded as a failure. */
#include "sim/training/labs/lab_attempt.h"

/* Whether nothing is pending, moving, draining or being repaired. */
bool lab_is_quiet(const struct world *world);

/* `changed_at` is the time of the last change.  `attempt` is NULL outside a lab. */
bool lab_has_settled(const struct world *world, const struct lab_attempt *attempt,
                     uint64_t changed_at);

struct lab_ending {
  uint64_t time;
  uint64_t instants; /* that lead from the present to that time */
};

/* Finds that time in a copy of the attempt.  It is the present if memory runs out, or if a
 * submission could not have that many steps. */
struct lab_ending lab_ending_after(struct lab_attempt *attempt, uint64_t changed_at);

/* Where a submission ends: the same after the attempt's last change.  It is the present if there
 * was none, or if the lab is solved. */
struct lab_ending lab_ending_of(struct lab_attempt *attempt);

#endif
