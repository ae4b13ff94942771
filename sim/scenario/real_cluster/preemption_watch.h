#ifndef SIM_SCENARIO_REAL_CLUSTER_PREEMPTION_WATCH_H
#define SIM_SCENARIO_REAL_CLUSTER_PREEMPTION_WATCH_H
/* Adds the roles that a run's VMs preempt to its journal.
 *
 * ClusAPI does not say for whom a role was preempted. It counts as the run's doing if it has the
 * status PREEMPTED, and a VM with a higher priority that the run has started or moved is on its
 * node. The status ends when the role starts again, possibly on another node, so it is also read
 * while the run waits. */
#include "sim/scenario/real_cluster/restore_point.h"

struct preemption_watch {
  struct scenario *access;
  const struct clusapi_table *api; /* the real functions */
  struct restore_point *point;     /* has the earlier state and the journal */
  bool has_new_vm;                 /* the run has created the resource of a VM */
  bool has_waited;                 /* set by each wait; for the caller to reset */
};

void preemption_watch_look(struct preemption_watch *watch);

/* The real functions, with a GetClusterNotify that looks first. A process has one watch at a time,
 * and the table is valid while `watch` is. */
const struct clusapi_table *preemption_watch_table(struct preemption_watch *watch);

#endif
