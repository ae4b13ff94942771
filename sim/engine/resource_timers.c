#include "sim/engine/resource_timers.h"
#include "model/control/object_property.h"
#include "sim/engine/provider_calls.h"

static const uint64_t millisecond = 1000;

/* A file share witness has the cluster's interval, in minutes (QRM-027). */
static uint64_t retry_period(const struct engine *engine, uint32_t index) {
  const struct resource *resource = cluster_resource(engine->cluster, index);
  return index == engine->cluster->witness && resource->type == TYPE_FILE_SHARE_WITNESS
             ? 60000 * millisecond *
                   property_number_of_cluster(engine->cluster,
                                              SCHEMA_CLUSTER_WITNESS_RESTART_INTERVAL)
             : resource->retry_period * millisecond;
}

static void wait_for(struct engine *engine, uint32_t resource, uint64_t delay,
                     enum event_kind kind) {
  assert(resource < engine->cluster->count[OBJECT_RESOURCE]);
  engine_arm(engine, engine_resource_timer(engine, resource), engine->now + delay, kind, resource);
}

/* Polls come at whole multiples of their interval, so that none has to be queued: LooksAlive
 * notices and IsAlive confirms at once, or notices itself (FOV-001, FOV-002).  The first one to
 * find something is the last one: a poll that hangs finds no death.  A DLL that gave an event
 * handle signals a death itself, and its LooksAlive is not called (FOV-003). */
static void wait_for_poll(struct engine *engine, uint32_t resource, uint64_t then,
                          enum event_kind kind) {
  uint64_t looks = engine_looks_alive_interval(engine, resource);
  uint64_t is = engine_is_alive_interval(engine, resource);
  uint64_t next_look = looks == 0 ? 0 : looks - engine->now % looks;
  uint64_t next = is == 0 ? 0 : is - engine->now % is;
  uint64_t poll = next_look < next ? next_look : next;
  if (engine->providers[resource].event_handle)
    poll = kind == EVENT_RESOURCE_FAILED ? 0 : next;
  if (!event_queue_armed(&engine->queue, engine_resource_timer(engine, resource)))
    wait_for(engine, resource, poll + then, kind);
}

/* The start of a configuration fails in no time.  Without a delay, its restarts would stop the
 * clock. */
static uint64_t restart_delay(const struct engine *engine, uint32_t index) {
  const struct resource *resource = cluster_resource(engine->cluster, index);
  return resource->restart_delay == 0 && resource->failures > 1 &&
                 resource->type == TYPE_VIRTUAL_MACHINE_CONFIGURATION
             ? engine->timings[TIMING_VM_START]
             : resource->restart_delay * millisecond;
}

void resource_timers_carry_out(struct engine *engine, const struct order *order) {
  const struct cluster *cluster = engine->cluster;
  uint32_t subject = order->subject;
  switch (order->kind) {
  case ORDER_CALL_ONLINE:
  case ORDER_CALL_OFFLINE:
    provider_calls_make(engine, subject, order->kind == ORDER_CALL_ONLINE);
    return;
  case ORDER_AWAIT_FAILED_START:
    wait_for(engine, subject,
             engine->timings[cluster_resource(cluster, subject)->state == RESOURCE_ONLINE_PENDING
                                 ? TIMING_VM_START
                                 : TIMING_VM_TERMINATE],
             EVENT_START_FAILS);
    return;
  case ORDER_AWAIT_POLL:
    wait_for_poll(engine, subject, 0, EVENT_RESOURCE_FAILED);
    return;
  case ORDER_AWAIT_DEADLOCK:
    wait_for_poll(engine, subject, provider_calls_deadlock_timeout(engine, subject),
                  EVENT_RESOURCE_DEADLOCKED);
    return;
  case ORDER_AWAIT_PENDING_TIMEOUT:
    wait_for(engine, subject, provider_calls_pending_timeout(engine, subject),
             EVENT_RESOURCE_SILENT);
    return;
  case ORDER_AWAIT_RESTART:
    wait_for(engine, subject, restart_delay(engine, subject), EVENT_RESTART_RESOURCE);
    return;
  case ORDER_AWAIT_RETRY:
    wait_for(engine, subject, retry_period(engine, subject), EVENT_RESTART_RESOURCE);
    return;
  case ORDER_AWAIT_VOLUME:
    engine_arm(engine, engine_volume_timer(engine, cluster_resource(cluster, subject)->group),
               engine->now + engine->timings[TIMING_VOLUME_PAUSE], EVENT_VOLUME_STALLED, subject);
    return;
  case ORDER_FORGET_VOLUME:
    event_queue_cancel(&engine->queue,
                       engine_volume_timer(engine, cluster_resource(cluster, subject)->group));
    return;
  case ORDER_FORGET_RESOURCE:
    event_queue_cancel(&engine->queue, engine_resource_timer(engine, subject));
    return;
  case ORDER_BEGIN_RESTART_PERIOD:
    engine_arm(engine, engine_restart_period_timer(engine, subject),
               engine->now + cluster_resource(cluster, subject)->restart_period * millisecond,
               EVENT_RESTART_PERIOD_OVER, subject);
    return;
  case ORDER_REMOVE_RESOURCE:
    event_queue_cancel(&engine->queue, engine_resource_timer(engine, subject));
    event_queue_cancel(&engine->queue, engine_restart_period_timer(engine, subject));
    engine->providers[subject] = (struct world_provider){0};
    return;
  default:
    assert(false && "an order about a resource");
  }
}
