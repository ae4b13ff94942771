#ifndef MODEL_STATE_NODE_SET_H
#define MODEL_STATE_NODE_SET_H
/* Sets of nodes, or of their hosts: as a bit set. */
#include "model/state/cluster.h"
#include "model/state/fixed_point.h"

static inline uint64_t node_set_of(uint32_t node) {
  assert(node < NODES_MAX);
  return UINT64_C(1) << node;
}

static inline bool node_set_has(uint64_t nodes, uint32_t node) {
  return (nodes & node_set_of(node)) != 0;
}

static inline uint32_t node_set_first(uint64_t nodes) {
  return fixed_point_lowest_bit(nodes);
}

static inline uint32_t node_set_count(uint64_t nodes) {
  uint32_t count = 0;
  for (; nodes != 0; nodes &= nodes - 1)
    count++;
  return count;
}

/* Every host. */
static inline uint64_t node_set_all(const struct cluster *cluster) {
  uint32_t count = cluster->count[OBJECT_NODE];
  return count == NODES_MAX ? UINT64_MAX : node_set_of(count) - 1;
}

/* The nodes that are Up or Paused, whether or not they still respond. */
static inline uint64_t node_set_members(const struct cluster *cluster) {
  uint64_t members = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++) {
    enum node_state state = cluster_node(cluster, i)->state;
    members |= state == NODE_UP || state == NODE_PAUSED ? node_set_of(i) : 0;
  }
  return members;
}

#endif
