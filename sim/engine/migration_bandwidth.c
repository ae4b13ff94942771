#include "sim/engine/migration_bandwidth.h"
#include "model/hardware/hardware.h"
#include "model/nodes/network.h"
#include "model/properties/property_number.h"
#include "model/state/fixed_point.h"
#include "model/state/node_set.h"
#include "sim/engine/migration_transfer.h"

/* The host's own option, or else the scenario's. */
static enum world_performance performance_of(const struct engine *engine, uint32_t node) {
  static const enum world_performance options[] = {WORLD_TCP, WORLD_COMPRESSION, WORLD_SMB};
  if (hardware_is_used(engine->cluster)) {
    uint64_t own = hardware_number(engine->cluster, hardware_of_host(node), HW_HOST_PERFORMANCE);
    if (own < sizeof options / sizeof options[0])
      return options[own];
  }
  return engine->over_smb ? WORLD_SMB : engine->compresses ? WORLD_COMPRESSION : WORLD_TCP;
}

/* Bytes/s, or UINT64_MAX without a limit. */
static uint64_t smb_limit(const struct engine *engine) {
  const struct cluster *cluster = engine->cluster;
  uint64_t total = 0;
  if (property_in_force(cluster, SCHEMA_CLUSTER_SET_SMBBANDWIDTH_LIMIT) == 0)
    return UINT64_MAX;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
    total += engine->bandwidth[i];
  uint64_t share = fixed_point_multiply_divide(
      total, property_in_force(cluster, SCHEMA_CLUSTER_SMBBANDWIDTH_LIMIT_FACTOR), 10000);
  return share > 0 ? share : 1;
}

/* Bytes/s. */
static uint64_t bandwidth_of(const struct engine *engine, uint32_t network, uint32_t node) {
  assert(network < engine->cluster->limits.networks);
  uint64_t limit = performance_of(engine, node) == WORLD_SMB ? smb_limit(engine) : UINT64_MAX;
  return limit < engine->bandwidth[network] ? limit : engine->bandwidth[network];
}

bool migration_bandwidth_lacks_multichannel(const struct engine *engine, uint32_t vm) {
  const struct cluster *cluster = engine->cluster;
  const struct transfer *transfer = &engine->transfers[vm];
  uint64_t speed = engine->bandwidth[transfer->network];
  if (performance_of(engine, transfer->source) != WORLD_SMB || smb_limit(engine) <= speed)
    return false;
  /* Migrations with a limit of their own may not even fill one network. */
  if (transfer->most != 0 &&
      transfer->most <= speed / cluster_host(cluster, transfer->source)->migrations)
    return false;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
    if (i != transfer->network && engine->bandwidth[i] >= speed &&
        network_connects(cluster, i, transfer->source, transfer->destination))
      return true;
  return false;
}

void migration_bandwidth_set(struct engine *engine, uint32_t network) {
  for (uint32_t node = 0; node < engine->sharing.nodes; node++) {
    if (node_set_has(engine->cluster->elsewhere, node)) /* its side has properties of its own */
      continue;
    uint64_t bytes = bandwidth_of(engine, network, node);
    engine->sharing.links[link_sharing_outgoing(&engine->sharing, network, node)].capacity = bytes;
    engine->sharing.links[link_sharing_incoming(&engine->sharing, network, node)].capacity = bytes;
  }
}

void migration_bandwidth_apply(struct engine *engine, uint32_t network) {
  migration_bandwidth_set(engine, network);
  for (uint32_t node = 0; node < engine->sharing.nodes; node++)
    if (!node_set_has(engine->cluster->elsewhere, node))
      migration_transfer_share(engine, link_sharing_outgoing(&engine->sharing, network, node),
                               link_sharing_incoming(&engine->sharing, network, node));
}

/* Compressed memory takes half of the network, and all that leaves a host together needs its idle
 * cores; where these would be slower than the network, memory travels as it is. */
uint64_t migration_bandwidth_of_memory(const struct engine *engine, uint32_t vm) {
  const struct flow *flow = &engine->sharing.flows[vm];
  if (performance_of(engine, engine->transfers[vm].source) != WORLD_COMPRESSION || flow->rate == 0)
    return flow->rate;
  const struct link *link = &engine->sharing.links[flow->links[0]];
  uint64_t sent = link->capacity - link->left;
  uint64_t most = (uint64_t)engine->idle_cores[engine->transfers[vm].source] * CORE_COMPRESSES;
  uint64_t memory = most < 2 * sent ? most : 2 * sent;
  return memory > sent ? fixed_point_multiply_divide(flow->rate, memory, sent) : flow->rate;
}

void migration_bandwidth_follow(struct engine *engine, const struct change *change) {
  assert(change->property == PROPERTY_CLUSTER_COMMON);
  if (change->which != property_which_of_row(SCHEMA_CLUSTER_SET_SMBBANDWIDTH_LIMIT) &&
      change->which != property_which_of_row(SCHEMA_CLUSTER_SMBBANDWIDTH_LIMIT_FACTOR))
    return;
  for (uint32_t network = 0; network < engine->cluster->count[OBJECT_NETWORK]; network++)
    migration_bandwidth_apply(engine, network);
}
