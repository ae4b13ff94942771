#include "sim/engine/shutdown_timers.h"
#include "model/hardware/hardware.h"
#include "model/nodes/host_shutdown.h"
#include "model/state/node_set.h"
#include "sim/engine/view_blocks.h"

#define SECOND UINT64_C(1000000)

static void forget(struct engine *engine, uint32_t node) {
  for (uint32_t i = 0; i < engine->fault_count; i++) {
    const struct event *event = &engine->faults[i].event;
    if (event->kind == EVENT_SHUTDOWN_PROCEEDS && event->subject == node)
      event_queue_cancel(view_blocks_queue(engine, 0), engine_fault_timer(engine, i));
  }
}

static void watch(struct engine *engine, uint32_t node) {
  uint64_t seconds =
      hardware_number(engine->cluster, hardware_of_host(node), HW_HOST_SHUTDOWN_DELAY);
  uint64_t delay = host_shutdown_phase(engine->cluster, node) == HOST_SHUTDOWN_SCHEDULED
                       ? seconds * SECOND + engine->timings[TIMING_HOST_SHUTDOWN]
                       : SECOND;
  (void)engine_queue_fault_at(engine, engine->now + delay,
                              &(struct event){.kind = EVENT_SHUTDOWN_PROCEEDS, .subject = node});
}

static void power_off(struct engine *engine, uint32_t node) {
  bool restarts = host_shutdown_returns(engine->cluster, node);
  uint64_t off = engine->timings[TIMING_RESTART] > 0 ? engine->timings[TIMING_RESTART] : 1;
  engine->shut_down |= node_set_of(node);
  (void)engine_queue_fault_again(
      engine, &(struct event){.kind = EVENT_HOST_CRASHED, .subject = node},
      &(struct world_recurrence){.delay = 1, .lasts = restarts ? off : 0});
}

void shutdown_timers_carry_out(struct engine *engine, const struct order *order) {
  if (order->kind == ORDER_WATCH_HOST_SHUTDOWN)
    watch(engine, order->subject);
  else if (order->kind == ORDER_POWER_OFF)
    power_off(engine, order->subject);
  else
    forget(engine, order->subject);
}
