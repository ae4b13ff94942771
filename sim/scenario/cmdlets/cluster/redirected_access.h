#ifndef SIM_SCENARIO_CMDLETS_CLUSTER_REDIRECTED_ACCESS_H
#define SIM_SCENARIO_CMDLETS_CLUSTER_REDIRECTED_ACCESS_H
/* Redirected access of a Cluster Shared Volume, for the cmdlets of maintenance mode. */
#include "sim/scenario/cmdlets/cmdlet.h"

/* Suspend-ClusterResource -RedirectedAccess, or its end, and the volume's row. */
void redirected_access_turn(struct cmdlet *cmdlet, bool on);

/* The cmdlet's -Name is a volume's with redirected access. */
bool redirected_access_is_on(const struct cmdlet *cmdlet);

/* Reads that for any volume, and returns the status. */
uint32_t redirected_access_read(struct scenario *scenario, HCLUSTER cluster, const char *name,
                                bool *is_requested);
uint32_t redirected_access_set(struct scenario *scenario, HCLUSTER cluster, const char *name,
                               bool redirected);

#endif
