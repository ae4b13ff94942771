#ifndef SIM_SCENARIO_REAL_CLUSTER_RUN_REACH_H
#define SIM_SCENARIO_REAL_CLUSTER_RUN_REACH_H
/* Which settings and which owners of roles the calls in a journal can have changed. */
#include "sim/scenario/real_cluster/cluster_changes.h"

/* Whether the run's calls can have changed this property or fact of an object that they went to.
 * Owners and states of roles are no settings. */
bool run_reaches_setting(const struct change_journal *journal, const struct cluster_change *change);

/* Whether the run may have taken a volume offline or into maintenance mode, which stops its VMs. */
bool run_may_have_stopped_a_volume(const struct cluster_snapshot *before,
                                   const struct change_journal *journal);

enum run_reach {
  REACH_NONE,     /* if the role has moved, somebody else has caused that */
  REACH_POSSIBLE, /* the run or somebody else */
  REACH_CERTAIN,  /* the run */
};

/* Who is responsible for the owner of a role. `group` is its name before the run. */
enum run_reach run_reach_of_owner(const struct cluster_snapshot *before,
                                  const struct cluster_snapshot *now,
                                  const struct change_journal *journal, const char *group);

#endif
