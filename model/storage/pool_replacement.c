/* Sources: the pages of Set-PhysicalDisk, Remove-PhysicalDisk and Add-PhysicalDisk, and
 * docs/fidelity/spaces-direct.md, "pool-replacement". */
#include "model/storage/pool_replacement.h"
#include "model/state/node_set.h"
#include "model/storage/pool_removal.h"
#include "model/storage/pool_volume.h"

/* A stored database can have a rebuilt drive without that mark, so the volumes are asked too. */
bool pool_replacement_needs_drive(const struct cluster *cluster, const struct pool_drive *drive) {
  uint64_t stale = 0;
  for (struct pool_volume volume = POOL_FIRST_VOLUME; pool_volume_next(cluster, &volume);)
    stale |= volume.stale;
  return !pool_drive_is_empty(drive->state) ||
         (node_set_has(stale, drive->node) && !pool_drive_is_rebuilt(cluster, drive));
}

static uint32_t refusal_for_drive(const struct cluster *cluster, const struct pool_drive *drive,
                                  enum pool_drive_change change) {
  enum pool_drive_state shown = pool_drive_shown(cluster, drive);
  bool pooled = pool_drive_is_pooled(shown);
  if (change == POOL_CHANGE_ADD && pooled)
    return WIN32_ALREADY_EXISTS;
  if (change == POOL_CHANGE_ADD)
    return shown == POOL_DRIVE_UNPOOLED ? WIN32_SUCCESS : WIN32_RESOURCE_NOT_AVAILABLE;
  if (!pooled)
    return WIN32_NOT_FOUND;
  if (change == POOL_CHANGE_AUTO_SELECT && pool_drive_is_retired(shown) &&
      shown != POOL_DRIVE_WITHDRAWN)
    return WIN32_RESOURCE_NOT_AVAILABLE;
  return change == POOL_CHANGE_REMOVE && pool_replacement_needs_drive(cluster, drive)
             ? WIN32_BUSY
             : WIN32_SUCCESS;
}

static uint32_t refusal_for_drives(const struct cluster *cluster, uint32_t node, uint64_t drives,
                                   enum pool_drive_change change) {
  uint32_t status = pool_change_refusal(cluster);
  if (status == WIN32_SUCCESS && (!pool_survey(cluster).has_quorum || pool_is_offline(cluster)))
    status = WIN32_RESOURCE_NOT_ONLINE;
  for (struct pool_drive drive = {.node = node};
       status == WIN32_SUCCESS && pool_drive_next(cluster, &drive);)
    if ((drives & pool_drive_bit(&drive)) != 0) {
      drives &= ~pool_drive_bit(&drive);
      status = refusal_for_drive(cluster, &drive, change);
    }
  return status == WIN32_SUCCESS && drives != 0 ? (uint32_t)WIN32_NOT_FOUND : status;
}

/* The data of an intact drive is given up at once.  That of a lost drive waits for the review. */
static bool retire_drives(struct cluster *cluster, uint32_t node, uint64_t drives,
                          struct effects *effects) {
  uint64_t intact = drives & (pool_drives_in(cluster, node, POOL_DRIVE_WORKING) |
                              pool_drives_in(cluster, node, POOL_DRIVE_MAINTENANCE));
  if (intact != 0 && !pool_removal_is_survived(cluster, node, intact))
    return effects_refuse(effects, WIN32_CLUSTER_SPACE_DEGRADED);
  if (intact != 0)
    pool_volumes_mark_stale(cluster, node_set_of(node), effects);
  (void)pool_drives_move(cluster, node, drives, DRIVE_TRIGGER_WITHDRAW, effects);
  return true;
}

static void remove_drives(struct cluster *cluster, uint32_t node, uint64_t drives,
                          struct effects *effects) {
  for (struct pool_drive drive = {.node = node}; pool_drive_next(cluster, &drive);)
    if ((drives & pool_drive_bit(&drive)) != 0) {
      assert(pool_drive_is_empty(drive.state));
      /* It loses its vote, even if it was not marked as rebuilt. */
      hardware_set(cluster, drive.device, HW_POOL_DRIVE_COUNTED, POOL_DRIVE_REBUILD_DONE, effects);
    }
  (void)pool_drives_move(cluster, node, drives, DRIVE_TRIGGER_REMOVE, effects);
}

bool pool_replacement_change(struct cluster *cluster, const struct event *event,
                             struct effects *effects) {
  enum pool_drive_change change = (enum pool_drive_change)event->argument;
  if (!pool_exists(cluster))
    return effects_refuse(effects, WIN32_NOT_FOUND);
  if (event->argument >= POOL_CHANGE_COUNT)
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  uint32_t status = refusal_for_drives(cluster, event->subject, event->value, change);
  if (status != WIN32_SUCCESS)
    return effects_refuse(effects, status);
  if (change == POOL_CHANGE_RETIRE)
    return retire_drives(cluster, event->subject, event->value, effects);
  if (change == POOL_CHANGE_REMOVE)
    remove_drives(cluster, event->subject, event->value, effects);
  else
    (void)pool_drives_move(cluster, event->subject, event->value, DRIVE_TRIGGER_USE, effects);
  return true;
}
