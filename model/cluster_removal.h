#ifndef MODEL_CLUSTER_REMOVAL_H
#define MODEL_CLUSTER_REMOVAL_H
/* DestroyCluster: deletes the configuration.  Hosts, networks, disks and VMs remain
 * (docs/fidelity/cmdlets.md, "remove-cluster"). */
#include "model/state/effects.h"

bool cluster_removal_apply(struct cluster *cluster, const struct event *event,
                           struct effects *effects);

#endif
