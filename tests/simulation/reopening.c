#include "tests/simulation/reopening.h"
#include "model/state/state_field.h"
#include "sim/requests/world_state.h"
#include <inttypes.h>

static void expect_equal(const char *what, const char *object, uint64_t memory, uint64_t stored) {
  if (memory != stored)
    run_fail("database: %s differs\n%s: %" PRIu64 " in memory, %" PRIu64 " in the database", what,
             object, memory, stored);
}

static void compare_object(const struct cluster *memory, const struct cluster *stored,
                           enum object_kind kind, uint32_t index) {
  const struct state_fields *fields = state_fields(kind);
  for (uint32_t i = 0; i < fields->count; i++) {
    const struct state_field *field = &fields->fields[i];
    expect_equal(field->column != NULL ? field->column : "a rebuilt field",
                 cluster_name(memory, kind, index),
                 state_field_read(state_object(memory, kind, index, field), field),
                 state_field_read(state_object(stored, kind, index, field), field));
  }
}

static void compare_view(const struct cluster *memory, const struct cluster *stored) {
  for (enum object_kind kind = 0; kind < OBJECT_KIND_COUNT; kind++) {
    expect_equal("the number of objects", "view", memory->count[kind], stored->count[kind]);
    for (uint32_t i = 0; i < memory->count[kind]; i++)
      compare_object(memory, stored, kind, i);
  }
}

static void compare_timers(const struct event_queue *memory, const struct event_queue *stored) {
  expect_equal("the number of timers", "queue", memory->count, stored->count);
  for (uint32_t i = 0; i < memory->count; i++) {
    const struct timer *ours = &memory->timers[memory->heap[i].timer];
    const struct timer *theirs = &stored->timers[memory->heap[i].timer];
    const char *name = event_name(ours->event.kind);
    expect_equal("a timer's time", name, ours->at, theirs->at);
    expect_equal("a timer's sequence number", name, ours->sequence, theirs->sequence);
    expect_equal("a timer's event", name, ours->event.kind, theirs->event.kind);
    expect_equal("a timer's subject", name, ours->event.subject, theirs->event.subject);
    expect_equal("a timer's argument", name, ours->event.argument, theirs->event.argument);
    expect_equal("a timer's value", name, ours->event.value, theirs->event.value);
  }
}

static const struct event_queue *queue_of(const struct world *world, uint32_t view) {
  const struct engine *engine = world->engine;
  return view == engine->view ? &engine->queue : &engine->views[view].queue;
}

void reopening_check(struct run *run) {
  const struct world *memory = run->scenario->world;
  char error[512];
  if (run->options.database == NULL || memory == NULL)
    return;
  (void)run_line(run, REOPEN_MARKER);
  struct world *stored = world_read(run->options.database, error, sizeof error);
  if (stored == NULL)
    run_fail("database: it cannot be reopened\n%s", error);
  expect_equal("the number of views", "world", world_view_count(memory), world_view_count(stored));
  for (uint32_t view = 0; view < world_view_count(memory); view++) {
    compare_view(world_view(memory, view), world_view(stored, view));
    compare_timers(queue_of(memory, view), queue_of(stored, view));
  }
  /* The digest also covers names, property values and the configuration of stopped nodes. */
  expect_equal("the digest", "world", world_digest(memory), world_digest(stored));
  world_destroy(stored);
}
