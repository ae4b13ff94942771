#ifndef MODEL_HARDWARE_NETWORK_ADAPTER_H
#define MODEL_HARDWARE_NETWORK_ADAPTER_H
/* The network adapters of VMs.  A VM whose adapters were never changed has a default adapter
 * without rows, for which these functions take CLUSTER_NONE. */
#include "model/state/effects.h"

bool network_adapter_has_default(const struct cluster *cluster, uint32_t vm);

/* The MAC address of the default adapter.  It is outside the hosts' default ranges. */
uint64_t network_adapter_default_mac(uint32_t vm);

/* Gives the owner's adapters that have no MAC address one from the host's range. */
void network_adapter_assign_macs(struct cluster *cluster, uint32_t owner, uint32_t node,
                                 struct effects *effects);

/* The network to which `adapter VM on NETWORK` connects this adapter, or CLUSTER_NONE. */
uint32_t network_adapter_network(const struct cluster *cluster, uint32_t vm, uint32_t adapter);

enum adapter_link {
  ADAPTER_LINK_UNUSED, /* the adapter is not connected to a switch */
  ADAPTER_LINK_NO_SWITCH,
  ADAPTER_LINK_HOST_ONLY, /* an internal or private switch */
  ADAPTER_LINK_DOWN,
  ADAPTER_LINK_UP
};

/* What the adapter finds, or would find, on a host. */
enum adapter_link network_adapter_link(const struct cluster *cluster, uint32_t vm, uint32_t adapter,
                                       uint32_t node);

/* Whether the link of a protected adapter of the VM is down on a host. */
bool network_adapter_any_down(const struct cluster *cluster, uint32_t vm, uint32_t node);

#endif
