#include "sim/requests/world_questions.h"
#include "model/views/view.h"
#include "sim/engine/engine_scratch.h"
#include "sim/engine/timed_properties.h"
#include "sim/requests/world_state.h"

bool world_would_accept(const struct world *world, const struct event *event) {
  enum event_scope scope = view_scope_of(event->kind);
  const struct cluster *view = scope == SCOPE_HOST ? world_view_of_host(world, event->subject)
                               : scope == SCOPE_MACHINE
                                   ? world_view_of_machine(world, event->subject)
                                   : world_view(world, 0);
  struct effects effects;
  struct cluster *scratch = engine_scratch_take();
  cluster_copy(scratch, view);
  bool accepts = model_step_unchecked(scratch, event, &effects);
  engine_scratch_release();
  return accepts;
}

struct heartbeats world_heartbeats(const struct world *world, uint32_t a, uint32_t b) {
  return heartbeats_between(world->engine, a, b);
}

uint64_t world_resiliency_period(const struct world *world) {
  return engine_resiliency_period(world->engine);
}

uint64_t world_quarantine_duration(const struct world *world) {
  return engine_quarantine_duration(world->engine);
}

struct timed_properties world_timed_properties(const struct world *world) {
  return (struct timed_properties){engine_timed_property, world->engine};
}

struct migration_verdict world_migration_verdict(const struct world *world) {
  return world->verdict;
}

void world_forget_migration_verdict(struct world *world) {
  world->verdict = (struct migration_verdict){0};
}
