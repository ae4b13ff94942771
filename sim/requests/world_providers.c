#include "sim/requests/world_providers.h"
#include "model/resources/resource.h"
#include "sim/engine/provider_calls.h"
#include "sim/engine/view_blocks.h"
#include "sim/requests/world_state.h"

struct provider_times world_provider_times(const struct world *world, uint32_t resource) {
  const struct engine *engine = world->engine;
  return (struct provider_times){
      .online = engine->timings[TIMING_ONLINE],
      .offline = engine->timings[TIMING_OFFLINE],
      .looks_alive = engine_looks_alive_interval(engine, resource),
      .is_alive = engine_is_alive_interval(engine, resource),
      .pending = cluster_resource(engine->cluster, resource)->pending_timeout * UINT64_C(1000),
      .deadlock = provider_calls_deadlock_timeout(engine, resource)};
}

bool world_provider_is_set(const struct world *world, uint32_t resource) {
  const struct world_provider *provider = &world->engine->providers[resource];
  return provider->online != 0 || provider->offline != 0 || provider->failures != 0;
}

uint64_t world_provider_timer(const struct world *world, uint32_t resource) {
  const struct event_queue *queue = &world->engine->queue;
  uint32_t timer = engine_resource_timer(world->engine, resource);
  return event_queue_armed(queue, timer) ? queue->timers[timer].sequence + 1 : 0;
}

struct provider_answer {
  uint32_t resource;
  enum event_kind event;
  uint64_t delay;
};

static bool arm(struct world *world, const void *arguments) {
  const struct provider_answer *answer = arguments;
  struct engine *engine = world->engine;
  engine_arm(engine, engine_resource_timer(engine, answer->resource), engine->now + answer->delay,
             answer->event, answer->resource);
  return true;
}

void world_provider_answers(struct world *world, uint32_t resource, enum event_kind event,
                            uint64_t delay) {
  const struct provider_answer answer = {resource, event, delay};
  (void)world_do(world, arm, &answer, sizeof answer);
}

void world_simulate_pending_calls(struct world *copy) {
  struct engine *engine = copy->engine;
  assert(copy->store == NULL && copy->history == NULL);
  for (uint32_t view = 0; view < engine->view_count; view++) {
    view_blocks_enter(engine, view);
    for (uint32_t i = 0; i < engine->cluster->count[OBJECT_RESOURCE]; i++) {
      const struct resource *resource = cluster_resource(engine->cluster, i);
      const struct timer *timer = &engine->queue.timers[engine_resource_timer(engine, i)];
      if (world_provider_timer(copy, i) != 0 && timer->event.kind == EVENT_RESOURCE_SILENT &&
          resource_provider_of(resource->type) == PROVIDER_SIMULATED &&
          !world_provider_is_set(copy, i))
        provider_calls_make(engine, i, resource->state == RESOURCE_ONLINE_PENDING);
    }
  }
  engine_look_from(engine, CLUSTER_NONE);
}
