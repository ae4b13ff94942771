#include "tools/command/run/run_gaps.h"
#include "sim/scenario/commands/gap_commands.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/text/terminal_safety.h"
#include "sim/training/labs/lab_description.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <uv.h>

int run_gaps_begin(struct run_gaps *gaps) {
  int result = gap_options_export(&gaps->options);
  gaps->options.excuses_set_up = true;
  gaps->policy = gap_options_policy(&gaps->options);
  return result;
}

/* A lab's checks are a trainee's goal, and a description only builds a cluster. */
static bool is_test(const struct scenario_file *file) {
  for (size_t i = 0; i < file->count; i++)
    if (!file->commands[i].describes)
      return !lab_has_task(file);
  return false;
}

static void set_rule_of_library(enum gap_rule rule) {
  static const char *const values[] = {
      [GAPS_ARE_LISTED] = "0", [GAPS_FAIL] = "", [GAPS_ARE_STRICT] = "1"};
  (void)uv_os_setenv(GAP_STRICT_VARIABLE, values[rule]);
}

/* Only the file's own lines count, and not the calls that examine or restore the cluster. */
static bool execute_judged(void *context, struct scenario *scenario, const char *line) {
  const struct run_gaps *gaps = context;
  if (!scenario->file->commands[scenario->current].describes)
    set_rule_of_library(gaps->policy.rule);
  bool ok = scenario_execute(scenario, line);
  set_rule_of_library(GAPS_ARE_LISTED);
  return ok;
}

/* A real cluster leaves out `clear gaps`, so the library cannot erase them for the file. */
void run_gaps_watch_library(struct run_gaps *gaps, const struct scenario_file *file,
                            struct scenario_options *options) {
  bool is_judged =
      is_test(file) && gap_command_of(file->commands[file->count - 1].text) != GAP_COMMAND_CLEAR;
  set_rule_of_library(GAPS_ARE_LISTED);
  options->execute = is_judged ? execute_judged : NULL;
  options->context = gaps;
}

void run_gaps_end(const struct run_gaps *gaps) {
  set_rule_of_library(gaps->policy.rule);
}

/* No database keeps the record, so the gaps before an interruption are met once more in memory. */
static void find_earlier_gaps(const char *path, const struct scenario_file *file,
                              const struct scenario_options *options, struct gap_record *gaps) {
  const struct scenario_options in_memory = {
      .limits = options->limits, .seed_given = options->seed_given, .seed = options->seed};
  struct scenario_result whole = scenario_run(path, file, &in_memory);
  gap_record_clear(gaps);
  *gaps = whole.gaps;
  whole.gaps = (struct gap_record){.gaps = NULL};
  scenario_result_free(&whole);
}

bool run_gaps_judge(struct run_gaps *gaps, const char *path, const struct scenario_file *file,
                    const struct scenario_options *options, struct scenario_result *result) {
  struct text summary = {0};
  struct gap_policy policy = gaps->policy;
  if (result->end > SCENARIO_DIFFERS)
    return false;
  if (options->resume && is_test(file))
    find_earlier_gaps(path, file, options, &result->gaps);
  if ((result->gaps.count > 0 || result->gaps.errors != NULL) && !is_test(file))
    policy.rule = GAPS_ARE_LISTED;
  if (result->gaps.has_migration_code)
    gaps->policy.prints_note = false; /* once is enough for all files */
  gap_summary_write(&policy, &result->gaps, &summary);
  (void)fflush(stdout);
  terminal_write_safely(stderr, text_get(&summary));
  /* Windows buffers stderr in a file, and would mix its lines with those of stdout. */
  (void)fflush(stderr);
  bool fails = gap_policy_fails(&policy, &result->gaps);
  if (fails)
    text_add(&result->report, text_get(&summary));
  gaps->failed_files += fails;
  text_free(&summary);
  return fails;
}
