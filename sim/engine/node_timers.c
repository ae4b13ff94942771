#include "sim/engine/node_timers.h"
#include "model/control/object_property.h"
#include "model/nodes/partition.h"
#include "sim/engine/heartbeats.h"

static uint64_t missed_at(const struct engine *engine, uint32_t node) {
  uint32_t watch = engine_watch_timer(engine, node);
  const struct timer *timer = &engine->queue.timers[watch];
  bool watched = event_queue_armed(&engine->queue, watch) && timer->event.kind == EVENT_NODE_LOST;
  return watched ? timer->at : heartbeats_node_missed_at(engine, node);
}

/* A node cannot rejoin before the cluster has detected its failure. */
static uint64_t restarted_at(const struct engine *engine, uint32_t node) {
  uint64_t missed = missed_at(engine, node);
  uint64_t at = engine->now + engine->timings[TIMING_SERVICE_RESTART];
  return at > missed ? at : missed + 1;
}

static uint64_t node_time(const struct engine *engine, enum timing timing) {
  return timing == TIMING_RESILIENCY   ? engine_resiliency_period(engine)
         : timing == TIMING_QUARANTINE ? engine_quarantine_duration(engine)
         : timing == TIMING_HANG       ? engine_hang_timeout(engine)
                                       : engine->timings[timing];
}

typedef uint32_t timer_of_node(const struct engine *engine, uint32_t node);

/* Orders about a node that end after their time. */
static const struct {
  enum order_kind order;
  timer_of_node *timer;
  enum timing timing;
  enum event_kind answer;
} node_orders[] = {
    {ORDER_AWAIT_RESILIENCY, engine_watch_timer, TIMING_RESILIENCY, EVENT_ISOLATION_ENDED},
    {ORDER_AWAIT_HANG, engine_watch_timer, TIMING_HANG, EVENT_HANG_TIMED_OUT},
    {ORDER_JOIN_NODE, engine_watch_timer, TIMING_JOIN, EVENT_NODE_JOINED},
    {ORDER_BEGIN_EXIT_PERIOD, engine_exits_timer, TIMING_EXIT_PERIOD, EVENT_EXIT_PERIOD_OVER},
    {ORDER_AWAIT_QUARANTINE, engine_exits_timer, TIMING_QUARANTINE, EVENT_QUARANTINE_ENDED},
};

/* RSL-003, RSL-004 */
static bool isolates(const struct engine *engine) {
  return engine_resiliency_period(engine) > 0 &&
         property_number_of_cluster(engine->cluster, SCHEMA_CLUSTER_RESILIENCY_LEVEL) ==
             RESILIENCY_ALWAYS_ISOLATE;
}

static void miss_node(struct engine *engine, uint32_t node, uint64_t at) {
  event_queue_arm(
      &engine->queue, engine_watch_timer(engine, node), at, engine->sequence++,
      &(struct event){.kind = EVENT_NODE_LOST, .subject = node, .value = !isolates(engine)});
}

static uint64_t arbitration_ends_at(const struct engine *engine) {
  return engine->now + 1000000 * partition_arbitration_delay(engine->cluster);
}

void node_timers_carry_out(struct engine *engine, const struct order *order) {
  uint32_t node = order->subject;
  switch (order->kind) {
  case ORDER_WATCH_NODE:
    miss_node(engine, node, heartbeats_node_missed_at(engine, node));
    return;
  case ORDER_MISS_NODE:
    miss_node(engine, node, engine->now);
    return;
  case ORDER_WATCH_LINKS:
    engine_arm(engine, engine_links_timer(engine), heartbeats_link_missed_at(engine),
               EVENT_HEARTBEATS_MISSED, 0);
    return;
  case ORDER_AWAIT_ARBITRATION:
    engine_arm(engine, engine_links_timer(engine), arbitration_ends_at(engine),
               EVENT_HEARTBEATS_MISSED, 0);
    return;
  case ORDER_AWAIT_WITNESS:
    miss_node(engine, node, arbitration_ends_at(engine));
    return;
  case ORDER_DEFER_RETURN:
    engine_arm(engine, engine_shutdown_timer(engine, node), missed_at(engine, node) + 1,
               cluster_host(engine->cluster, node)->powered ? EVENT_SERVICE_STARTED
                                                            : EVENT_HOST_RETURNED,
               node);
    return;
  case ORDER_FORGET_LINKS:
    event_queue_cancel(&engine->queue, engine_links_timer(engine));
    return;
  case ORDER_AWAIT_SERVICE_RESTART:
    engine_arm(engine, engine_shutdown_timer(engine, node), restarted_at(engine, node),
               EVENT_SERVICE_STARTED, node);
    return;
  case ORDER_AWAIT_SHUTDOWN:
    engine_arm(engine, engine_shutdown_timer(engine, node),
               engine->now + engine_shutdown_timeout(engine), EVENT_SHUTDOWN_TIMED_OUT, node);
    return;
  case ORDER_FORGET_SHUTDOWN:
    event_queue_cancel(&engine->queue, engine_shutdown_timer(engine, node));
    return;
  case ORDER_FORGET_JOIN:
    event_queue_cancel(&engine->queue, engine_watch_timer(engine, node));
    return;
  case ORDER_FORGET_QUARANTINE:
    event_queue_cancel(&engine->queue, engine_exits_timer(engine, node));
    return;
  default:
    break;
  }
  size_t row = 0;
  while (node_orders[row].order != order->kind) {
    row++;
    assert(row < sizeof node_orders / sizeof node_orders[0]);
  }
  uint32_t timer = node_orders[row].timer(engine, node);
  uint64_t time = node_time(engine, node_orders[row].timing);
  if (time == TIME_NEVER)
    event_queue_cancel(&engine->queue, timer);
  else
    engine_arm(engine, timer, engine->now + time, node_orders[row].answer, node);
}
