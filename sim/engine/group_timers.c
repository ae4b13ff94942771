#include "sim/engine/group_timers.h"
#include "model/control/object_property.h"
#include "model/groups/failback.h"

static const uint64_t one_second = 1000000, one_hour = UINT64_C(3600) * 1000000;

/* Returns now if the failback window is open, or else its next start. Time 0 is midnight. The end
 * hour is exclusive and may be on the next day; equal hours mean that one hour (docs/fidelity.md
 * "failback-window"). */
static uint64_t failback_time(const struct engine *engine, const struct group *group) {
  uint64_t today = engine->now / one_hour / 24 * 24, now = engine->now / one_hour % 24;
  uint64_t start = group->failback_start, end = group->failback_end;
  assert(start < 24 && end < 24);
  bool inside = start == end  ? now == start
                : start < end ? now >= start && now < end
                              : now >= start || now < end;
  if (inside)
    return engine->now;
  return (today + start + (start <= now ? 24 : 0)) * one_hour;
}

void group_timers_carry_out(struct engine *engine, const struct order *order) {
  const struct cluster *cluster = engine->cluster;
  uint32_t subject = order->subject;
  switch (order->kind) {
  case ORDER_BEGIN_FAILOVER_PERIOD:
    engine_arm(engine, engine_failover_period_timer(engine, subject),
               engine->now + cluster_group(cluster, subject)->failover_period * one_hour,
               EVENT_FAILOVER_PERIOD_OVER, subject);
    return;
  case ORDER_AWAIT_FAILBACK:
    engine_arm(engine, engine_failback_timer(engine, subject),
               failback_time(engine, cluster_group(cluster, subject)), EVENT_FAIL_BACK_GROUP,
               subject);
    return;
  case ORDER_AWAIT_RETURN:
    event_queue_arm(&engine->queue, engine_failback_timer(engine, subject),
                    failback_time(engine, cluster_group(cluster, subject)), engine->sequence++,
                    &(struct event){.kind = EVENT_FAIL_BACK_GROUP,
                                    .subject = subject,
                                    .argument = FAILBACK_AFTER_DRAIN});
    return;
  case ORDER_AWAIT_PROVIDERS:
    engine_arm(engine, engine_providers_timer(engine, subject),
               engine->now + one_second * property_number_of_cluster(
                                              cluster, SCHEMA_CLUSTER_GROUP_DEPENDENCY_TIMEOUT),
               EVENT_PROVIDERS_TIMED_OUT, subject);
    return;
  case ORDER_FORGET_PROVIDERS:
    event_queue_cancel(&engine->queue, engine_providers_timer(engine, subject));
    return;
  case ORDER_AWAIT_PREFERRED:
    engine_arm(engine, engine_preferred_timer(engine),
               engine->now + one_second * property_number_of_cluster(
                                              cluster, SCHEMA_CLUSTER_CLUSTER_GROUP_WAIT_DELAY),
               EVENT_PREFERRED_WAIT_OVER, 0);
    return;
  case ORDER_FORGET_PREFERRED:
    event_queue_cancel(&engine->queue, engine_preferred_timer(engine));
    return;
  case ORDER_AWAIT_SET_DELAY:
    engine_arm(engine, engine_group_set_timer(engine, subject),
               engine->now + one_second * cluster_group_set(cluster, subject)->startup_delay,
               EVENT_SET_DELAY_OVER, subject);
    return;
  case ORDER_FORGET_SET_DELAY:
    event_queue_cancel(&engine->queue, engine_group_set_timer(engine, subject));
    return;
  case ORDER_REMOVE_GROUP:
    event_queue_cancel(&engine->queue, engine_providers_timer(engine, subject));
    event_queue_cancel(&engine->queue, engine_failback_timer(engine, subject));
    event_queue_cancel(&engine->queue, engine_failover_period_timer(engine, subject));
    return;
  default:
    assert(false && "an order about a group, a set or the cluster");
  }
}
