#include "sim/scenario/world_line.h"
#include "sim/requests/world_history.h"
#include "sim/scenario/commands/assertion_proof.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/language/scenario_host.h"
#include "sim/text/json_writer.h"
#include <stdio.h>
#include <string.h>

static enum world_run wait_in_trial(void *context, struct world *world, uint64_t deadline,
                                    world_condition *condition, void *condition_context) {
  (void)context;
  return world_run(world, deadline, condition, condition_context);
}

static const char *drop_file(void *context, const char *path, const struct text *content) {
  (void)context, (void)path, (void)content;
  return NULL;
}

const struct scenario_host world_line_trial_host = {.wait = wait_in_trial, .give_file = drop_file};

static void refuse(struct world_line *answer, size_t column, const char *error) {
  answer->column = column;
  snprintf(answer->error, sizeof answer->error, "%s", error);
}

static void run(struct scenario *scenario, const char *line, struct world_line *answer) {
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
    return;
  }
  answer->refused = scenario->refused;
  answer->failed = scenario->failed;
  answer->is_unproved = scenario->is_unproved;
  answer->error_status = scenario->error_status;
  answer->output = scenario->output;
  answer->typed.note = scenario->note;
  scenario->output = scenario->note = (struct text){.bytes = NULL};
}

void world_line_run_hosted(struct world *world, const char *line, const struct scenario_host *host,
                           const struct scenario_course *course, struct world_line *answer) {
  const struct scenario_options options = {.host = host};
  assert(world != NULL && line != NULL);
  *answer = (struct world_line){.ok = words_are_absent(line)};
  if (answer->ok)
    return;
  struct scenario *scenario = scenario_new(&options);
  if (scenario == NULL) {
    refuse(answer, 0, "out of memory");
    return;
  }
  scenario->world = world;
  scenario->backend = sim_backend_again(world);
  if (course != NULL)
    scenario->course = *course;
  scenario->accepts_any_node = host != NULL && host->hosts_follow;
  run(scenario, line, answer);
  scenario->world = NULL; /* it stays, with the handles that programs have */
  scenario_free(scenario);
}

void world_line_read(struct scenario *scenario, const char *line, struct world_line *answer) {
  assert(scenario_line_effect(line) == LINE_READS);
  *answer = (struct world_line){.ok = false};
  if (scenario->world == NULL) {
    refuse(answer, 0, "there is no host yet");
    return;
  }
  struct typed_answer *former_answer = scenario->answer;
  const struct text former_output = scenario->output;
  const enum functional_level former_level = scenario->level;
  scenario->output = (struct text){.bytes = NULL};
  scenario->issued = false;
  run(scenario, line, answer);
  text_free(&scenario->output);
  scenario->output = former_output;
  scenario->answer = former_answer;
  scenario->level = former_level;
}

bool world_line_succeeded(const struct world_line *answer) {
  return answer->ok && !answer->refused && !answer->failed && answer->error_status == WIN32_SUCCESS;
}

void world_line_require_proof(struct world_line *answer) {
  if (!answer->is_unproved)
    return;
  assertion_proof_explain(&answer->typed.note, &answer->output);
  answer->failed = true;
}

/* Only the present line is ever taken back, so one checkpoint and one mark are enough for that.
 * Checks of the history need the first checkpoint too, and a log of some 150 bytes for each change.
 */
enum { BEFORE_LINE = 0, CHANGES_KEPT = 250000 };

bool world_line_begin_history(struct world *world, const struct world_companion *companion) {
  if (!world_history_begin(world, BEFORE_LINE, 2, companion))
    return false;
  world_history_limit(world, CHANGES_KEPT);
  return true;
}

void world_line_mark(struct world *world) {
  (void)world_history_mark(world, BEFORE_LINE);
}

void world_line_run(struct world *world, const char *line, struct world_line *answer) {
  world_line_run_with(world, line, NULL, answer);
}

void world_line_run_with(struct world *world, const char *line, const struct scenario_host *host,
                         struct world_line *answer) {
  bool changes = scenario_line_effect(line) == LINE_CHANGES;
  if (changes && !(world_has_history(world) ? world_history_mark(world, BEFORE_LINE)
                                            : world_history_begin(world, BEFORE_LINE, 1, NULL))) {
    *answer = (struct world_line){.ok = false};
    refuse(answer, 0, "out of memory");
    return;
  }
  world_line_run_hosted(world, line, host, NULL, answer);
  if (!answer->ok && changes && world_history_go_back(world, BEFORE_LINE) != BEFORE_LINE)
    refuse(answer, 0, "out of memory; the command's changes could not be rolled back");
}

void world_line_json(const struct world_line *answer, uint64_t time, uint32_t status,
                     struct text *json) {
  json_put_bool(json, "ok", answer->ok);
  if (!answer->ok) {
    json_put_string(json, "error", answer->error);
    json_put_number(json, "column", answer->column);
    json_put_number(json, "status", status);
    return;
  }
  json_put_seconds(json, "time", time);
  json_put_sequence(json, "values", &answer->typed.values);
  json_put_sequence(json, "errors", &answer->typed.errors);
  json_put_sequence(json, "notices", &answer->typed.notices);
  json_put_sequence(json, "types", &answer->typed.types);
  json_put_bool(json, "refused", answer->refused);
  json_put_string(json, "output", text_get(&answer->output));
  json_put_sequence(json, "objects", &answer->typed.objects);
  json_put_bool(json, "failed", answer->failed);
  json_put_bool(json, "succeeded", world_line_succeeded(answer));
  if (answer->typed.note.used > 0)
    json_put_string(json, "note", text_get(&answer->typed.note));
}

void world_line_free(struct world_line *answer) {
  text_free(&answer->output);
  typed_answer_free(&answer->typed);
}
