/* Tests `await settled` from outside.  After each line of random sessions, a copy of the cluster
 * settles, and then runs for further hours.  No role, VM or node may change in them, until one of
 * the things happens that the manual says the wait ignores.
 *
 * Usage: settling_test OF, where a sample has one session in OF */
#include "sim/engine/view_blocks.h"
#include "sim/requests/world_state.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/commands/settling.h"
#include "tests/simulation/generator.h"
#include "tests/support/sample.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define HOUR UINT64_C(3600000000)

static struct script script;
static struct run run;
static unsigned long waits, long_waits, unsettled;

/* What an administrator sees of every side. */
static void write_states(const struct world *world, struct text *text) {
  text_clear(text);
  for (uint32_t view = 0; view < world_view_count(world); view++) {
    const struct cluster *side = world_view(world, view);
    for (uint32_t i = 0; i < side->count[OBJECT_GROUP]; i++)
      text_format(text, "%s: state %d, owner %d\n", cluster_name(side, OBJECT_GROUP, i),
                  (int)cluster_group(side, i)->state, (int)cluster_group(side, i)->owner);
    for (uint32_t i = 0; i < side->count[OBJECT_VM]; i++)
      text_format(text, "%s: state %d, booting %d\n", cluster_name(side, OBJECT_VM, i),
                  (int)cluster_vm(side, i)->state, cluster_vm(side, i)->booting);
    for (uint32_t i = 0; i < side->count[OBJECT_NODE]; i++)
      text_format(text, "%s: state %d\n", cluster_name(side, OBJECT_NODE, i),
                  (int)cluster_node(side, i)->state);
  }
}

/* The list of docs/testing/assertions.md. */
static bool next_is_ignored(const struct engine *engine, enum event_kind *kind) {
  uint32_t view = view_blocks_next(engine);
  const struct event_queue *queue = view_blocks_queue(engine, view);
  uint32_t timer = event_queue_first(queue);
  const struct event *event = &queue->timers[timer].event;
  *kind = event->kind;
  if (engine_fault_of_timer(engine, timer) != CLUSTER_NONE)
    return *kind != EVENT_SHUTDOWN_PROCEEDS;
  if (*kind == EVENT_RESTART_RESOURCE)
    return cluster_resource(engine->views[view].cluster, event->subject)->wait == WAIT_RETRY;
  return *kind == EVENT_QUARANTINE_ENDED || *kind == EVENT_FAIL_BACK_GROUP ||
         *kind == EVENT_BALANCE_NODES;
}

static void print_session(void) {
  for (size_t i = 0; i < script.count; i++)
    if (!script.invalid[i])
      puts(script.lines[i]);
  (void)fflush(stdout);
}

static void expect_no_change(struct world *world) {
  struct text before = {.bytes = NULL}, after = {.bytes = NULL};
  enum event_kind kind = EVENT_KIND_COUNT;
  uint64_t end = world_now(world) + 12 * HOUR;
  write_states(world, &before);
  while (world_next_time(world) < end && !next_is_ignored(world->engine, &kind)) {
    world_step(world);
    write_states(world, &after);
    if (strcmp(text_get(&before), text_get(&after)) != 0) {
      print_session();
      run_fail("seed %llu: event %d changes a settled cluster from\n%s\nto\n%s",
               (unsigned long long)run.seed, (int)kind, text_get(&before), text_get(&after));
    }
  }
  text_free(&before);
  text_free(&after);
}

static void settle_a_copy(const char *line) {
  (void)line;
  if (run.scenario->world == NULL)
    return;
  struct world *world = world_copy(run.scenario->world);
  if (world == NULL)
    run_fail("out of memory");
  uint64_t began = world_now(world);
  waits++;
  if (world_run(world, began + 12 * HOUR, settling_is_over, &(uint32_t){0}) == WORLD_MET) {
    long_waits += world_now(world) - began > HOUR / 60;
    expect_no_change(world);
  } else {
    unsettled++;
  }
  world_destroy(world);
}

int main(int count, char **arguments) {
  enum { SESSIONS = 1000 };
  uint64_t of = one_in(count > 1 ? strtoull(arguments[1], NULL, 10) : 1);
  for (uint64_t seed = 1; seed <= SESSIONS; seed++) {
    if (!is_sampled(seed, of))
      continue;
    run_begin(&run, seed, &script, NULL);
    run.on_accepted = settle_a_copy;
    run.without_guarantees = true;
    generator_run(&run);
    run_end(&run);
  }
  printf("%lu waits; %lu took over a minute, and %lu reached their limit\n", waits, long_waits,
         unsettled);
  /* A wait that never ends would keep the promise too. */
  return long_waits > waits / 100 && unsettled < waits / 4 ? EXIT_SUCCESS : EXIT_FAILURE;
}
