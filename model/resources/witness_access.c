#include "model/resources/witness_access.h"
#include "model/nodes/link.h"
#include "model/nodes/node.h"
#include "model/quorum/quorum.h"
#include "model/resources/storage.h"
#include "model/resources/witness.h"
#include "model/state/node_set.h"

bool witness_access_of(const struct cluster *cluster, uint32_t resource, uint32_t node) {
  enum resource_type type = cluster_resource(cluster, resource)->type;
  if (!witness_is_capable(type))
    return true;
  if (cluster_resource(cluster, resource)->reservation == RESERVATION_HELD)
    return false;
  if (type == TYPE_PHYSICAL_DISK)
    return storage_reached(cluster, node);
  uint32_t server = quorum_server_of(cluster, resource);
  return cluster_host(cluster, node)->witness_access == WITNESS_REACHED &&
         (server == CLUSTER_NONE ||
          (cluster_host(cluster, server)->powered && link_hears(cluster, node, server)));
}

bool witness_access_of_side(const struct cluster *cluster, uint64_t side) {
  for (; cluster->witness != CLUSTER_NONE && side != 0; side &= side - 1)
    if (witness_access_of(cluster, cluster->witness, node_set_first(side)))
      return true;
  return false;
}

/* During a partition the witness does not fail over; the sides arbitrate for it. */
void witness_access_look(const struct cluster *cluster, struct effects *effects) {
  if (cluster->witness == CLUSTER_NONE || cluster->heartbeats_missed)
    return;
  const struct resource *witness = cluster_resource(cluster, cluster->witness);
  uint32_t owner = cluster_group(cluster, witness->group)->owner;
  if (witness->type != TYPE_PHYSICAL_DISK && witness->state == RESOURCE_ONLINE &&
      node_takes_part(cluster, owner) && !witness_access_of(cluster, cluster->witness, owner))
    effects_order(effects, ORDER_AWAIT_POLL, cluster->witness);
}

bool witness_access_set(struct cluster *cluster, const struct event *event,
                        struct effects *effects) {
  struct host *host = cluster_host(cluster, event->subject);
  if (event->argument > WITNESS_DENIED)
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  effects_change(effects, PROPERTY_NODE_WITNESS_ACCESS, event->subject, host->witness_access,
                 event->argument);
  host->witness_access = (uint8_t)event->argument;
  witness_access_look(cluster, effects);
  return true;
}
