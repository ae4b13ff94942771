#include "model/nodes/resumed_start.h"
#include "model/groups/group.h"
#include "model/groups/group_work.h"
#include "model/placement/anti_affinity.h"
#include "model/state/node_set.h"
#include "model/state/sweep.h"

static void set_awaits_resume(struct cluster *cluster, uint32_t index, bool awaits,
                              struct effects *effects) {
  struct group *group = cluster_group(cluster, index);
  effects_change(effects, PROPERTY_GROUP_AWAITS_RESUME, index, group->awaits_resume, awaits);
  group->awaits_resume = awaits;
}

void resumed_start_await(struct cluster *cluster, uint32_t group, struct effects *effects) {
  const struct node *owner = cluster_node(cluster, cluster_group(cluster, group)->owner);
  if (owner->state == NODE_PAUSED && !owner->stops)
    set_awaits_resume(cluster, group, true, effects);
}

void resumed_start_forget(struct cluster *cluster, uint32_t group, struct effects *effects) {
  if (cluster_group(cluster, group)->awaits_resume)
    set_awaits_resume(cluster, group, false, effects);
}

static bool awaits_resume_of(const struct group *group, uint64_t nodes) {
  return group->awaits_resume && sweep_is_owned_by(group, nodes);
}

void resumed_start_begin(const struct cluster *cluster, uint32_t node, struct effects *effects) {
  uint32_t count = cluster->count[OBJECT_GROUP];
  if (sweep_next_group(cluster, 0, count, awaits_resume_of, node_set_of(node)) < count)
    effects_follow_up(effects, EVENT_SWEEP_AWAITED_RESUME, node, 0);
  /* Roles that wait for a node of their own could not use this one so far. */
  anti_affinity_offer_node(cluster, node, effects);
}

static bool start_after_resume(struct cluster *cluster, const struct event *event, uint32_t group,
                               struct effects *effects) {
  if (group_tier(cluster, group) != event->value)
    return false;
  group_work_restore(cluster, group, effects);
  if (cluster_group(cluster, group)->state != GROUP_PENDING)
    resumed_start_forget(cluster, group, effects);
  return true;
}

bool resumed_start_sweep(struct cluster *cluster, const struct event *event,
                         struct effects *effects) {
  if (cluster_node(cluster, event->subject)->state != NODE_UP || event->value >= PRIORITY_TIERS)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (sweep_groups(cluster, event, awaits_resume_of, node_set_of(event->subject),
                   start_after_resume, effects) &&
      event->value + 1 < PRIORITY_TIERS)
    effects_follow_up_with(effects, event->kind, event->subject, 0, event->value + 1);
  return true;
}
