#ifndef MODEL_NODES_NETWORK_STATE_H
#define MODEL_NODES_NETWORK_STATE_H
/* The states that the cluster gives its networks and their interfaces (STA-022; sdk-api
 * CLUSTER_NETWORK_STATE, CLUSTER_NETINTERFACE_STATE). */
#include "model/state/effects.h"

enum network_state { NETWORK_UNAVAILABLE, NETWORK_DOWN, NETWORK_PARTITIONED, NETWORK_UP };
enum interface_state {
  INTERFACE_UNAVAILABLE,
  INTERFACE_FAILED,
  INTERFACE_UNREACHABLE,
  INTERFACE_UP
};

enum network_state network_state(const struct cluster *cluster, uint32_t network);
enum interface_state network_state_of_interface(const struct cluster *cluster, uint32_t network,
                                                uint32_t node);

/* Updates the states after each step while links are cut, because they depend on the membership. */
void network_state_follow_links(struct cluster *cluster, struct effects *effects);

#endif
