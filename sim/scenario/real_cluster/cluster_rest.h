#ifndef SIM_SCENARIO_REAL_CLUSTER_CLUSTER_REST_H
#define SIM_SCENARIO_REAL_CLUSTER_CLUSTER_REST_H
/* Waits until the operations on a real cluster have ended, at most ten minutes each. Ctrl-C does
 * not end these waits: they belong to restoring the cluster. */
#include "sim/scenario/language/scenario_state.h"
#include "sim/scenario/real_cluster/change_journal.h"

/* Until the group is not pending, not queued for a move, and its VM is not migrating. */
void cluster_rest_of_group(struct scenario *scenario, HCLUSTER cluster, const char *group);

/* The same after a request to move it, which may take a moment to show. */
void cluster_rest_after_move(struct scenario *scenario, HCLUSTER cluster, const char *group,
                             const char *node);

/* The same for all groups and drains that the changes in the journal may concern. */
void cluster_rest_of_journal(struct scenario *scenario, HCLUSTER cluster,
                             const struct change_journal *journal, bool of_all_groups);

#endif
