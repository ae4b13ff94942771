#include "sim/requests/world_steps.h"
#include "model/groups/group.h"
#include "model/machines/vm_move.h"
#include "model/storage/pool_repair.h"
#include "model/updating/updating_run.h"
#include "sim/engine/view_blocks.h"
#include "sim/requests/placement_differences.h"
#include "sim/requests/world_state.h"

uint64_t world_next_time(const struct world *world) {
  uint64_t next = 0;
  return engine_next_time(world->engine, &next) ? next : UINT64_MAX;
}

void world_step(struct world *world) {
  struct engine *engine = world->engine;
  uint64_t logged = engine->logged;
  uint32_t lacked_multichannel = engine->lacked_multichannel;
  if (engine->cluster->count[OBJECT_FAULT_DOMAIN] > 0)
    placement_differences_of_sites(world, world_next_time(world));
  engine_run_next(engine);
  if (engine->lacked_multichannel != lacked_multichannel)
    world_meet_difference(world, DIFFERENCE_MULTICHANNEL);
  if (engine->owner_changed)
    placement_differences_in_log(world, logged);
  world_meet_noticed(world);
}

void world_set_clock(struct world *world, uint64_t time) {
  if (world->engine->cluster->count[OBJECT_FAULT_DOMAIN] > 0)
    placement_differences_of_sites(world, time);
  engine_advance_clock(world->engine, time);
}

uint64_t world_record_count(const struct world *world) {
  return world->engine->records;
}

static bool group_is_busy(const struct cluster *cluster, uint32_t group) {
  return group_state_of_members(cluster, group) == GROUP_PENDING ||
         cluster_group(cluster, group)->move_order != 0 || group_migrates(cluster, group);
}

bool world_is_quiet(const struct world *world, uint32_t *busy) {
  const struct cluster *cluster = world_cluster(world);
  uint32_t count = cluster->count[OBJECT_GROUP];
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (cluster_node(cluster, i)->drain == DRAIN_IN_PROGRESS)
      return false;
  for (uint32_t i = 0; i < count; i++) {
    uint32_t group = (*busy + i) % count;
    if (!cluster_is_deleted(cluster, OBJECT_GROUP, group) && group_is_busy(cluster, group)) {
      *busy = group;
      return false;
    }
  }
  return !vm_move_next(cluster, &(struct vm_move){.device = CLUSTER_NONE});
}

static bool is_reaction(const struct timer *timer) {
  enum event_kind kind = timer->event.kind;
  return kind != EVENT_RESTART_PERIOD_OVER && kind != EVENT_FAILOVER_PERIOD_OVER &&
         kind != EVENT_EXIT_PERIOD_OVER && kind != EVENT_BALANCE_NODES;
}

static uint64_t next_reaction_in(const struct event_queue *queue) {
  uint32_t first = event_queue_first(queue);
  if (first != CLUSTER_NONE && is_reaction(&queue->timers[first]))
    return queue->timers[first].at;
  uint64_t next = UINT64_MAX;
  for (uint32_t i = 0; i < queue->count; i++)
    if (queue->heap[i].at < next && is_reaction(&queue->timers[queue->heap[i].timer]))
      next = queue->heap[i].at;
  return next;
}

uint64_t world_next_reaction(const struct world *world) {
  uint64_t next = UINT64_MAX;
  for (uint32_t view = 0; view < world->engine->view_count; view++) {
    uint64_t its = next_reaction_in(view_blocks_queue(world->engine, view));
    next = its < next ? its : next;
  }
  return next;
}

uint64_t world_hurry(const struct world *world, bool command_waits) {
  enum { FACTOR = 30, LAST_MICROSECONDS = 180 * 1000 * 1000 };
  const struct cluster *cluster = world_cluster(world);
  uint32_t busy = 0;
  bool is_long = updating_run_active(cluster) != CLUSTER_NONE ||
                 ((command_waits || pool_repair_is_running(cluster)) &&
                  world_next_reaction(world) - world_now(world) > LAST_MICROSECONDS);
  return is_long && world_is_quiet(world, &busy) ? FACTOR : 1;
}

bool world_has_queued_faults(const struct world *world) {
  return world_room_for_faults(world) < cluster_fault_limit(&world->engine->cluster->limits);
}

bool world_has_recurring_faults(const struct world *world) {
  for (uint32_t i = 0; i < world->engine->fault_count; i++) {
    const struct world_recurrence *again = &world->engine->faults[i].again;
    if (again->every > 0 || again->mean > 0)
      return true;
  }
  return false;
}

void world_mute(struct world *world, bool muted) {
  assert(world->store == NULL); /* so the watchers are the only observers */
  world->muted = muted;
  world->engine->observer_count = muted ? 0 : world->watcher_count;
}
