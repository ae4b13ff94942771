#ifndef MODEL_CONTROL_NETWORK_ROLE_H
#define MODEL_CONTROL_NETWORK_ROLE_H
/* Validates a change of a network's Role property (mscs/networks-role). */
#include "model/nodes/network.h"

/* Returns ERROR_CLUSTER_NETWORK_HAS_DEPENDENTS if an IP address needs client access on the network,
 * ERROR_CLUSTER_LAST_INTERNAL_NETWORK if no network would be left for cluster traffic, or 0. */
uint32_t network_role_refusal(const struct cluster *cluster, uint32_t network, uint64_t role);

#endif
