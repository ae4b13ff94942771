#ifndef SIM_SCENARIO_CMDLETS_CLUSTER_RESOURCE_RELEASE_H
#define SIM_SCENARIO_CMDLETS_CLUSTER_RESOURCE_RELEASE_H
/* Scripts remove a disk that is online, or one of several alternative IP addresses, without
 * preparing it (docs/fidelity/cmdlets.md, "remove-resource"). */
#include "sim/scenario/cmdlets/cmdlet.h"

bool resource_is_shared_volume(struct scenario *scenario, HCLUSTER cluster, const char *name);

/* Removes a disk or address from the dependencies in which it is an alternative.  Returns false,
 * and changes nothing, for other resources and for one that is needed. */
bool resource_release(struct cmdlet *cmdlet, const char *name);

#endif
