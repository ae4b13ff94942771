#include "tests/simulation/run.h"
#include "sim/engine/random_stream.h"
#include "sim/scenario/commands/scenario_command.h"
#include "tests/guarantees/accounts.h"
#include "tests/simulation/failure_watch.h"
#include "tests/simulation/pool_check.h"
#include "tests/simulation/world_fields.h"
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A small world is much cheaper to create than one with the limits of Windows. */
static const struct cluster_limits limits = {.nodes = 12,
                                             .networks = 4,
                                             .groups = SESSION_GROUPS_MAX,
                                             .resources = 144,
                                             .vms = SESSION_VMS_MAX,
                                             .properties = 256,
                                             .group_sets = 12,
                                             .affinity_rules = 12};

void run_fail(const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  vfprintf(stderr, format, arguments);
  va_end(arguments);
  fputc('\n', stderr);
  _Exit(EXIT_FAILURE);
}

void run_remove_database(const char *database) {
  static const char *const suffixes[] = {"", "-wal", "-shm", "-owner"};
  for (size_t i = 0; i < sizeof suffixes / sizeof suffixes[0]; i++) {
    char path[FILENAME_MAX];
    snprintf(path, sizeof path, "%s%s", database, suffixes[i]);
    remove(path);
  }
}

void run_begin(struct run *run, uint64_t seed, struct script *script, const char *database) {
  *run = (struct run){
      .options = {.limits = &limits, .database = database}, .script = script, .seed = seed};
  script->count = 0;
  if (database != NULL)
    run_remove_database(database);
  run->scenario = scenario_new(&run->options);
  if (run->scenario == NULL)
    run_fail("out of memory");
}

void run_end(struct run *run) {
  failure_watch_check_cluster_log(run);
  scenario_free(run->scenario);
}

uint32_t run_random(struct run *run, uint32_t count) {
  assert(count > 0);
  return (uint32_t)(random_stream_draw(run->seed, RANDOM_SAMPLES, 0, run->draws++) % count);
}

static void record(struct script *script, const char *line) {
  if (script->count == SCRIPT_LINES_MAX || strlen(line) >= SCRIPT_LINE_SIZE)
    run_fail("the script is full, or a line is too long\n%s", line);
  script->invalid[script->count] = false;
  memcpy(script->lines[script->count++], line, strlen(line) + 1);
}

bool run_line(struct run *run, const char *line) {
  struct scenario *scenario = run->scenario;
  record(run->script, line);
  if (line[0] == '#')
    return true;
  text_clear(&scenario->output);
  scenario->issued = false;
  scenario->started_at = scenario->world == NULL ? 0 : world_now(scenario->world);
  history_before_line(run, line);
  bool valid = scenario_execute(scenario, line), accepted = valid && !scenario->refused;
  run->script->invalid[run->script->count - 1] = !valid;
  if (scenario->world != NULL) {
    world_check(scenario->world);
    pool_check(scenario->world);
    run->conditions_met[GUARANTEE_ONE_WORLD] |= world_fields_check(run);
    if (!run->watched) {
      failure_watch_begin(run);
      history_begin(run);
    }
    run->watched = true;
    failure_watch_check_line(run, line);
    history_after_line(run, line);
    accounts_check(run);
    /* Commits that depend on the wall clock would make a failure irreproducible. */
    world_commit_every(scenario->world, WORLD_ON_COMMIT);
    if (!scenario_commit(scenario))
      run_fail("database: a commit failed\n%s", scenario->error);
  }
  if (accepted && run->on_accepted != NULL)
    run->on_accepted(line);
  run->accepted = accepted;
  return accepted;
}
