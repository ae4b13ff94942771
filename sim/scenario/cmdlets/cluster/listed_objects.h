#ifndef SIM_SCENARIO_CMDLETS_CLUSTER_LISTED_OBJECTS_H
#define SIM_SCENARIO_CMDLETS_CLUSTER_LISTED_OBJECTS_H
/* The objects that a Get cmdlet lists (docs/fidelity/cmdlets.md, "listed-volumes"). */
#include "sim/scenario/reading/cluster_reader.h"

/* Visits the objects of a kind whose names match `pattern`.  For "*", the lists of resources and
 * groups leave out Cluster Shared Volumes and their groups, unlike ClusterEnum. */
void listed_objects_each(struct scenario *scenario, HCLUSTER cluster, DWORD kind,
                         const char *pattern, reader_visit *visit, void *context);

#endif
