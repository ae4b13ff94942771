#include "model/storage/pool_review.h"
#include "model/groups/group.h"
#include "model/groups/group_work.h"
#include "model/machines/start_storage.h"
#include "model/nodes/node.h"
#include "model/resources/failure_policy.h"
#include "model/state/node_set.h"
#include "model/state/sweep.h"
#include "model/storage/pool_drive.h"
#include "model/storage/pool_maintenance.h"
#include "model/storage/pool_removal.h"
#include "model/storage/pool_repair.h"

/* The value of REVIEW_POOL when another side has changed the pool.  If this side answered with its
 * own account, the two would never agree. */
enum { REVIEW_FOR_OTHER_SIDE = 1 };

/* The values of START_POOL_VOLUMES.  A node that is late for the start of the cluster brings its
 * drives, so the volumes and then the VMs that failed without them need not wait for
 * RetryPeriodOnFailure. */
enum { START_ONLY_VOLUMES, START_VOLUMES_THEN_VMS, START_VMS };

/* --- the review --- */

/* The data of a retired drive is given up only while every volume can be rebuilt without it.
 * Otherwise the volumes come back if the drive does. */
static bool give_up_retired_drives(struct cluster *cluster, const struct pool_survey *survey,
                                   struct effects *effects) {
  if (survey->failed == 0 || !survey->has_quorum)
    return false;
  for (struct pool_volume volume = POOL_FIRST_VOLUME; pool_volume_next(cluster, &volume);)
    if (!pool_volume_is_readable(&volume, survey))
      return false;
  pool_volumes_mark_stale(cluster, survey->failed, effects);
  for (uint64_t nodes = survey->failed; nodes != 0; nodes &= nodes - 1)
    (void)pool_drives_move(cluster, node_set_first(nodes), POOL_ALL_DRIVES, DRIVE_TRIGGER_GIVE_UP,
                           effects);
  return true;
}

static bool is_online(const struct cluster *cluster, uint32_t resource) {
  return resource != CLUSTER_NONE &&
         cluster_resource(cluster, resource)->state == RESOURCE_ONLINE &&
         group_unattended(cluster, cluster_resource(cluster, resource)->group) == WIN32_SUCCESS;
}

static bool fail(struct cluster *cluster, uint32_t resource, struct effects *effects) {
  return failure_policy_fail(
      cluster, &(struct event){.kind = EVENT_FAIL_RESOURCE, .subject = resource}, effects);
}

/* Fails one resource at most, which causes another review.  Returns whether it did. */
static bool follow_drives(struct cluster *cluster, struct effects *effects) {
  struct pool_survey survey = pool_survey(cluster);
  if (give_up_retired_drives(cluster, &survey, effects)) {
    survey = pool_survey(cluster);
    assert(survey.failed == 0 && survey.rebuilt != 0);
  }
  if (pool_removal_follow_repairs(cluster, &survey, effects))
    survey = pool_survey(cluster);
  if (!survey.has_quorum && is_online(cluster, pool_resource(cluster)))
    return fail(cluster, pool_resource(cluster), effects);
  /* A volume goes on without a node only when the cluster has missed it.  Nodes that lose power
   * together therefore all keep current copies. */
  uint64_t unnoticed = node_set_members(cluster) & ~nodes_taking_part(cluster);
  bool offline = pool_is_offline(cluster);
  for (struct pool_volume volume = POOL_FIRST_VOLUME; pool_volume_next(cluster, &volume);) {
    if (!is_online(cluster, volume.resource))
      continue;
    if (offline || !pool_volume_is_readable(&volume, &survey))
      return fail(cluster, volume.resource, effects);
    uint64_t stale = volume.stale | (survey.missing & ~unnoticed);
    if (stale != volume.stale)
      hardware_set(cluster, volume.device, HW_POOL_VOLUME_STALE, stale, effects);
  }
  return false;
}

bool pool_review(struct cluster *cluster, const struct event *event, struct effects *effects) {
  if (!pool_exists(cluster))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  /* The nodes of a cluster that stops leave one after the other, but within the same instant. */
  if (cluster->stops || !follow_drives(cluster, effects))
    effects_order(effects,
                  event->value == REVIEW_FOR_OTHER_SIDE && effects->change_count == 0
                      ? ORDER_AWAIT_POOL
                      : ORDER_TIME_POOL,
                  0);
  return true;
}

static bool start_volume(struct cluster *cluster, const struct event *event, uint32_t index,
                         struct effects *effects) {
  const struct resource *disk = cluster_resource(cluster, index);
  (void)event;
  if (disk->state != RESOURCE_FAILED || !disk->persistent_online ||
      disk->restart_action == RESTART_ACTION_DONT_RESTART || !pool_has_resource(cluster, index) ||
      !pool_allows(cluster, index) || group_owner_refusal(cluster, disk->group) != WIN32_SUCCESS ||
      cluster_group(cluster, disk->group)->moving_to != CLUSTER_NONE ||
      group_migrates(cluster, disk->group))
    return false;
  failure_policy_begin_anew(cluster, index, effects);
  group_work_restore(cluster, disk->group, effects);
  return true;
}

static bool retry_vm(struct cluster *cluster, const struct event *event, uint32_t index,
                     struct effects *effects) {
  const struct resource *resource = cluster_resource(cluster, index);
  (void)event;
  if (resource->wait != WAIT_RETRY || start_storage_of(cluster, index) != START_STORAGE_COMING ||
      group_unattended(cluster, resource->group) != WIN32_SUCCESS)
    return false;
  effects_order(effects, ORDER_FORGET_RESOURCE, index);
  return failure_policy_restart(
      cluster, &(struct event){.kind = EVENT_RESTART_RESOURCE, .subject = index}, effects);
}

/* The pool has come online, and attaches the virtual disks that failed without it (POOL-023). */
bool pool_review_start_volumes(struct cluster *cluster, const struct event *event,
                               struct effects *effects) {
  if (sweep(cluster, OBJECT_RESOURCE, event, event->value == START_VMS ? retry_vm : start_volume,
            effects) &&
      event->value == START_VOLUMES_THEN_VMS)
    effects_follow_up_with(effects, event->kind, 0, 0, START_VMS);
  return true;
}

/* --- reading a step --- */

static bool has_pool_resource(const struct cluster *cluster, const struct group *group) {
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (pool_has_resource(cluster, group->resources[i]))
      return true;
  return false;
}

static void follow_guest(const struct cluster *cluster, uint32_t vm, struct effects *effects) {
  uint32_t resource = pool_repair_volume_of(cluster, vm);
  struct pool_volume volume;
  if (resource != CLUSTER_NONE && pool_volume_of(cluster, resource, &volume) &&
      hardware_is_set(cluster, volume.device, HW_POOL_VOLUME_BEHIND))
    effects_order(effects, ORDER_TIME_VOLUME, resource);
}

static void follow_join(struct cluster *cluster, uint32_t node, struct effects *effects) {
  if (!node_takes_part(cluster, node))
    return;
  if (nodes_taking_part(cluster) == node_set_of(node))
    cluster->late_nodes = nodes_in_cluster(cluster);
  else if (node_set_has(cluster->late_nodes, node))
    effects_follow_up_with(effects, EVENT_START_POOL_VOLUMES, 0, 0, START_VOLUMES_THEN_VMS);
  cluster->late_nodes &= ~node_set_of(node);
}

/* These two return whether the pool needs a review. */
static bool follow_change(struct cluster *cluster, const struct change *change,
                          struct effects *effects) {
  switch (change->property) {
  case PROPERTY_NODE_STATE:
  case PROPERTY_NODE_POWER:
  case PROPERTY_NODE_SERVICE:
  case PROPERTY_NODE_STORAGE:
  case PROPERTY_CLUSTER_STOPS:
    return true;
  case PROPERTY_NODE_DRAIN_STATUS:
    if (change->after == DRAIN_COMPLETED)
      pool_maintenance_after_drain(cluster, change->subject, effects);
    return change->after == DRAIN_COMPLETED;
  case PROPERTY_RESOURCE_STATE:
    if (change->after == RESOURCE_ONLINE &&
        cluster_resource(cluster, change->subject)->type == TYPE_STORAGE_POOL)
      effects_follow_up_with(effects, EVENT_START_POOL_VOLUMES, 0, 0, START_ONLY_VOLUMES);
    return pool_has_resource(cluster, change->subject);
  case PROPERTY_RESOURCE_PERSISTENT_STATE:
  case PROPERTY_RESOURCE_WAIT:
  case PROPERTY_RESOURCE_GOAL:
    return pool_has_resource(cluster, change->subject);
  case PROPERTY_GROUP_MOVING_TO:
  case PROPERTY_GROUP_STATUS_INFORMATION:
    return has_pool_resource(cluster, cluster_group(cluster, change->subject));
  case PROPERTY_VM_STATE:
    if (change->before == VM_ENABLED || change->after == VM_ENABLED)
      follow_guest(cluster, change->subject, effects);
    return false;
  case PROPERTY_VM_VOLUME:
    return hardware_rows_exist(cluster, HW_POOL_VOLUME_BEHIND);
  default:
    return false;
  }
}

static bool follow_event(struct cluster *cluster, const struct event *event,
                         struct effects *effects) {
  switch (event->kind) {
  case EVENT_ADD_NODE:
    pool_drives_claim(cluster, event->subject, effects);
    return true;
  case EVENT_NODE_JOINED:
    follow_join(cluster, event->subject, effects);
    return false;
  case EVENT_EVICT_NODE:
  case EVENT_NODE_EVICTED:
    return pool_removal_follow_eviction(cluster, event, effects);
  case EVENT_RESUME_NODE:
    pool_maintenance_after_resume(cluster, event->subject, effects);
    return true;
  case EVENT_EDIT_VM_HARDWARE:
    return hardware_rows_exist(cluster, HW_POOL_VOLUME_BEHIND);
  case EVENT_SWEEP_RESERVATIONS:
    if (event->argument == 0)
      effects_follow_up_with(effects, EVENT_REVIEW_POOL, 0, 0, REVIEW_FOR_OTHER_SIDE);
    return false;
  case EVENT_DRIVE_FAILED:
  case EVENT_DRIVE_LOST:
  case EVENT_DRIVE_RETIRED:
  case EVENT_DRIVE_RETURNED:
  case EVENT_SET_STORAGE_MAINTENANCE:
  case EVENT_CHANGE_POOL_DRIVES:
  case EVENT_REPAIR_DONE:
  case EVENT_DELETE_POOL_VOLUME:
    return true;
  default:
    return false;
  }
}

void pool_review_step(struct cluster *cluster, const struct event *event, struct effects *effects) {
  if (event->kind == EVENT_DESTROY_CLUSTER) {
    pool_remove(cluster, effects);
    return;
  }
  uint32_t count = effects->change_count;
  bool due = follow_event(cluster, event, effects);
  for (uint32_t i = 0; i < count; i++)
    due = follow_change(cluster, &effects->changes[i], effects) || due;
  if (due)
    effects_follow_up(effects, EVENT_REVIEW_POOL, 0, 0);
}
