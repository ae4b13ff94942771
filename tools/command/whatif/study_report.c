#include "tools/command/whatif/study_report.h"
#include "sim/planning/whatif/answer.h"
#include "sim/planning/whatif/caveats.h"
#include "sim/planning/whatif/questions/inquiry.h"
#include "sim/planning/whatif/study_cautions.h"
#include "sim/scenario/language/quoting.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include "tools/command/whatif/question_output.h"
#include "tools/command/whatif/study_folder.h"
#include "tools/command/whatif/study_precision.h"
#include "tools/command/whatif/study_progress.h"
#include "tools/command/whatif/trial_guard.h"
#include "tools/command/whatif/trial_story.h"
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { FAILURES_PRINTED = 20 };

/* --- the command for a replay --- */

static void add_argument(struct text *text, const char *argument) {
  static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                              "_-+=.,:/%@";
  text_add(text, " ");
  if (argument[0] != '\0' && argument[strspn(argument, plain)] == '\0') {
    text_add(text, argument);
    return;
  }
  text_add(text, "'");
  for (; *argument != '\0'; argument++)
    text_add_n(text, *argument == '\'' ? "'\\''" : argument, *argument == '\'' ? 4 : 1);
  text_add(text, "'");
}

static void add_replay_command(const struct study_order *order, uint64_t seed, size_t trial,
                               struct text *text) {
  text_add(text, "wsfcsim whatif");
  for (int i = 0; i < order->passed_on_count; i++)
    add_argument(text, order->passed_on[i]);
  if (seed != 1)
    text_format(text, " --seed %" PRIu64, seed);
  text_format(text, " --replay %zu\n", trial);
}

static void say_place(const struct findings *findings, const char *what, struct study_place place,
                      struct text *text) {
  text_format(text, "%s: trial %zu of \"%s\" (seed %" PRIu64 ")", what, place.trial,
              study_arm_label(findings->study, place.arm),
              study_outcome(&findings->asked, place.arm, place.trial)->seed);
}

/* Names the worst trial, and the one with the most events, which often shows unusual behaviour. */
static void say_replay(const struct study_order *order, const struct findings *findings,
                       struct text *text) {
  struct study_place worst = study_result_worst(&findings->asked);
  if (study_outcome(&findings->asked, worst.arm, worst.trial)->down == 0)
    return;
  say_place(findings, "Most downtime", worst, text);
  say_place(findings, ". Most simulation events", study_result_slowest(&findings->asked), text);
  text_add(text, ".\nTo replay the worst trial: ");
  add_replay_command(order, findings->seed, worst.trial, text);
}

int study_report_failures(const struct study_order *order, const struct findings *findings,
                          size_t first_trial) {
  struct text text = {0};
  size_t count = findings_failure_count(findings);
  for (size_t i = 0; i < count && i < FAILURES_PRINTED; i++) {
    const struct study *study = NULL;
    struct failed_trial row = *findings_failure(findings, i, &study);
    row.trial += first_trial;
    failed_trial_describe(&row, study, &text);
    if (!order->replays) {
      text_add(&text, "  To replay it: ");
      add_replay_command(order, findings->seed, row.trial, &text);
    }
  }
  if (count > FAILURES_PRINTED)
    text_format(&text,
                "Failed trials not shown: %zu. With --out, failed-trials.csv lists all of them.\n",
                count - FAILURES_PRINTED);
  print_text(stdout, text_get(&text));
  text_free(&text);
  return findings_are_partial(findings) ? EXIT_PARTIAL : EXIT_AS_EXPECTED;
}

/* --- results --- */

/* Saves the trials as a temporary shard if the results cannot be written. */
static int keep_elsewhere(const struct study_order *order, struct findings *findings) {
  const struct study_trials trials = {
      .count = findings->asked.trials, .seed = findings->seed, .shards = 1};
  char folder[STUDY_PATH_ROOM];
  if (findings->asked.trials == 0 || study_folder_make_temporary(folder) != EXIT_AS_EXPECTED)
    return EXIT_UNUSABLE;
  findings->has_gaps = findings->has_gaps || study_progress_is_stopped(NULL);
  if (study_folder_write_part(folder, findings, &trials) != EXIT_AS_EXPECTED) {
    study_folder_remove(folder);
    return EXIT_UNUSABLE;
  }
  return complain("whatif: the trials are kept in %s: fix the problem, then run: wsfcsim whatif "
                  "--merge %s --out %s",
                  folder, AS_SHELL(folder), AS_SHELL(order->out));
}

static void say_precision(const struct study_order *order, const struct findings *findings,
                          struct text *text) {
  double reached = study_precision_of(findings), ratio = reached / order->precision;
  text_format(text, "Precision: %.2f percentage points after %zu trials", reached,
              findings->asked.trials);
  if (ratio > 1)
    text_format(text, "; reaching %.2g would take about %.0f trials", order->precision,
                (double)findings->asked.trials * ratio * ratio);
  text_add(text, "\n");
}

/* `wanted` is the number of trials before an interruption. */
static int write_study_report(const struct study_order *order, struct findings *findings,
                              size_t wanted) {
  struct text answer = {0};
  bool many = findings->asked.trials > 0 && (findings->study->random || findings->asked.trials > 1);
  bool ok = answer_print(findings, &answer);
  if (many && order->precision > 0)
    say_precision(order, findings, &answer);
  if (many && order->passed_on_count > 0)
    say_replay(order, findings, &answer);
  if (findings->asked.trials < wanted)
    text_format(&answer, "Stopped after %zu of %zu trials\n", findings->asked.trials, wanted);
  else if (study_progress_is_stopped(NULL))
    text_add(&answer, "Stopped early; sensitivity trials may be missing.\n");
  int end = ok && !answer.failed ? EXIT_AS_EXPECTED : complain("whatif: out of memory");
  if (end == EXIT_AS_EXPECTED)
    print_text(stdout, text_get(&answer));
  text_free(&answer);
  bool partial = study_report_failures(order, findings, 0) == EXIT_PARTIAL || findings->has_gaps;
  if (order->out != NULL && end == EXIT_AS_EXPECTED &&
      study_folder_write(order, findings) != EXIT_AS_EXPECTED)
    end = keep_elsewhere(order, findings);
  if (end != EXIT_AS_EXPECTED)
    return end;
  return study_progress_is_stopped(NULL) ? EXIT_STOPPED : partial ? EXIT_PARTIAL : end;
}

/* --- the verdict --- */

struct judgement {
  const struct findings *findings;
  struct verdict verdict;
  bool found;
  char error[SANDBOX_ERROR_SIZE];
};

static void find_verdict(void *context) {
  struct judgement *judgement = context;
  judgement->found = inquiry_judge(judgement->findings, study_progress_is_stopped,
                                   &judgement->verdict, judgement->error);
}

/* The verdict simulates again, so it is protected like a trial.  Without it, the trials are
 * reported like those of any other study. */
static void judge(struct findings *findings, struct judgement *judgement) {
  if (!findings_allow_verdict(findings) || study_progress_is_stopped(NULL))
    return;
  const char *crash = trial_guard_run(find_verdict, judgement);
  if (crash == NULL && judgement->found)
    findings->verdict = &judgement->verdict;
  else
    (void)complain("whatif: there is no verdict: %s", crash != NULL ? crash : judgement->error);
}

int study_report(const struct study_order *order, const struct study *study,
                 struct findings *findings) {
  struct judgement judgement = {.findings = findings};
  size_t wanted = findings->asked.trials;
  findings_cut(findings);
  judge(findings, &judgement);
  if (findings->verdict == NULL && study_result_completed(&findings->asked) > 0)
    study_cautions_find(study, &findings->cautions);
  trial_story_find_accounts(study, findings);
  int end = write_study_report(order, findings, wanted);
  if (end == EXIT_AS_EXPECTED && caveats_fail_study(&findings->asked))
    end = EXIT_DIFFERENCE;
  if (end == EXIT_AS_EXPECTED && order->check)
    end = findings->verdict == NULL
              ? complain("whatif: --check: this study has no verdict to check")
              : question_output_check(findings->verdict);
  findings->verdict = NULL;
  verdict_free(&judgement.verdict);
  return end;
}
