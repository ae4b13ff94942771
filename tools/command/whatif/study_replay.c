#include "tools/command/whatif/study_replay.h"
#include "sim/planning/whatif/answer.h"
#include "sim/planning/whatif/caveats.h"
#include "sim/planning/whatif/study_cautions.h"
#include "sim/planning/whatif/wording.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include "tools/command/whatif/study_report.h"
#include "tools/command/whatif/trial_guard.h"
#include "tools/command/whatif/trial_story.h"
#include <inttypes.h>
#include <stdlib.h>

enum { REPLAY_ERROR_SIZE = 1024 };

static int by_beginning(const void *a, const void *b) {
  const struct listed_outage *x = a, *y = b;
  if (x->arm != y->arm)
    return x->arm < y->arm ? -1 : 1;
  return (x->outage.since > y->outage.since) - (x->outage.since < y->outage.since);
}

/* "12 d 03:14:05" */
static void put_time(uint64_t at, struct text *text) {
  uint64_t seconds = at / 1000000;
  text_format(text, "  %3" PRIu64 " d %02u:%02u:%02u  ", seconds / 86400,
              (unsigned)(seconds / 3600 % 24), (unsigned)(seconds / 60 % 60),
              (unsigned)(seconds % 60));
}

static void put_outage(const struct listed_outage *row, struct text *text) {
  const struct outage *outage = &row->outage;
  put_time(outage->since, text);
  text_format(text, "%s %s ", row->name, outage->of_host ? "has no power for" : "is down for");
  answer_duration(text, outage->until - outage->since);
  text_format(text, ": %s%s\n",
              outage->cause == OUTAGE_NO_ROOM ? "not enough memory"
                                              : outage_cause_word(outage->cause),
              outage->lasting ? ", still down when the trial ends" : "");
}

/* Hosts, and the outages of VMs that the study counts. */
static void put_arm(const struct study_result *result, size_t arm, uint64_t trial,
                    struct text *text) {
  const struct outcome *outcome = study_outcome(result, arm, 0);
  uint64_t shorter = 0, blackouts = 0;
  for (size_t i = 0; i < result->outages.count; i++)
    blackouts += result->outages.rows[i].arm == arm &&
                 result->outages.rows[i].outage.cause == OUTAGE_BLACKOUT;
  text_format(text, "%s, trial %" PRIu64 " (seed %" PRIu64 ", digest %" PRIu64 "): %s and %s, ",
              study_arm_label(result->study, arm), trial, outcome->seed, outcome->digest,
              wording_count(outcome->outages - blackouts, "VM outage").text,
              wording_count(blackouts, "live migration blackout").text);
  answer_duration(text, outcome->down);
  text_add(text, " of total downtime\n");
  for (size_t i = 0; i < result->outages.count; i++) {
    const struct listed_outage *row = &result->outages.rows[i];
    if (row->arm != arm)
      continue;
    if (row->outage.of_host || row->outage.until - row->outage.since > result->study->above)
      put_outage(row, text);
    else
      shorter += row->outage.cause != OUTAGE_BLACKOUT;
  }
  if (shorter > 0) {
    text_format(text, "  and %s of at most ", wording_count(shorter, "outage").text);
    answer_duration(text, result->study->above);
    text_add(text, "\n");
  }
}

int study_replay(const struct study_order *order, const struct study *study) {
  const struct study_trials only = {.count = 1, .seed = order->seed + order->replayed, .shards = 1};
  const struct study_progress guarded = {.protect = trial_guard_run};
  struct findings findings;
  const struct study_result *result = &findings.asked;
  struct text text = {0};
  char error[REPLAY_ERROR_SIZE] = "whatif: out of memory";
  /* The sensitivity trials with this number run too, so that their failures can be reproduced. */
  bool with_guesses = !order->no_guesses && order->replayed < GUESS_TRIALS_MAX;
  bool ok = findings_open(&findings, study, only.seed, with_guesses) &&
            findings_run(&findings, &only, &guarded, error, sizeof error);
  if (ok && result->outages.count > 0)
    qsort(result->outages.rows, result->outages.count, sizeof *result->outages.rows, by_beginning);
  study_cautions_print_open(study, "Warning: ", &text);
  for (size_t arm = 0; ok && arm < study->arm_count; arm++)
    if (study_trial_completed(result, arm, 0))
      put_arm(result, arm, order->replayed, &text);
  int end = !ok           ? complain("%s", error)
            : text.failed ? complain("whatif: out of memory")
                          : EXIT_AS_EXPECTED;
  if (end == EXIT_AS_EXPECTED) {
    print_text(stdout, text_get(&text));
    end = study_report_failures(order, &findings, (size_t)order->replayed);
    if (!trial_story_print(&findings))
      end = complain("whatif: out of memory");
  }
  if (end == EXIT_AS_EXPECTED && caveats_fail_study(result))
    end = EXIT_DIFFERENCE;
  text_free(&text);
  findings_free(&findings);
  return end;
}
