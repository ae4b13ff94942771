#include "sim/engine/skipped_retries.h"
#include "model/groups/group.h"
#include "model/placement/stranded_vm.h"

/* A parked timer is armed for this time plus the time at which it was skipped. */
#define PARKED_TIMERS_BEGIN (UINT64_C(1) << 62)

void skipped_retries_begin(struct engine *engine, uint64_t after) {
  engine->skipping.is_on = true;
  engine->skipping.after = after;
}

bool skipped_retries_apply_to(const struct engine *engine, uint32_t group) {
  return engine->skipping.is_on && engine->now > engine->skipping.after &&
         engine->view_count == 1 && stranded_vm_has_no_room(engine->cluster, group);
}

/* The resource of the group's VM, or CLUSTER_NONE. */
static uint32_t vm_resource_of(const struct cluster *cluster, uint32_t group) {
  uint32_t vm = group_machine(cluster, group);
  return vm == CLUSTER_NONE ? CLUSTER_NONE : cluster_vm(cluster, vm)->resource;
}

/* A retry on a paused node is a difference from Windows, which the trial has to report. */
static bool skips_retry_of(const struct engine *engine, uint32_t index) {
  const struct cluster *cluster = engine->cluster;
  if (index == CLUSTER_NONE)
    return false;
  const struct resource *resource = cluster_resource(cluster, index);
  return resource->type == TYPE_VIRTUAL_MACHINE && resource->wait == WAIT_RETRY &&
         cluster_node(cluster, cluster_group(cluster, resource->group)->owner)->state == NODE_UP &&
         skipped_retries_apply_to(engine, resource->group);
}

/* The retries would use up the failovers of each new period.  A role that had them left would
 * reach a host with room too early, so the end of the period is skipped too. */
static bool is_skipped(const struct engine *engine, const struct event *event) {
  if (event->kind == EVENT_FAILOVER_PERIOD_OVER)
    return skips_retry_of(engine, vm_resource_of(engine->cluster, event->subject));
  return event->kind == EVENT_RESTART_RESOURCE && skips_retry_of(engine, event->subject);
}

static void move_timer(struct engine *engine, uint32_t timer, uint64_t at) {
  struct event event = engine->queue.timers[timer].event;
  engine_arm(engine, timer, at, event.kind, event.subject);
}

bool skipped_retries_park(struct engine *engine, uint32_t timer) {
  if (!is_skipped(engine, &engine->queue.timers[timer].event))
    return false;
  assert(engine->now < PARKED_TIMERS_BEGIN);
  move_timer(engine, timer, PARKED_TIMERS_BEGIN + engine->now);
  engine->skipping.has_parked = true;
  return true;
}

static bool is_parked(const struct engine *engine, uint32_t timer) {
  return engine->skipping.has_parked && event_queue_armed(&engine->queue, timer) &&
         engine->queue.timers[timer].at >= PARKED_TIMERS_BEGIN;
}

static uint64_t period_of(const struct cluster *cluster, const struct event *event) {
  const uint64_t millisecond = 1000, hour = UINT64_C(3600) * 1000000;
  return event->kind == EVENT_RESTART_RESOURCE
             ? cluster_resource(cluster, event->subject)->retry_period * millisecond
             : cluster_group(cluster, event->subject)->failover_period * hour;
}

uint64_t skipped_retries_due_time(const struct engine *engine, uint32_t timer) {
  const struct timer *armed = &engine->queue.timers[timer];
  if (!is_parked(engine, timer))
    return armed->at;
  uint64_t period = period_of(engine->cluster, &armed->event);
  uint64_t passed = engine->now - (armed->at - PARKED_TIMERS_BEGIN);
  return engine->now + (period == 0 ? 0 : period - passed % period);
}

static void resume_timer(struct engine *engine, uint32_t timer) {
  if (is_parked(engine, timer))
    move_timer(engine, timer, skipped_retries_due_time(engine, timer));
}

void skipped_retries_resume(struct engine *engine) {
  const struct cluster *cluster = engine->cluster;
  assert(engine->view_count == 1);
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    uint32_t resource = cluster_vm(cluster, i)->resource;
    if (resource == CLUSTER_NONE)
      continue;
    resume_timer(engine, engine_resource_timer(engine, resource));
    resume_timer(engine,
                 engine_failover_period_timer(engine, cluster_resource(cluster, resource)->group));
  }
  engine->skipping.has_parked = false;
}
