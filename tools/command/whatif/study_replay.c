#include "tools/command/whatif/study_replay.h"
#include "sim/whatif/answer.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include <inttypes.h>
#include <stdlib.h>

enum { ERROR_ROOM = 1024 };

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
  text_format(text, "%s %s ", row->name, outage->of_host ? "has no power for" : "does not run for");
  answer_duration(text, outage->until - outage->since);
  text_format(text, ": %s%s\n", outage_cause_word(outage->cause),
              outage->lasting ? ", not over at the end" : "");
}

/* Hosts, and the outages of machines that the study counts. */
static void put_arm(const struct study_result *result, size_t arm, uint64_t trial,
                    struct text *text) {
  const struct outcome *outcome = study_outcome(result, arm, 0);
  uint64_t shorter = 0;
  text_format(
      text, "%s, trial %" PRIu64 " (seed %" PRIu64 ", digest %" PRIu64 "): %" PRIu64 " outages, ",
      result->study->arms[arm].name, trial, outcome->seed, outcome->digest, outcome->outages);
  answer_duration(text, outcome->down);
  text_add(text, " in all\n");
  for (size_t i = 0; i < result->outages.count; i++) {
    const struct listed_outage *row = &result->outages.rows[i];
    if (row->arm != arm)
      continue;
    if (row->outage.of_host || row->outage.until - row->outage.since > result->study->above)
      put_outage(row, text);
    else
      shorter++;
  }
  if (shorter > 0) {
    text_format(text, "  and %" PRIu64 " outages of at most ", shorter);
    answer_duration(text, result->study->above);
    text_add(text, "\n");
  }
}

int study_replay(const struct study_order *order, const struct study *study) {
  const struct study_trials only = {.count = 1, .seed = order->seed + order->replayed, .shards = 1};
  struct study_result result;
  struct text text = {0};
  char error[ERROR_ROOM];
  bool ok = study_run(study, &only, NULL, &result, error, sizeof error);
  if (ok && result.outages.count > 0)
    qsort(result.outages.rows, result.outages.count, sizeof *result.outages.rows, by_beginning);
  for (size_t arm = 0; ok && arm < study->arm_count; arm++)
    put_arm(&result, arm, order->replayed, &text);
  int end = !ok           ? complain("%s", error)
            : text.failed ? complain("whatif: out of memory")
                          : EXIT_AS_EXPECTED;
  if (end == EXIT_AS_EXPECTED)
    print_text(stdout, text_get(&text));
  text_free(&text);
  study_result_free(&result);
  return end;
}
