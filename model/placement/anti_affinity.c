#include "model/placement/anti_affinity.h"
#include "model/groups/group.h"
#include "model/groups/group_move.h"
#include "model/groups/group_work.h"
#include "model/groups/move_queue.h"
#include "model/nodes/node.h"
#include "model/placement/affinity_rule.h"
#include "model/placement/placement.h"
#include "model/properties/property_number.h"
#include "model/resources/resource.h"
#include "model/state/failure_cause.h"
#include "model/state/group_index.h"

/* --- ClusterEnforcedAntiAffinity, and affinity rules --- */

static bool is_enforced(const struct cluster *cluster) {
  return property_configured_of_cluster(cluster, SCHEMA_CLUSTER_CLUSTER_ENFORCED_ANTI_AFFINITY) !=
         0;
}

uint64_t anti_affinity_forbidden(const struct cluster *cluster, uint32_t group) {
  return (is_enforced(cluster) ? anti_affinity_nodes(cluster, group) : 0) |
         affinity_rule_forbidden(cluster, group);
}

uint32_t anti_affinity_refusal(const struct cluster *cluster, uint32_t group, uint32_t node,
                               bool ignored) {
  assert(node < cluster->count[OBJECT_NODE]);
  /* Every queued move asks this after each migration, and few roles have a class. */
  if (!ignored && anti_affinity_has_class(cluster, group) && is_enforced(cluster) &&
      ((anti_affinity_nodes(cluster, group) >> node) & 1) != 0)
    return WIN32_NODE_CANT_HOST_RESOURCE;
  return affinity_rule_refusal(cluster, group, node, ignored);
}

void anti_affinity_changed(struct cluster *cluster, struct effects *effects) {
  if (cluster->groups_waiting > 0 &&
      (cluster->count[OBJECT_AFFINITY_RULE] > 0 || is_enforced(cluster)))
    move_queue_wake(cluster, effects);
}

/* A request that said that rules do not matter is the last word of its administrator. */
static bool is_kept(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  return !group->rules_ignored &&
         ((anti_affinity_forbidden(cluster, index) >> group->owner) & 1) != 0;
}

void anti_affinity_check(struct cluster *cluster, uint32_t index, struct effects *effects) {
  struct group *group = cluster_group(cluster, index);
  assert(index < cluster->count[OBJECT_GROUP]);
  if (!placement_comes(cluster, index) || !group_move_runs_nothing(cluster, index))
    return;
  bool kept = is_kept(cluster, index);
  if (kept)
    effects_log_failure(effects, LOG_ID_GROUP_NOT_STARTED, index, CLUSTER_NONE, CLUSTER_NONE,
                        CAUSE_KEPT_APART);
  for (uint32_t i = 0; kept && i < group->resource_count; i++)
    if (cluster_resource(cluster, group->resources[i])->goal == GOAL_ONLINE) {
      effects_log(effects, LOG_ID_KEPT_APART, group->resources[i], CLUSTER_NONE, CLUSTER_NONE);
      group_work_set_goal(cluster, group->resources[i], GOAL_NONE, effects);
    }
  group_change_status(cluster, index, &group->kept_apart, kept, effects);
}

void anti_affinity_forget(struct cluster *cluster, uint32_t index, struct effects *effects) {
  group_change_status(cluster, index, &cluster_group(cluster, index)->kept_apart, false, effects);
}

bool anti_affinity_try_again(struct cluster *cluster, uint32_t index, uint32_t node,
                             struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  assert(node < cluster->count[OBJECT_NODE]);
  if (!group->kept_apart || group->unmonitored || group->owner == node ||
      cluster_node(cluster, node)->state != NODE_UP || !placement_possible(cluster, index, node) ||
      !group_move_runs_nothing(cluster, index) ||
      ((anti_affinity_nodes(cluster, index) >> node) & 1) != 0 ||
      ((affinity_rule_forbidden(cluster, index) >> node) & 1) != 0)
    return false;
  effects_log(effects, LOG_ID_GROUP_MOVES, index, group->owner, node);
  group_move_hand_over(cluster, index, node, effects);
  return true;
}

/* The first group from `index` on that is kept offline, or CLUSTER_NONE. */
static uint32_t next_kept_apart(const struct cluster *cluster, uint32_t index) {
  const struct group_selection not_online = {.not_online = true};
  uint32_t count = cluster->count[OBJECT_GROUP];
  for (; (index = group_index_next(cluster, index, count, not_online)) < count; index++)
    if (cluster_group(cluster, index)->kept_apart)
      return index;
  return CLUSTER_NONE;
}

void anti_affinity_offer_node(const struct cluster *cluster, uint32_t node,
                              struct effects *effects) {
  if (next_kept_apart(cluster, 0) != CLUSTER_NONE)
    effects_follow_up(effects, EVENT_SWEEP_KEPT_APART, node, 0);
}

void anti_affinity_group_left(const struct cluster *cluster, uint32_t index, uint32_t node,
                              struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  if ((group->rules != 0 || anti_affinity_has_class(cluster, index)) && !group->kept_apart)
    anti_affinity_offer_node(cluster, node, effects);
}

static bool start_on_vacated_node(struct cluster *cluster, const struct event *event,
                                  uint32_t index, struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  if (group->cold || group_unattended(cluster, index) != WIN32_SUCCESS ||
      group_move_waits(cluster, index))
    return false;
  if (group->owner != event->subject) /* roles that must stay together would chase each other */
    return !affinity_rule_binds(cluster, index) &&
           anti_affinity_try_again(cluster, index, event->subject, effects);
  if (is_kept(cluster, index))
    return false;
  group_work_restore(cluster, index, effects);
  return true;
}

bool anti_affinity_sweep(struct cluster *cluster, const struct event *event,
                         struct effects *effects) {
  if (cluster_node(cluster, event->subject)->state != NODE_UP ||
      !node_answers(cluster, event->subject))
    return true;
  uint32_t index = next_kept_apart(cluster, event->argument);
  while (index != CLUSTER_NONE && !start_on_vacated_node(cluster, event, index, effects))
    index = next_kept_apart(cluster, index + 1);
  if (index != CLUSTER_NONE)
    effects_follow_up(effects, event->kind, event->subject, index + 1);
  return true;
}
