#include "sim/engine/cluster_timers.h"
#include "sim/engine/migration_bandwidth.h"

void cluster_timers_carry_out(struct engine *engine, const struct order *order) {
  (void)order;
  uint32_t count = engine_timer_count(&engine->cluster->limits);
  for (uint32_t timer = engine_watch_timer(engine, 0); timer < count; timer++)
    if (event_queue_armed(&engine->queue, timer) &&
        engine_fault_of_timer(engine, timer) == CLUSTER_NONE)
      event_queue_cancel(&engine->queue, timer);
  for (uint32_t network = 0; network < engine->cluster->count[OBJECT_NETWORK]; network++)
    migration_bandwidth_set(engine, network); /* the SMB limit has its default again */
}
