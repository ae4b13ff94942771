#include "sim/requests/request_differences.h"
#include "model/groups/group.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/node_drain.h"
#include "model/placement/affinity_rule.h"
#include "model/placement/placement.h"
#include "model/resources/locked_mode.h"
#include "model/resources/shared_volume.h"

static bool is_another_node_up(const struct cluster *cluster, uint32_t drained) {
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (node != drained && cluster_node(cluster, node)->state == NODE_UP)
      return true;
  return false;
}

/* The two reasons of docs/fidelity/nodes.md "drain-forced".  A VM that is starting, stopping or
 * migrating cannot go offline at this moment either, but the drain waits for it. */
static bool resists_forced_drain(const struct cluster *cluster, uint32_t group) {
  if (placement_choose(cluster, group, PLACEMENT_MOVE) == CLUSTER_NONE)
    return true;
  uint32_t machine = group_machine(cluster, group);
  uint32_t resource = machine == CLUSTER_NONE ? machine : cluster_vm(cluster, machine)->resource;
  return resource != CLUSTER_NONE &&
         cluster_resource(cluster, resource)->state == RESOURCE_ONLINE &&
         !group_migrates(cluster, group) && !virtual_machine_can_go_offline(cluster, machine, 0);
}

static enum difference difference_of_drain(const struct cluster *cluster,
                                           const struct event *drain) {
  if (!is_another_node_up(cluster, drain->subject))
    return DIFFERENCE_LAST_NODE_DRAIN;
  if ((drain->value & PAUSE_REMAIN_ON_PAUSED_NODE_ON_MOVE_ERROR) != 0)
    return DIFFERENCE_COUNT;
  for (uint32_t group = 0; group < cluster->count[OBJECT_GROUP]; group++)
    if (!cluster_is_deleted(cluster, OBJECT_GROUP, group) &&
        cluster_group(cluster, group)->owner == drain->subject &&
        resists_forced_drain(cluster, group))
      return DIFFERENCE_FORCED_DRAIN;
  return DIFFERENCE_COUNT;
}

static bool changes_locked_group(const struct cluster *cluster, const struct event *change) {
  return change->argument < cluster->count[OBJECT_GROUP] &&
         !cluster_is_deleted(cluster, OBJECT_RESOURCE, change->subject) &&
         (locked_mode_of_group(cluster, cluster_resource(cluster, change->subject)->group) ||
          locked_mode_of_group(cluster, change->argument));
}

static bool leaves_preferring_role(const struct cluster *cluster, const struct event *resume) {
  for (uint32_t i = 0;
       resume->value == RESUME_FAILBACK_PER_POLICY && i < cluster->count[OBJECT_GROUP]; i++) {
    const struct group *group = cluster_group(cluster, i);
    if (!group->deleted && group->auto_failback && group->drained_from != resume->subject &&
        placement_rank(group, resume->subject) < placement_rank(group, group->owner) &&
        placement_possible(cluster, i, resume->subject))
      return true;
  }
  return false;
}

enum difference request_difference(const struct cluster *cluster, const struct event *event) {
  const uint64_t refused_pair = MOVE_IGNORE_RESOURCE_STATUS | MOVE_QUEUE_ENABLED;
  switch (event->kind) {
  case EVENT_DRAIN_NODE:
    return difference_of_drain(cluster, event);
  case EVENT_RESUME_NODE:
    return leaves_preferring_role(cluster, event) ? DIFFERENCE_UNDRAINED_FAILBACK
                                                  : DIFFERENCE_COUNT;
  case EVENT_MOVE_GROUP:
  case EVENT_MOVE_GROUP_LIVE:
    return (event->value & refused_pair) == refused_pair ? DIFFERENCE_QUEUED_LOCKED_MOVE
                                                         : DIFFERENCE_COUNT;
  case EVENT_ONLINE_GROUP:
  case EVENT_ONLINE_GROUP_ON:
  case EVENT_OFFLINE_GROUP:
  case EVENT_SET_PREFERRED_OWNER:
    return shared_volume_occupies(cluster, event->subject) ? DIFFERENCE_VOLUME_GROUP
                                                           : DIFFERENCE_COUNT;
  case EVENT_CHANGE_RESOURCE_GROUP:
    return changes_locked_group(cluster, event) ? DIFFERENCE_LOCKED_GROUP : DIFFERENCE_COUNT;
  default:
    return DIFFERENCE_COUNT;
  }
}

void request_meet_newer_flags(struct world *world, const struct event *event) {
  static const struct {
    enum event_kind request;
    uint32_t flag;
    enum difference difference;
  } flags[] = {
      {EVENT_ONLINE_GROUP, GROUP_ONLINE_IGNORE_AFFINITY_RULE, DIFFERENCE_NEWER_GROUP_START_FLAG},
      {EVENT_ONLINE_GROUP_ON, GROUP_ONLINE_IGNORE_AFFINITY_RULE, DIFFERENCE_NEWER_GROUP_START_FLAG},
      {EVENT_MOVE_GROUP, GROUP_MOVE_IGNORE_AFFINITY_RULE, DIFFERENCE_NEWER_MOVE_FLAG},
      {EVENT_MOVE_GROUP_LIVE, GROUP_MOVE_IGNORE_AFFINITY_RULE, DIFFERENCE_NEWER_MOVE_FLAG},
      {EVENT_ONLINE_RESOURCE, RESOURCE_ONLINE_IGNORE_AFFINITY_RULE,
       DIFFERENCE_NEWER_RESOURCE_START_FLAG}};
  for (size_t i = 0; i < sizeof flags / sizeof flags[0]; i++)
    if (event->kind == flags[i].request && (event->value & flags[i].flag) != 0)
      (void)world_meet_newer(world, flags[i].difference);
}
