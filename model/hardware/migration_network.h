#ifndef MODEL_HARDWARE_MIGRATION_NETWORK_H
#define MODEL_HARDWARE_MIGRATION_NETWORK_H
/* The networks on which a host accepts live migrations (Add-VMMigrationNetwork). */
#include "model/state/cluster.h"

/* Whether the host's list keeps the cluster from using a network.  An empty list does not. */
bool migration_network_excludes(const struct cluster *cluster, uint32_t node, uint32_t network);

/* The network for a move without the cluster, or CLUSTER_NONE. */
uint32_t migration_network_between_hosts(const struct cluster *cluster, uint32_t source,
                                         uint32_t destination);

#endif
