#include "model/placement/volume_balancer.h"
#include "model/groups/group_move.h"
#include "model/nodes/node.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/placement.h"
#include "model/properties/property_number.h"
#include "model/resources/locked_mode.h"
#include "model/resources/maintenance_mode.h"
#include "model/resources/shared_volume.h"
#include "model/resources/storage.h"
#include "model/state/node_set.h"
#include <string.h>

static bool is_enabled(const struct cluster *cluster) {
  return cluster->shared_volumes > 1 &&
         property_in_force(cluster, SCHEMA_CLUSTER_CSV_BALANCER) != 0;
}

static bool is_volume(const struct cluster *cluster, const struct group *group) {
  return group->resource_count == 1 && shared_volume_exists(cluster, group->resources[0]);
}

static uint32_t next_owner(const struct group *group) {
  return group->moving_to != CLUSTER_NONE ? group->moving_to : group->owner;
}

bool volume_balancer_manages(const struct cluster *cluster, uint32_t group) {
  return is_volume(cluster, cluster_group(cluster, group)) && is_enabled(cluster);
}

void volume_balancer_count(const struct cluster *cluster, uint32_t volumes[NODES_MAX]) {
  memset(volumes, 0, NODES_MAX * sizeof volumes[0]);
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++)
    if (is_volume(cluster, cluster_group(cluster, i)))
      volumes[next_owner(cluster_group(cluster, i))]++;
}

void volume_balancer_node_joined(const struct cluster *cluster, struct effects *effects) {
  if (is_enabled(cluster))
    effects_follow_up(effects, EVENT_BALANCE_VOLUMES, 0, 0);
}

void volume_balancer_failed_over(const struct cluster *cluster, uint32_t group,
                                 struct effects *effects) {
  if (volume_balancer_manages(cluster, group))
    effects_follow_up(effects, EVENT_BALANCE_VOLUMES, 0, 0);
}

static bool is_active(const struct cluster *cluster, uint32_t node) {
  return cluster_node(cluster, node)->state == NODE_UP && node_takes_part(cluster, node);
}

/* A volume that is starting or moving can be redirected: several nodes may join at once. */
static bool may_move(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  if (!is_volume(cluster, group) || !is_active(cluster, group->owner))
    return false;
  const struct resource *disk = cluster_resource(cluster, group->resources[0]);
  bool in_use = disk->persistent_online && disk->state != RESOURCE_FAILED &&
                (group->state == GROUP_ONLINE || group->state == GROUP_PENDING);
  bool placed_by_hand = group->rules != 0 || group->return_to != CLUSTER_NONE ||
                        placement_rank(group, next_owner(group)) < NODES_MAX;
  return in_use && !placed_by_hand && disk->maintenance == MAINTENANCE_NONE && !group->destroyed &&
         !locked_mode_holds(cluster, index);
}

/* The node with the fewest volumes that can take this one; CLUSTER_NONE if a move would not help.
 */
static uint32_t target_of(const struct cluster *cluster, uint32_t index,
                          const uint32_t volumes[NODES_MAX]) {
  const struct group *group = cluster_group(cluster, index);
  uint32_t best = CLUSTER_NONE, fewest = volumes[next_owner(group)] - 1;
  uint64_t avoided = anti_affinity_nodes(cluster, index) | node_set_of(group->owner);
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (volumes[node] < fewest && !node_set_has(avoided, node) && is_active(cluster, node) &&
        storage_reached(cluster, node) && placement_possible(cluster, index, node)) {
      best = node;
      fewest = volumes[node];
    }
  return best;
}

/* While volumes of a lost node are still failing over, the counts are not final. */
static bool must_wait(const struct cluster *cluster, const uint32_t volumes[NODES_MAX]) {
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (volumes[node] > 0 && cluster_node(cluster, node)->state == NODE_DOWN)
      return true;
  return cluster->stops || cluster->heartbeats_missed;
}

bool volume_balancer_step(struct cluster *cluster, const struct event *event,
                          struct effects *effects) {
  uint32_t volumes[NODES_MAX], chosen = CLUSTER_NONE, target = CLUSTER_NONE, most = 1;
  volume_balancer_count(cluster, volumes);
  if (must_wait(cluster, volumes))
    return true;
  for (uint32_t i = cluster->count[OBJECT_GROUP]; i-- > 0;) {
    uint32_t count = volumes[next_owner(cluster_group(cluster, i))];
    uint32_t node =
        count > most && may_move(cluster, i) ? target_of(cluster, i, volumes) : CLUSTER_NONE;
    if (node != CLUSTER_NONE) {
      chosen = i;
      target = node;
      most = count;
    }
  }
  if (chosen == CLUSTER_NONE)
    return true;
  effects_log(effects, LOG_ID_GROUP_MOVES, chosen, cluster_group(cluster, chosen)->owner, target);
  group_move_begin(cluster, chosen, target, 0, effects);
  effects_follow_up(effects, event->kind, 0, 0);
  return true;
}
