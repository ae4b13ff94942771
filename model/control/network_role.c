#include "model/control/network_role.h"
#include "model/properties/property_number.h"
#include "model/resources/ip_address.h"
#include "model/state/status.h"

static uint64_t role_of(const struct cluster *cluster, uint32_t network) {
  struct property_holder holder = {CONTROL_OBJECT_NETWORK, network};
  return property_configured(cluster, holder, SCHEMA_NETWORK_ROLE);
}

static bool has_address(const struct cluster *cluster, uint32_t network) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++)
    if (ip_address_network(cluster, i) == network)
      return true;
  return false;
}

static bool is_only_internal_one(const struct cluster *cluster, uint32_t network) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
    if (i != network && (role_of(cluster, i) & NETWORK_ROLE_INTERNAL) != 0)
      return false;
  return true;
}

uint32_t network_role_refusal(const struct cluster *cluster, uint32_t network, uint64_t role) {
  uint64_t lost = role_of(cluster, network) & ~role;
  if ((lost & NETWORK_ROLE_CLIENTS) != 0 && has_address(cluster, network))
    return WIN32_CLUSTER_NETWORK_HAS_DEPENDENTS;
  if ((lost & NETWORK_ROLE_INTERNAL) != 0 && is_only_internal_one(cluster, network))
    return WIN32_CLUSTER_LAST_INTERNAL_NETWORK;
  return WIN32_SUCCESS;
}
