#ifndef MODEL_NODES_NETWORK_EXCLUSION_H
#define MODEL_NODES_NETWORK_EXCLUSION_H
/* A network that was defined as excluded and one that MigrationExcludeNetworks lists are the same
 * fact.  network.c has these functions. */
#include "model/state/cluster.h"

/* If the stored property lacks an excluded network, writes the IDs of all that fit into `list`, and
 * returns true. */
bool network_exclusion_list(const struct cluster *cluster, char *list, size_t size);

/* Call this after the property was set or deleted: only the networks that it lists stay excluded.
 */
void network_exclusion_follow_property(struct cluster *cluster);

#endif
