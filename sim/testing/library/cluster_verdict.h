#ifndef SIM_TESTING_LIBRARY_CLUSTER_VERDICT_H
#define SIM_TESTING_LIBRARY_CLUSTER_VERDICT_H
/* A process fails if its cluster was not what the test meant: a fault of it never happened, or it
 * is not that of the session that started the process.  Call these functions with the library's
 * lock. */
#include "sim/testing/library/library_opening.h"

/* After the set-up. */
void cluster_verdict_begin(const struct library_opened *cluster);

/* The program has not chosen this cluster itself.  This may add a gap to `failed_lines`. */
void cluster_verdict_of_environment(struct library_opened *cluster);

/* Whether the cluster has faults that must happen before it ends. */
bool cluster_verdict_needs_faults(const struct library_opened *cluster);

/* Before another cluster replaces this one. */
void cluster_verdict_replace(const struct library_opened *cluster);

/* In a new process, which answers only for what it does itself. */
void cluster_verdict_forked(const struct library_opened *cluster);

/* At the end of the process.  Appends the unmet faults of all its clusters, as lines of
 * gap_record.h. */
void cluster_verdict_end(const struct library_opened *cluster, struct text *lines);

#endif
