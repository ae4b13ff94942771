#include "model/placement/default_owner.h"
#include "model/placement/placement.h"

void default_owner_set(struct cluster *cluster, uint32_t group, uint32_t node_id) {
  if (cluster->level >= LEVEL_WS2012)
    cluster_group(cluster, group)->default_owner = node_id;
}

void default_owner_enable(struct cluster *cluster, uint32_t group) {
  default_owner_set(cluster, group, cluster_group(cluster, group)->owner + 1);
}

void default_owner_follow(struct cluster *cluster, uint32_t index) {
  struct group *group = cluster_group(cluster, index);
  if (group->default_owner != UINT32_MAX)
    group->default_owner = group->owner + 1;
}

uint32_t default_owner_awaited(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  uint32_t preferred = placement_preferred(group, 0), node = group->default_owner - 1;
  if (preferred != CLUSTER_NONE)
    return preferred;
  bool is_member =
      node < cluster->count[OBJECT_NODE] && cluster_node(cluster, node)->state != NODE_NONE;
  return is_member && placement_possible(cluster, index, node) ? node : CLUSTER_NONE;
}
