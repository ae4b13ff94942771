#ifndef SIM_SCENARIO_REAL_CLUSTER_CHANGE_GUARD_H
#define SIM_SCENARIO_REAL_CLUSTER_CHANGE_GUARD_H
/* A table of ClusAPI that stands between a run and a real cluster. It writes every change to the
 * journal and the restore file before it is sent, and refuses destructive changes and connections
 * to other clusters. After one refusal it refuses every change.
 *
 * It covers the functions with which commands and the conformance kit change a cluster. Whoever
 * makes them use another one must add it to change_guard.c. */
#include "sim/scenario/real_cluster/restore_point.h"

struct change_guard {
  const struct clusapi_table *api; /* the real functions */
  struct scenario *access;         /* reads with them */
  const struct cluster_snapshot *before;
  struct change_journal *journal;
  struct restore_point *point;
  bool allows_destructive;
  const char *refusal; /* what the refused call would have done; NULL until then */
  bool refused_as_destructive;
  bool refused_as_unrecorded; /* the restore point has the reason */
};

/* The functions have no context, so a process has one guard at a time. The table is valid while
 * `guard` is. */
const struct clusapi_table *change_guard_table(struct change_guard *guard);

#endif
