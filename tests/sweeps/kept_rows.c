/* Whatever an instant changed is in the database when it is committed, whoever changed it.
 * Usage: kept_rows DATABASE SCENARIO...
 * Its sample is one scenario in four. */
#include "sim/requests/world_state.h"
#include "sim/store/store_state.h"
#include "tests/support/sample.h"
#include "tests/sweeps/sweep_run.h"
#include <stdio.h>
#include <stdlib.h>

struct look {
  struct world *world;
  const char *path, *command;
  unsigned instants, left_out;
};

static void on_record(void *context, const struct record *record) {
  (void)context;
  (void)record;
}

/* The other views are not in the tables that store_find_stale() checks. */
static bool has_all_views(const struct world *world) {
  char error[512];
  struct world *stored = world_read(world->store->path, error, sizeof error);
  bool same = stored != NULL && world_digest(stored) == world_digest(world);
  world_destroy(stored);
  return same;
}

static void on_instant(void *context) {
  struct look *look = context;
  char error[512];
  uint32_t row = 0;
  bool committed = world_commit(look->world, error, sizeof error);
  const char *table = committed ? store_find_stale(look->world->store, &row) : error;
  if (table == NULL && world_view_count(look->world) > 1 && !has_all_views(look->world))
    table = "another view";
  look->instants++;
  if (table == NULL)
    return;
  printf("%s: %s: row %u of %s was left out\n", look->path, look->command, (unsigned)row, table);
  look->left_out++;
}

static void on_world(void *context, struct world *world) {
  struct look *look = context;
  look->world = world;
  world->store->rows_per_commit = 0; /* compare as few rows as in the largest cluster */
  engine_observe(
      world->engine,
      &(struct observer){.context = look, .on_record = on_record, .on_instant = on_instant});
}

static void on_command(void *context, uint64_t now, const char *command) {
  struct look *look = context;
  (void)now;
  look->command = command;
}

int main(int count, char **arguments) {
  unsigned instants = 0, violations = 0, scenarios = 0;
  for (int i = 2; i < count; i++) {
    if (!is_sampled((uint64_t)i, one_in(4)))
      continue;
    scenarios++;
    struct scenario_file file;
    struct look look = {.path = arguments[i]};
    struct scenario_options options = {.limits = &sweep_lab_limits,
                                       .database = arguments[1],
                                       .on_world = on_world,
                                       .on_command = on_command,
                                       .context = &look};
    sweep_read(arguments[i], &file);
    sweep_remove(arguments[1]);
    struct scenario_result result = scenario_run(arguments[i], &file, &options);
    if (result.end != SCENARIO_AS_EXPECTED)
      fputs(text_get(&result.report), stdout);
    instants += look.instants;
    violations += look.left_out + (result.end != SCENARIO_AS_EXPECTED);
    scenario_result_free(&result);
    scenario_file_free(&file);
    sweep_remove(arguments[1]);
  }
  printf("%u instants of %u scenarios, %u violations\n", instants, scenarios, violations);
  return instants > 0 && violations == 0 ? 0 : 1;
}
