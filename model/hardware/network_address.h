#ifndef MODEL_HARDWARE_NETWORK_ADDRESS_H
#define MODEL_HARDWARE_NETWORK_ADDRESS_H
/* The IPv4 subnets of networks and the addresses of hosts (docs/fidelity/hosts.md).
 * An address is a number whose highest byte is written first. */
#include "model/state/cluster.h"

enum { IPV4_TEXT_SIZE = sizeof "255.255.255.255" };

struct subnet {
  uint32_t address, prefix_length;
};

/* These read A.B.C.D and A.B.C.D/N. */
bool ipv4_parse(const char *text, uint32_t *address);
bool subnet_parse(const char *text, struct subnet *subnet);

/* Whether a list of addresses, separated by commas, has this one. */
bool ipv4_is_listed(const char *list, uint32_t address);

/* These return `text`. */
const char *ipv4_format(uint32_t address, char text[IPV4_TEXT_SIZE]);
const char *subnet_format_length(struct subnet subnet, char text[IPV4_TEXT_SIZE]);

uint32_t ipv4_mask(uint32_t prefix_length);
bool subnet_contains(struct subnet subnet, uint32_t address);

/* 10.N.0.0/24 for the network with the index N, unless the scenario names a subnet. */
struct subnet network_default_subnet(uint32_t network);
struct subnet network_subnet(const struct cluster *cluster, uint32_t network);

/* The network whose subnet contains the address, or CLUSTER_NONE. */
uint32_t network_with_address(const struct cluster *cluster, uint32_t address);

/* The same among the subnets that the scenario names.  Only these select the network of an IP
 * Address resource: an address is in a default subnet by chance. */
uint32_t network_declared_for(const struct cluster *cluster, const char *address);

uint32_t host_address(const struct cluster *cluster, uint32_t node, uint32_t network);

/* The host that has the address, or CLUSTER_NONE. */
uint32_t host_with_address(const struct cluster *cluster, uint32_t address);

#endif
