#include "model/nodes/network_state.h"
#include "model/nodes/link.h"
#include "model/state/node_set.h"

enum network_state network_state(const struct cluster *cluster, uint32_t index) {
  const struct network *network = cluster_network(cluster, index);
  if (cluster->created && node_set_members(cluster) == 0)
    return NETWORK_UNAVAILABLE;
  return network->up ? (enum network_state)network->link_state : NETWORK_DOWN;
}

enum interface_state network_state_of_interface(const struct cluster *cluster, uint32_t index,
                                                uint32_t node) {
  const struct network *network = cluster_network(cluster, index);
  if (!node_set_has(node_set_members(cluster), node))
    return INTERFACE_UNAVAILABLE;
  if (!node_set_has(network->interfaces & ~network->alone, node))
    return INTERFACE_FAILED;
  return network->up && !node_set_has(network->unreachable, node) ? INTERFACE_UP
                                                                  : INTERFACE_UNREACHABLE;
}

static void follow(struct cluster *cluster, uint32_t index, uint64_t members,
                   struct effects *effects) {
  struct network *network = cluster_network(cluster, index);
  uint64_t on = network->up ? members & network->interfaces : 0, alone = 0, unreachable = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++) {
    uint64_t others = on & ~node_set_of(i);
    if (node_set_has(on, i) && others != 0 && (others & ~link_cut_from(cluster, index, i)) == 0)
      alone |= node_set_of(i);
  }
  /* If all nodes are cut off, the network has failed rather than their interfaces. */
  bool down = alone != 0 && alone == on;
  if (down)
    alone = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (node_set_has(on & ~alone, i) && (on & ~alone & link_cut_from(cluster, index, i)) != 0)
      unreachable |= node_set_of(i);
  enum network_state state = down               ? NETWORK_DOWN
                             : unreachable != 0 ? NETWORK_PARTITIONED
                                                : NETWORK_UP;
  effects_change(effects, PROPERTY_NETWORK_ALONE, index, network->alone, alone);
  effects_change(effects, PROPERTY_NETWORK_UNREACHABLE, index, network->unreachable, unreachable);
  effects_change(effects, PROPERTY_NETWORK_LINK_STATE, index, network->link_state, state);
  network->alone = alone;
  network->unreachable = unreachable;
  network->link_state = (uint8_t)state;
}

void network_state_follow_links(struct cluster *cluster, struct effects *effects) {
  uint64_t members = node_set_members(cluster);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
    follow(cluster, i, members, effects);
}
