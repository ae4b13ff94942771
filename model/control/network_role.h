#ifndef MODEL_CONTROL_NETWORK_ROLE_H
#define MODEL_CONTROL_NETWORK_ROLE_H
/* Which roles a network may not be given (mscs/networks-role). */
#include "model/nodes/network.h"

/* 5067 where an IP address needs the network for clients, 5066 where no other one is left for the
 * cluster's own traffic; 0 else. */
uint32_t network_role_refusal(const struct cluster *cluster, uint32_t network, uint64_t role);

#endif
