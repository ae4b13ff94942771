#ifndef SIM_SCENARIO_CMDLETS_CLUSTER_DISK_CMDLETS_H
#define SIM_SCENARIO_CMDLETS_CLUSTER_DISK_CMDLETS_H
#include "sim/scenario/cmdlets/cmdlet.h"

/* For New-Cluster and Add-ClusterNode: adds all available disks without printing them, and waits
 * for them.  Returns false if the wait was stopped. */
bool cmdlet_add_available_disks(struct cmdlet *cmdlet);

#endif
