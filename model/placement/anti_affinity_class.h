#ifndef MODEL_PLACEMENT_ANTI_AFFINITY_CLASS_H
#define MODEL_PLACEMENT_ANTI_AFFINITY_CLASS_H
/* Finds the groups that share a text of AntiAffinityClassNames.
 *
 * A drain asks this for every waiting role after each migration, so it must not read all groups.
 * The hash of a class selects a few sets of model/state/group_index.h, and the class's groups are
 * in each of them.  Other groups can be in all of those sets too, so the texts decide. */
#include "model/state/cluster.h"

bool anti_affinity_has_class(const struct cluster *cluster, uint32_t group);

/* Bit per node where another group of one of this group's classes runs, or is about to. */
uint64_t anti_affinity_nodes(const struct cluster *cluster, uint32_t group);

/* Call this when a group's classes have changed, or the group was deleted. */
void anti_affinity_index_group(struct cluster *cluster, uint32_t group);

/* Fills the sets, which group_index_derive() has emptied. */
void anti_affinity_derive(struct cluster *cluster);

#endif
