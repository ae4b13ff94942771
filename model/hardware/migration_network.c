#include "model/hardware/migration_network.h"
#include "model/hardware/hardware.h"
#include "model/hardware/network_address.h"
#include "model/nodes/network.h"

/* The lowest priority number with which the host accepts the network; UINT64_MAX if it does not. */
static uint64_t priority_of(const struct cluster *cluster, uint32_t node, uint32_t network) {
  uint64_t best = UINT64_MAX;
  if (hardware_number(cluster, hardware_of_host(node), HW_HOST_ANY_NETWORK) != 0)
    return 0;
  for (uint32_t entry = CLUSTER_NONE;
       (entry = hardware_next(cluster, hardware_of_host(node), HW_MIGRATION_NETWORK, entry)) !=
       CLUSTER_NONE;) {
    struct subnet subnet = {(uint32_t)hardware_number(cluster, entry, HW_MIGRATION_ADDRESS),
                            (uint32_t)hardware_number(cluster, entry, HW_MIGRATION_PREFIX_LENGTH)};
    uint64_t priority = hardware_number(cluster, entry, HW_MIGRATION_PRIORITY);
    if (priority < best && subnet_contains(subnet, host_address(cluster, node, network)))
      best = priority;
  }
  return best;
}

bool migration_network_excludes(const struct cluster *cluster, uint32_t node, uint32_t network) {
  return hardware_next(cluster, hardware_of_host(node), HW_MIGRATION_NETWORK, CLUSTER_NONE) !=
             CLUSTER_NONE &&
         priority_of(cluster, node, network) == UINT64_MAX;
}

uint32_t migration_network_between_hosts(const struct cluster *cluster, uint32_t source,
                                         uint32_t destination) {
  uint32_t best = CLUSTER_NONE;
  uint64_t best_rank = UINT64_MAX;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++) {
    uint64_t priority = priority_of(cluster, destination, i);
    if (priority == UINT64_MAX || cluster_network(cluster, i)->excluded ||
        !network_connects(cluster, i, source, destination))
      continue;
    uint64_t rank = priority << 32 | cluster_network(cluster, i)->metric;
    if (rank < best_rank) {
      best = i;
      best_rank = rank;
    }
  }
  return best;
}
