#ifndef TESTS_GUARANTEES_TIME_LIMITS_H
#define TESTS_GUARANTEES_TIME_LIMITS_H
/* How long a VM may be down, as an administrator would add it up from the settings of the cluster
 * and the timings of the scenario.  All values are microseconds.  None includes
 * RetryPeriodOnFailure. */
#include "sim/requests/world.h"

#define ONE_SECOND UINT64_C(1000000)

/* From the moment at which a role has its node until its VM runs. */
uint64_t time_to_start(const struct world *world);

/* The same with a save or shutdown before it. */
uint64_t time_to_move_offline(const struct world *world);

/* A VM that cannot start uses up its restarts on one node. */
uint64_t time_to_give_up(const struct world *world);

/* From the failure of any node until the others have removed it. */
uint64_t time_to_miss_a_node(const struct world *world);

/* From the crash of a host until its VMs run elsewhere. */
uint64_t time_to_fail_over(const struct world *world);

#endif
