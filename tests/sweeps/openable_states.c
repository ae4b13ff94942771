/* Opening a database checks its rows.  That check must accept each state that a scenario can
 * leave in a database.  Usage: openable_states SCENARIO... */
#include "sim/requests/world_state.h"
#include "sim/store/store_rows.h"
#include "tests/sweeps/sweep_run.h"
#include <stdio.h>

struct watch {
  const struct engine *engine;
  const char *path, *problem;
  uint64_t command_began;
  unsigned states;
};

static void on_record(void *context, const struct record *record) {
  (void)context;
  (void)record;
}

/* Reports only the first problem of a scenario, because it usually lasts for many instants. */
static void check_state(struct watch *watch) {
  if (watch->engine == NULL || watch->problem != NULL)
    return;
  watch->states++;
  watch->problem = store_rows_check(watch->engine);
  if (watch->problem != NULL)
    printf("%s: a database from %llu us would be refused: %s\n", watch->path,
           (unsigned long long)watch->engine->now, watch->problem);
}

/* A command is committed as a whole, unless it lets time pass. */
static void on_instant(void *context) {
  struct watch *watch = context;
  if (watch->engine->now > watch->command_began)
    check_state(watch);
}

static void on_command(void *context, uint64_t now, const char *command) {
  struct watch *watch = context;
  (void)command;
  watch->command_began = now;
  check_state(watch);
}

static void on_world(void *context, struct world *world) {
  struct watch *watch = context;
  watch->engine = world->engine;
  engine_observe(
      world->engine,
      &(struct observer){.context = watch, .on_record = on_record, .on_instant = on_instant});
}

int main(int count, char **arguments) {
  unsigned states = 0, failures = 0;
  for (int i = 1; i < count; i++) {
    struct scenario_file file;
    struct watch watch = {.path = arguments[i]};
    struct scenario_options options = {.limits = &sweep_lab_limits,
                                       .on_world = on_world,
                                       .on_command = on_command,
                                       .context = &watch};
    sweep_read(arguments[i], &file);
    struct scenario_result result = scenario_run(arguments[i], &file, &options);
    if (result.end != SCENARIO_AS_EXPECTED)
      (void)fputs(text_get(&result.report), stdout);
    states += watch.states;
    failures += watch.problem != NULL || result.end != SCENARIO_AS_EXPECTED;
    scenario_result_free(&result);
    scenario_file_free(&file);
  }
  printf("%u states of %d scenarios; %u scenarios failed\n", states, count - 1, failures);
  return states > 0 && failures == 0 ? 0 : 1;
}
