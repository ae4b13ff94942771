#ifndef SIM_SCENARIO_CMDLETS_CLUSTER_TAKEN_DISKS_H
#define SIM_SCENARIO_CMDLETS_CLUSTER_TAKEN_DISKS_H
/* A VM's role takes the ordinary disks that hold its files (model/groups/vm_disks.h).  Scenarios
 * that were written for 0.4.0 expect such a disk in Available Storage, and must still build. */
#include "sim/scenario/cmdlets/cmdlet.h"

/* Whether a role has taken the disk, and the line does not have -AsInPowerShell. */
bool taken_disk_is_tolerated(const struct cmdlet *cmdlet, const char *name);

/* Returns such a disk to Available Storage, if it can then become a Cluster Shared Volume. */
void taken_disk_return(const struct cmdlet *cmdlet, const char *name);

#endif
