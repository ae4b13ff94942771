#include "model/quorum/quorum.h"
#include "sim/backends/interruption.h"
#include "sim/scenario/commands/course_check.h"
#include "sim/scenario/commands/gap_commands.h"
#include "sim/scenario/language/file_purpose.h"
#include "sim/scenario/language/interrupted_line.h"
#include "sim/scenario/language/other_release.h"
#include "sim/scenario/language/quoting.h"
#include "sim/scenario/language/saved_lines.h"
#include "sim/scenario/real_cluster/name_map.h"
#include "sim/scenario/real_cluster/real_run.h"
#include "sim/scenario/run_notes.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/set_up.h"
#include "sim/scenario/swallowed_commands.h"
#include "sim/scenario/unrecorded_output.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- a file --- */

/* How many bytes of whole lines two texts have in common at their beginning. */
static size_t common_lines(const char *a, const char *b) {
  size_t common = 0;
  for (size_t i = 0; a[i] != '\0' && a[i] == b[i]; i++)
    if (a[i] == '\n')
      common = i + 1;
  return common;
}

/* The same at their end, within the first `a_size` and `b_size` bytes before it. */
static size_t common_tail(const char *a, size_t a_size, const char *b, size_t b_size) {
  size_t common = 0;
  for (size_t i = 1; i <= a_size && i <= b_size && a[a_size - i] == b[b_size - i]; i++)
    if (i == a_size || i == b_size || a[a_size - i - 1] == '\n')
      common = i;
  bool line_starts = (common == a_size || a[a_size - common - 1] == '\n') &&
                     (common == b_size || b[b_size - common - 1] == '\n');
  return line_starts ? common : 0;
}

static void report_lines(struct text *report, const char *mark, const char *lines, size_t size) {
  for (size_t at = 0; at < size;) {
    size_t length = strcspn(lines + at, "\n");
    text_format(report, "  %s %.*s\n", mark, (int)length, lines + at);
    at += length + 1;
  }
}

/* What both have, then what was expected (-) and what came (+) instead, then what both have. */
static void report_difference(struct scenario_result *result, const char *path,
                              const struct scenario *scenario,
                              const struct scenario_command *command) {
  uint64_t now = scenario->world == NULL ? scenario->started_at : world_now(scenario->world);
  const char *want = command->expected, *got = text_get(&scenario->output);
  size_t head = common_lines(want, got);
  size_t want_size = strlen(want) - head, got_size = strlen(got) - head;
  size_t tail = common_tail(want + head, want_size, got + head, got_size);
  text_format(&result->report, "%s:%zu: at %llu.%06llu s: %s\n",
              command->path != NULL ? command->path : path, command->line,
              (unsigned long long)(now / 1000000), (unsigned long long)(now % 1000000),
              command->text);
  report_lines(&result->report, " ", want, head);
  report_lines(&result->report, "-", want + head, want_size - tail);
  report_lines(&result->report, "+", got + head, got_size - tail);
  report_lines(&result->report, " ", want + head + want_size - tail, tail);
  (void)swallowed_commands_report(path, command, got, &result->report);
}

/* Opens the database and finds the command to go on with. */
static bool resume(struct scenario *scenario, const char *path, const struct scenario_file *file,
                   size_t *first, struct scenario_result *result) {
  const struct scenario_options *options = scenario->options;
  char error[400];
  struct world *world = world_open(options->database, options->durable, error, sizeof error);
  if (world == NULL)
    return scenario_bad(scenario, 0, "%s", error);
  scenario->level = world_cluster(world)->level;
  int64_t command = world_bookmark(world, "command");
  bool in_the_past = world_bookmark(world, "started") >= 0 &&
                     (uint64_t)world_bookmark(world, "started") <= world_now(world);
  if ((uint64_t)world_bookmark(world, "scenario") != file->digest || command < 0 || !in_the_past ||
      (size_t)command > file->count) {
    world_destroy(world);
    return scenario_bad(scenario, 0,
                        "%s was created by another scenario, or this scenario has changed; to run "
                        "its lines on that cluster, use: wsfcsim shell %s --db %s",
                        options->database, AS_SHELL(path), AS_SHELL(options->database));
  }
  if (!scenario_pace(scenario, world)) {
    world_destroy(world);
    return false;
  }
  *first = (size_t)command;
  result->differences = (size_t)world_bookmark(world, "differences");
  scenario_adopt(scenario, world);
  scenario->issued_turns = (size_t)world_bookmark(world, "issued");
  scenario->issued = scenario->issued_turns > 0;
  scenario->started_at = (uint64_t)world_bookmark(world, "started");
  return true;
}

static void report_error(struct scenario_result *result, const char *path,
                         const struct scenario_command *command, const struct scenario *scenario) {
  text_format(&result->report, "%s:%zu:", command->path != NULL ? command->path : path,
              command->line);
  if (scenario->error_column > 0)
    text_format(&result->report, "%zu:", scenario->error_column);
  text_format(&result->report, " %s\n", scenario->error);
}

static const char *line_of_file(const void *from, size_t index) {
  const struct scenario_file *file = from;
  return file->commands[index].text;
}

bool scenario_output_is_compared(const struct scenario_command *command) {
  struct words words;
  size_t column = 0;
  return command->path == NULL || command->expected[0] != '\0' ||
         (words_split(scenario_line_command(command->text), &words, &column) == NULL &&
          (words_is(&words, 0, "check") || words_is(&words, 0, "await")));
}

static bool is_as_expected(const struct scenario *scenario,
                           const struct scenario_command *command) {
  const char *output = text_get(&scenario->output);
  /* An included file need not state its output, but a real cluster's refusal is unexpected. */
  bool refused = scenario->options->elsewhere != NULL && scenario->refused;
  return strcmp(output, command->expected) == 0 ||
         (!scenario_output_is_compared(command) && !refused) ||
         (scenario->options->names != NULL && name_map_output_matches(command->expected, output));
}

/* Whether a command succeeded, and printed something although the file expects nothing. */
static bool is_unrecorded(const struct scenario *scenario, const struct scenario_command *command) {
  return command->expected[0] == '\0' && !scenario->failed && !scenario->refused &&
         !is_as_expected(scenario, command);
}

static bool is_unexpected_refusal(const struct scenario *scenario,
                                  const struct scenario_command *command) {
  return command->expected[0] == '\0' && scenario->refused &&
         scenario->options->elsewhere == NULL && !is_as_expected(scenario, command);
}

/* The scenario's own record has no places, because `show gaps` must not depend on a file's name. */
static void place_gaps(const struct scenario *scenario, const char *path,
                       const struct scenario_command *command, struct gap_record *placed) {
  char place[GAP_TEXT_ROOM];
  bool has_new_gap = scenario->gaps.count > placed->count;
  if (has_new_gap)
    snprintf(place, sizeof place, "%s:%zu", command->path != NULL ? command->path : path,
             command->line);
  gap_record_follow(placed, &scenario->gaps, has_new_gap ? place : NULL, command->describes);
  if (run_refusal_is_unjudged(scenario, command)) {
    struct text refusal = {0};
    set_up_judge_line(scenario, command, &(struct set_up_report){.record = &refusal});
    gap_record_read(placed, text_get(&refusal));
    text_free(&refusal);
  }
}

/* One command with its bookkeeping; false when the run ends here. */
static bool run_command(struct scenario *scenario, const char *path,
                        const struct scenario_file *file, size_t i, const struct real_run *real,
                        struct scenario_result *result) {
  const struct scenario_command *command = &file->commands[i];
  text_clear(&scenario->output);
  scenario->current = i;
  scenario->course = (struct scenario_course){line_of_file, file, i, NULL};
  scenario->issued = scenario->issued && scenario->world != NULL;
  if (scenario->options->elsewhere != NULL) {
    scenario->stopped = interruption_seen();
    if (scenario->stopped)
      return false;
    enum command_reach reach = real_cluster_reach(scenario, command->text);
    result->left_out += reach == REACH_SHOWN;
    if (gap_command_of(command->text) == GAP_COMMAND_CLEAR) /* the record is not the cluster's */
      gap_record_read(&scenario->gaps, GAP_LINE_CLEAR);
    if (reach == REACH_SHOWN || reach == REACH_SILENT)
      return true;
  }
  if (scenario->options->on_command != NULL)
    scenario->options->on_command(scenario->options->context,
                                  scenario->world == NULL ? 0 : world_now(scenario->world),
                                  command->text);
  bool ok = scenario->options->execute != NULL
                ? scenario->options->execute(scenario->options->context, scenario, command->text)
                : scenario_execute(scenario, command->text);
  result->invalid[i] =
      !ok && scenario->options->elsewhere == NULL && saved_line_excuse(scenario, command->text);
  ok = real_run_after_command(real, scenario) && (ok || result->invalid[i]);
  if (ok && (result->outputs[i] = text_copy(&scenario->output)) == NULL)
    ok = scenario_bad(scenario, 1, "out of memory");
  if (!ok) {
    if (!scenario->stopped)
      report_error(result, path, command, scenario);
    return false;
  }
  result->commands++;
  result->failed[i] = scenario->failed;
  if (result->invalid[i] || !is_as_expected(scenario, command)) {
    result->differences++;
    report_difference(result, path, scenario, command);
  }
  if (scenario->world != NULL) {
    scenario_mark(scenario, i + 1, result->differences);
    scenario->issued = false;
    scenario->issued_turns = 0;
    scenario->started_at = world_now(scenario->world);
  }
  if (!scenario_commit(scenario)) {
    report_error(result, path, command, scenario);
    return false;
  }
  if (scenario->options->on_output != NULL)
    scenario->options->on_output(scenario->options->context, text_get(&scenario->output));
  return true;
}

/* On a cluster that is not simulated here: the opening becomes requirements. */
static bool find_elsewhere(struct scenario *scenario, const char *path,
                           const struct scenario_file *file, size_t *first, struct real_run *real,
                           struct scenario_result *result) {
  const struct scenario_command *place = NULL;
  scenario->backend = *scenario->options->elsewhere;
  enum real_cluster_fit fit = real_cluster_prepare(scenario, file, first, &place);
  if (fit == REAL_CLUSTER_FITS)
    fit = real_run_begin(real, scenario, file, *first, &place);
  if (fit != REAL_CLUSTER_FITS)
    text_format(&result->report, "%s%s:%zu: %s\n", fit == REAL_CLUSTER_UNFIT ? "NOT RUN " : "",
                place->path != NULL ? place->path : path, place->line, scenario->error);
  if (fit == REAL_CLUSTER_UNFIT)
    result->end = SCENARIO_NOT_RUN;
  return fit == REAL_CLUSTER_FITS;
}

/* Runs the commands from `i` on; false if one could not be run. After a difference a real cluster
 * is not as the scenario assumes, and the next change could hit something of the owner's. */
static bool run_commands(struct scenario *scenario, const char *path,
                         const struct scenario_file *file, size_t i, const struct real_run *real,
                         struct scenario_result *result) {
  struct run_notes notes = {.path = path, .lines = &result->notes};
  bool ok = true, lacks_witness = false, was_refused = false;
  size_t unrecorded = 0;
  for (; ok && i < file->count; i++) {
    scenario->refused = scenario->failed = false; /* also for a line that is left out */
    ok = run_command(scenario, path, file, i, real, result);
    if (ok && result->outputs[i] != NULL) {
      run_notes_after_command(&notes, scenario, &file->commands[i]);
      unrecorded += is_unrecorded(scenario, &file->commands[i]);
      was_refused = was_refused || is_unexpected_refusal(scenario, &file->commands[i]);
    }
    if (ok)
      place_gaps(scenario, path, &file->commands[i], &result->gaps);
    lacks_witness = lacks_witness || (scenario->world != NULL &&
                                      quorum_lacks_witness(world_cluster(scenario->world)));
    if (ok && real->changes && result->differences > 0 && i + 1 < file->count) {
      text_format(&result->report,
                  "%s: stopped at this difference, because the scenario changes the cluster\n",
                  path);
      break;
    }
  }
  bool needs_faults = scenario->options->wants_proof && scenario->options->database == NULL &&
                      scenario_file_asserts(file);
  run_notes_end(&notes, ok ? scenario->world : NULL, needs_faults ? &result->gaps : NULL);
  if (ok && unrecorded > 0 && unrecorded == result->differences)
    text_format(&result->report, "%s: %s\n", path, UNRECORDED_OUTPUT_ADVICE);
  if (ok && was_refused)
    text_format(&result->report, "%s: %s\n", path, UNEXPECTED_REFUSAL_ADVICE);
  if (lacks_witness && (!ok || result->differences > 0))
    text_format(&result->report, "%s: %s\n", path, QUORUM_WITHOUT_WITNESS);
  return ok;
}

static void note_other_release(const char *path, const struct scenario_file *file,
                               struct text *notes) {
  struct text note = {0};
  if (other_release_note_of_file(file, &note))
    text_format(notes, "%s: note: %s\n", path, text_get(&note));
  text_free(&note);
}

static struct scenario_result run_file(const char *path, const struct scenario_file *file,
                                       struct real_run *real,
                                       const struct scenario_options *options) {
  struct scenario_result result = {.output_count = file->count};
  struct scenario *scenario = scenario_new(options);
  result.outputs = calloc(file->count + 1, sizeof(char *));
  result.failed = calloc(file->count + 1, sizeof(bool));
  result.invalid = calloc(file->count + 1, sizeof(bool));
  if (scenario == NULL || result.outputs == NULL || result.failed == NULL ||
      result.invalid == NULL) {
    scenario_free(scenario);
    text_add(&result.report, "out of memory\n");
    result.end = SCENARIO_UNUSABLE;
    return result;
  }
  scenario->file = file;
  scenario->file_digest = file->digest;
  /* A history reserves the memory of a second world. */
  scenario->wants_history = !file->has_task && course_check_is_among(file, 0, file->count);
  size_t i = 0;
  if (options->elsewhere == NULL)
    note_other_release(path, file, &result.notes);
  bool ok = !options->resume || resume(scenario, path, file, &i, &result);
  if (!ok)
    text_format(&result.report, "%s: %s\n", path, scenario->error);
  ok =
      ok && (options->elsewhere == NULL || find_elsewhere(scenario, path, file, &i, real, &result));
  if (ok && options->elsewhere != NULL && options->dry_run)
    real_run_list_commands(real, scenario, path, file, i, &result.changes);
  else if (ok)
    ok = run_commands(scenario, path, file, i, real, &result);
  real_run_end(real, options, path, &result.changes);
  result.changed = real->changed;
  result.not_restored = real->not_restored;
  if (scenario->stopped && !scenario->together &&
      !scenario_commit(scenario)) { /* then it cannot go on from here */
    text_format(&result.report, "%s: %s\n", path, scenario->error);
    scenario->stopped = false;
  }
  result.end = scenario->stopped                ? SCENARIO_STOPPED
               : result.end == SCENARIO_NOT_RUN ? SCENARIO_NOT_RUN
               : !ok                            ? SCENARIO_UNUSABLE
               : result.differences > 0         ? SCENARIO_DIFFERS
                                                : SCENARIO_AS_EXPECTED;
  if (scenario->world != NULL) {
    world_check(scenario->world);
    result.digest = world_digest(scenario->world);
    result.now = world_now(scenario->world);
  }
  scenario_free(scenario);
  return result;
}

static struct scenario_result run_elsewhere(const char *path, const struct scenario_file *file,
                                            const struct scenario_options *options) {
  struct real_run real = {.written = file};
  struct scenario_file mapped = {0};
  struct scenario_result result = {.end = SCENARIO_UNUSABLE};
  if (options->names == NULL || name_map_file(options->names, file, &mapped))
    result = run_file(path, options->names == NULL ? file : &mapped, &real, options);
  else
    text_add(&result.report, "out of memory\n");
  scenario_file_free(&mapped);
  return result;
}

/* Before a database is opened or a clock is followed the scenario is rehearsed in memory: a mistake
 * in its last line is found before anything is replaced, and not minutes later. */
struct scenario_result scenario_run(const char *path, const struct scenario_file *file,
                                    const struct scenario_options *options) {
  struct real_run none = {0};
  if (options->elsewhere != NULL)
    return run_elsewhere(path, file, options);
  bool matters = (options->database != NULL && !options->resume) || options->speed_percent != 0;
  if (matters) {
    struct scenario_options rehearsal = {
        .limits = options->limits, .seed_given = options->seed_given, .seed = options->seed};
    struct scenario_result result = run_file(path, file, &none, &rehearsal);
    if (result.end == SCENARIO_UNUSABLE)
      return result;
    scenario_result_free(&result);
  }
  return run_file(path, file, &none, options);
}

void scenario_result_free(struct scenario_result *result) {
  for (size_t i = 0; i < result->output_count && result->outputs != NULL; i++)
    free(result->outputs[i]);
  free(result->outputs);
  free(result->failed);
  free(result->invalid);
  gap_record_clear(&result->gaps);
  text_free(&result->notes);
  text_free(&result->report);
  text_free(&result->changes);
  *result = (struct scenario_result){0};
}
