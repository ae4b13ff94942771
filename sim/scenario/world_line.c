#include "sim/scenario/world_line.h"
#include "sim/scenario/commands/scenario_command.h"
#include <stdio.h>
#include <string.h>

static void refuse(struct world_line *answer, size_t column, const char *error) {
  answer->column = column;
  snprintf(answer->error, sizeof answer->error, "%s", error);
}

/* A read-only command needs no rollback, which saves copying a large cluster. */
static bool only_reads(struct scenario *scenario, const char *line) {
  enum command_reach reach = REACH_WORLD;
  return strchr(line, '|') == NULL && scenario_reach(scenario, line, &reach) &&
         (reach == REACH_READS || reach == REACH_SHOWN || reach == REACH_SILENT);
}

/* `before`: NULL if the line only reads. */
static void run(struct scenario *scenario, const struct world *before, const char *line,
                struct world_line *answer) {
  struct world *world = scenario->world;
  scenario->level = world_cluster(world)->level;
  scenario->started_at = world_now(world);
  scenario->answer = &answer->typed;
  answer->ok = scenario_execute(scenario, line);
  bool short_of_memory = scenario->output.failed || typed_answer_failed(&answer->typed);
  if (!answer->ok || short_of_memory) {
    answer->ok = false;
    refuse(answer, short_of_memory ? 0 : scenario->error_column,
           short_of_memory ? "out of memory" : scenario->error);
    if (before != NULL &&
        !world_restore(world, before)) /* it may have begun before it went wrong */
      refuse(answer, 0, "out of memory; the command's changes could not be rolled back");
    return;
  }
  answer->refused = scenario->refused;
  answer->output = scenario->output;
  scenario->output = (struct text){.bytes = NULL};
}

static bool says_nothing(const char *line) {
  const char *word = line + strspn(line, " \t\r\n");
  return *word == '\0' || *word == '#';
}

void world_line_run(struct world *world, const char *line, struct world_line *answer) {
  static const struct scenario_options options = {.database = NULL};
  assert(world != NULL && line != NULL);
  *answer = (struct world_line){.ok = says_nothing(line)};
  if (answer->ok)
    return;
  struct scenario *scenario = scenario_new(&options);
  bool reads = scenario != NULL && only_reads(scenario, line);
  struct world *before = scenario == NULL || reads ? NULL : world_copy(world);
  if (scenario != NULL && (reads || before != NULL)) {
    scenario->world = world;
    scenario->backend = sim_backend_again(world);
    run(scenario, before, line, answer);
    scenario->world = NULL; /* it stays, with the handles that programs have */
  } else {
    refuse(answer, 0, "out of memory");
  }
  scenario_free(scenario);
  world_destroy(before);
}

void world_line_free(struct world_line *answer) {
  text_free(&answer->output);
  typed_answer_free(&answer->typed);
}
