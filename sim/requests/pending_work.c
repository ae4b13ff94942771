#include "sim/requests/pending_work.h"
#include "model/state/node_set.h"
#include "sim/engine/view_blocks.h"
#include "sim/requests/world_state.h"

static const struct {
  enum pending_class class;
  const char *predicate;
} timer_kinds[EVENT_KIND_COUNT] = {
#define TIMER(event, class, predicate) [EVENT_##event] = {PENDING_##class, predicate},
#include "sim/requests/pending_work.def"
#undef TIMER
};

/* The shutdown and restart of a host use the timers of faults (shutdown_timers.c). */
static bool is_step_of_shutdown(const struct engine *engine, const struct fault *fault,
                                const struct timer *timer) {
  if (fault->event.kind != EVENT_HOST_CRASHED)
    return fault->event.kind == EVENT_SHUTDOWN_PROCEEDS;
  return node_set_has(engine->shut_down, fault->event.subject) &&
         (timer->event.kind == EVENT_HOST_RETURNED || timer->at <= engine->now + 1);
}

static enum pending_class class_of(const struct engine *engine, uint32_t view, uint32_t id) {
  const struct timer *timer = &view_blocks_queue(engine, view)->timers[id];
  const struct event *event = &timer->event;
  uint32_t fault = engine_fault_of_timer(engine, id);
  if (fault != CLUSTER_NONE && !is_step_of_shutdown(engine, &engine->faults[fault], timer))
    return PENDING_LATER;
  assert(timer_kinds[event->kind].predicate != NULL);
  /* One event ends both RestartDelay and the much longer RetryPeriodOnFailure. */
  bool is_retry = event->kind == EVENT_RESTART_RESOURCE &&
                  cluster_resource(engine->views[view].cluster, event->subject)->wait == WAIT_RETRY;
  if (is_retry || timer_kinds[event->kind].class == PENDING_LATER)
    return timer->at == engine->now ? PENDING_WORK : PENDING_LATER; /* as an immediate failback */
  return timer_kinds[event->kind].class;
}

bool pending_work_next(const struct world *world, enum pending_class least,
                       struct pending_work *work) {
  const struct timer *next = NULL;
  for (uint32_t view = 0; view < world->engine->view_count; view++) {
    const struct event_queue *queue = view_blocks_queue(world->engine, view);
    for (const struct queued *at = queue->heap; at < queue->heap + queue->count; at++) {
      if (class_of(world->engine, view, at->timer) < least)
        continue;
      if (work == NULL)
        return true;
      if (at->sequence >= work->place && (next == NULL || at->sequence < next->sequence))
        next = &queue->timers[at->timer];
    }
  }
  if (next != NULL)
    *work = (struct pending_work){event_subject(next->event.kind), next->event.subject,
                                  timer_kinds[next->event.kind].predicate, next->sequence + 1};
  return next != NULL;
}
