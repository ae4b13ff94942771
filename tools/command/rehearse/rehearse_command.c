/* wsfcsim rehearse: runs a maintenance script under standard faults, and says what it risks. */
#include "sim/planner/question_cluster.h"
#include "sim/rehearsal/rehearsal_setup.h"
#include "sim/scenario/language/quoting.h"
#include "sim/whatif/wording.h"
#include "tools/command/common/gap_options.h"
#include "tools/command/common/options.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/rehearse/rehearsal_verdict.h"
#include "tools/command/rehearse/rehearsed_process.h"
#include "tools/command/run/report.h"
#include "tools/command/subcommands.h"
#include <stdlib.h>
#include <string.h>

struct rehearse_settings {
  enum rehearsal_run only; /* REHEARSAL_RUN_COUNT: all */
  const char *junit;
  uint64_t time_limit;
  struct gap_options gaps;
  struct short_question asked;
};

static bool read_run_name(const struct command_option *option, const char *text, void *field) {
  enum rehearsal_run *run = field;
  (void)option;
  for (*run = REHEARSAL_HEALTHY; *run < REHEARSAL_RUN_COUNT; ++*run)
    if (strcmp(text, rehearsal_run_name(*run)) == 0)
      return true;
  return false;
}

static const struct command_option rehearse_option_table[] = {
    {"--only", "RUN", read_run_name,
     OPTION_FIELD(struct rehearse_settings, only, enum rehearsal_run),
     .expected = "healthy, full, last-vote or stays-off",
     .help = "Shows one run, with its faults as scenario lines and the command's output. The "
             "healthy run still comes first, because the faults depend on it."},
    {"--junit", OPTION_NONEMPTY_TEXT("FILE", struct rehearse_settings, junit), .expected = "a file",
     .help = "Writes a JUnit report with a test for each run."},
    {"--time-limit", OPTION_QUANTITY("DURATION", struct rehearse_settings, time_limit),
     .quantity = QUANTITY_DURATION, .least = 1,
     .help = "Ends a run after so much real time (default 30min)."},
    {0}};

#ifndef _WIN32
struct rehearsal {
  const struct command_line *line;
  const struct rehearse_settings *settings;
  const struct world *world;
  char **command;
  struct rehearsal_outcome healthy;
  struct gap_record gaps;
  struct report report;
  unsigned runs, findings;
  enum rehearsal_run first_finding;
};

/* Returns the exit code of a rehearsal that ends with this run, or EXIT_AS_EXPECTED. */
static int record_run(struct rehearsal *rehearsal, enum rehearsal_run run,
                      enum rehearsal_grade grade, const struct text *text, uint64_t began) {
  static const enum scenario_end ends[] = {[GRADE_OK] = SCENARIO_AS_EXPECTED,
                                           [GRADE_NOTE] = SCENARIO_AS_EXPECTED,
                                           [GRADE_FINDING] = SCENARIO_DIFFERS,
                                           [GRADE_SKIPPED] = SCENARIO_NOT_RUN,
                                           [GRADE_UNJUDGED] = SCENARIO_UNUSABLE};
  char test[32];
  rehearsal_print(rehearsal_run_name(run), grade, text_get(text));
  rehearsal->runs += grade != GRADE_SKIPPED;
  if (grade == GRADE_FINDING && rehearsal->findings++ == 0)
    rehearsal->first_finding = run;
  snprintf(test, sizeof test, "rehearsal/%s", rehearsal_run_name(run));
  if (text->failed || !report_add(&rehearsal->report, test, ends[grade], text_get(text), 0,
                                  (double)(uv_hrtime() - began) / 1e9))
    return complain("out of memory");
  return grade == GRADE_UNJUDGED ? EXIT_UNUSABLE : EXIT_AS_EXPECTED;
}

/* Sets the setup's sentence to all that there is to say. Returns an exit code, as above. */
static int perform_run(struct rehearsal *rehearsal, enum rehearsal_run run,
                       struct rehearsal_setup *setup, struct rehearsal_outcome *outcome) {
  const struct rehearse_settings *settings = rehearsal->settings;
  const struct rehearsal_order order = {rehearsal->command, settings->time_limit,
                                        settings->only == run, &rehearsal->gaps};
  uint64_t began = uv_hrtime();
  if (order.shows_output && setup->lines.used > 0)
    print_format(stdout, "The run %s adds these lines to the scenario:\n%s\n",
                 rehearsal_run_name(run), text_get(&setup->lines));
  (void)fflush(stdout);
  rehearsal_stage_run(&order, setup->world,
                      run == REHEARSAL_HEALTHY ? NULL : &rehearsal->healthy.judge, outcome);
  if (outcome->ending > ENDING_REPLACED_CLUSTER)
    return outcome->ending == ENDING_INTERRUPTED ? EXIT_STOPPED : EXIT_UNUSABLE;
  enum rehearsal_grade grade =
      rehearsal_describe(outcome, world_view(setup->world, 0), &setup->sentence);
  if (settings->only != REHEARSAL_RUN_COUNT && settings->only != run && grade != GRADE_UNJUDGED)
    return EXIT_AS_EXPECTED;
  int result = record_run(rehearsal, run, grade, &setup->sentence, began);
  if (grade == GRADE_UNJUDGED && !order.shows_output && outcome->tail.used > 0)
    print_format(stdout, "The command's output ended with:\n%s\n", text_get(&outcome->tail));
  return result;
}

static int rehearse_run(struct rehearsal *rehearsal, enum rehearsal_run run) {
  struct rehearsal_setup setup;
  struct rehearsal_outcome outcome = {0};
  bool is_healthy = run == REHEARSAL_HEALTHY;
  int result = EXIT_AS_EXPECTED;
  if (!rehearsal_set_up(&setup, run, rehearsal->world,
                        is_healthy ? NULL : &rehearsal->healthy.judge))
    result = complain("out of memory");
  else if (setup.world == NULL)
    result = record_run(rehearsal, run, is_healthy ? GRADE_UNJUDGED : GRADE_SKIPPED,
                        &setup.sentence, uv_hrtime());
  else
    result = perform_run(rehearsal, run, &setup, is_healthy ? &rehearsal->healthy : &outcome);
  rehearsal_outcome_free(&outcome);
  rehearsal_setup_free(&setup);
  return result;
}

static void print_repetition(const struct rehearsal *rehearsal) {
  const struct command_line *line = rehearsal->line;
  struct text text = {0};
  text_add(&text, "  wsfcsim rehearse");
  for (size_t i = 0; i < line->option_count; i++) {
    const struct given_option *given = &line->options[i];
    if (given->group->options == rehearse_option_table ||
        strcmp(given->option->name, "--write-stand-ins") == 0)
      continue;
    text_format(&text, " %s%s", given->option->name, given->value != NULL ? " " : "");
    if (given->value != NULL)
      quoting_add(&text, given->value, QUOTE_SHELL);
  }
  for (size_t i = 0; i < line->operand_count; i++) {
    if (i == line->before_separator)
      text_format(&text, " --only %s --", rehearsal_run_name(rehearsal->first_finding));
    size_t dashes = strspn(line->operands[i], "-"); /* they need no quotes */
    text_format(&text, " %.*s", (int)dashes, line->operands[i]);
    if (dashes == 0 || line->operands[i][dashes] != '\0')
      quoting_add(&text, line->operands[i] + dashes, QUOTE_SHELL);
  }
  print_format(stdout, " To see the first, with the command's output:\n%s", text_get(&text));
  text_free(&text);
}

static void print_conclusion(const struct rehearsal *rehearsal) {
  printf("%s in %s.",
         rehearsal->findings == 0 ? "No finding"
                                  : wording_count(rehearsal->findings, "finding").text,
         wording_count(rehearsal->runs, "run").text);
  if (rehearsal->findings > 0)
    print_repetition(rehearsal);
  else if (rehearsal->gaps.count > 0)
    printf(" That proves little if the command relies on the gaps below.");
  printf("\n");
  (void)fflush(stdout);
}

static int rehearse_runs(struct rehearsal *rehearsal) {
  char error[OUTPUT_ERROR_SIZE];
  const struct rehearse_settings *settings = rehearsal->settings;
  bool runs_all = settings->only == REHEARSAL_RUN_COUNT;
  int result = rehearse_run(rehearsal, REHEARSAL_HEALTHY);
  for (enum rehearsal_run run = REHEARSAL_FULL; run < REHEARSAL_RUN_COUNT; run++)
    if (result == EXIT_AS_EXPECTED && (runs_all || settings->only == run))
      result = rehearse_run(rehearsal, run);
  if (result == EXIT_STOPPED) {
    (void)complain("rehearse: interrupted");
    return result;
  }
  if (result == EXIT_AS_EXPECTED && runs_all)
    print_conclusion(rehearsal);
  if (rehearsal->findings > 0)
    result = EXIT_DIFFERENCE;
  else if (result == EXIT_AS_EXPECTED && rehearsal->runs == 0)
    result = EXIT_UNUSABLE;
  if (settings->junit != NULL && rehearsal->report.count > 0 &&
      !report_write_junit(&rehearsal->report, settings->junit, error))
    result = complain("rehearse: --junit: %s", error);
  return gap_options_conclude(&settings->gaps, &rehearsal->gaps, result);
}

static int rehearse_on(const struct command_line *line, const struct rehearse_settings *settings,
                       const struct world *world) {
  struct rehearsal rehearsal = {.line = line, .settings = settings, .world = world};
  struct string_list words = {0};
  int result = rehearsed_process_prepare(line->operands + line->before_separator, &words);
  rehearsal.command = string_list_vector(&words);
  if (result == EXIT_AS_EXPECTED)
    result = rehearsal.command != NULL ? rehearse_runs(&rehearsal) : complain("out of memory");
  free(rehearsal.command);
  string_list_free(&words);
  rehearsal_outcome_free(&rehearsal.healthy);
  gap_record_clear(&rehearsal.gaps);
  report_free(&rehearsal.report);
  return result;
}
#else
static int rehearse_on(const struct command_line *line, const struct rehearse_settings *settings,
                       const struct world *world) {
  (void)line;
  (void)settings;
  (void)world;
  return complain("rehearse: not available on Windows, where a script could reach real hosts");
}
#endif

static int rehearse_command(const struct command_line *line) {
  char error[OUTPUT_ERROR_SIZE];
  struct question_cluster cluster;
  /* The question about patching reads what decides whether a VM can be live-migrated. */
  struct rehearse_settings settings = {.only = REHEARSAL_RUN_COUNT,
                                       .time_limit = UINT64_C(30) * 60 * 1000000,
                                       .asked = {.question.patch = true,
                                                 .estate = ESTATE_OPTIONS_USUAL,
                                                 .files = line->operands,
                                                 .file_count = line->before_separator}};
  int result = command_line_store(line, &settings);
  if (gap_options_export(&settings.gaps) != EXIT_AS_EXPECTED || result != EXIT_AS_EXPECTED)
    return EXIT_UNUSABLE;
  if (line->before_separator == 0 || line->before_separator >= line->operand_count)
    return complain("rehearse: expected the cluster's file, then --, then a command");
  bool is_read = question_cluster_read(&cluster, &settings.asked);
  const char *problem =
      is_read ? rehearsal_examine(cluster.world, &cluster.notes) : text_get(&cluster.error);
  print_format(stderr, "%s", text_get(&cluster.notes));
  if (problem != NULL)
    result = complain("rehearse: %s", problem);
  else if (settings.junit != NULL &&
           !output_check(settings.junit, &report_junit_output, NULL, error))
    result = complain("rehearse: --junit: %s", error);
  else
    result = rehearse_on(line, &settings, cluster.world);
  question_cluster_free(&cluster);
  return result;
}

const struct subcommand rehearse_subcommand = {
    .name = "rehearse",
    .summary = "Find the bugs of a maintenance script",
    .usages = {"FILE... [OPTIONS] -- COMMAND..."},
    .description =
        "Runs COMMAND four times, each time on a new copy of the cluster: healthy, with no room "
        "for "
        "a VM, on its last vote, and with a host that does not come back. Exits with 1 if the "
        "command risks an outage or reports a false success, and with 2 if it cannot be judged. "
        "The "
        "cluster is any that 'wsfcsim whatif' reads. pwsh starts with the modules, and Start-Sleep "
        "passes simulated time. WARNING: COMMAND keeps your rights and your network, so its own "
        "ssh, inventory, mail and files are real.",
    .groups = {{"Options", rehearse_option_table, 0},
               {NULL, gap_option_table, offsetof(struct rehearse_settings, gaps)},
               {"Inventory files", estate_option_table,
                offsetof(struct rehearse_settings, asked.estate)}},
    .examples = {{"rehearse cluster.scn -- pwsh -File patch.ps1", "Rehearses a PowerShell script."},
                 {"rehearse cluster.json -- wsfcsim winrm -- sh -c 'ansible-playbook -i "
                  "$WSFCSIM_WINRM_INVENTORY patch.yml'",
                  "Rehearses an Ansible play on the collector's copy of a real cluster."}},
    .operands = OPERANDS_FILES,
    .run = rehearse_command};
