#include "sim/planning/whatif/summary.h"
#include "sim/planning/whatif/answer.h"
#include "sim/planning/whatif/caveats.h"
#include "sim/planning/whatif/conclusion.h"
#include "sim/planning/whatif/guess_answer.h"
#include "sim/planning/whatif/study_title.h"
#include "sim/planning/whatif/verdict.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/language/words.h"
#include "sim/text/json_writer.h"
#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { CURVE_POINTS = 100 };

#define HOUR 3600e6

static void put_estimate(struct text *json, const char *name, const struct estimate *estimate) {
  static const char *const keys[] = {"value", "low", "high"};
  const double values[] = {estimate->value, estimate->low, estimate->high};
  json_begin_object(json, name);
  for (size_t i = 0; i < 3; i++)
    if (i == 0 ? estimate->samples > 0 : estimate->sure)
      json_put_real(json, keys[i], values[i]);
    else
      json_put_string(json, keys[i], NULL);
  json_end_object(json);
}

/* --- the study --- */

static void put_study(const struct findings *findings, const char *version, struct text *json) {
  const struct study *study = findings->study;
  char digest[24];
  snprintf(digest, sizeof digest, "%016" PRIx64, study->file.digest);
  json_begin_object(json, NULL);
  json_put_string(json, "wsfcsim", version);
  json_put_string(json, "defaults", findings->rules);
  json_put_string(json, "study", digest);
  json_put_number(json, "seed", findings->seed);
  json_put_number(json, "trials", findings->asked.trials);
  json_put_bool(json, "random", study->random || findings->asked.trials > 1);
  json_put_real(json, "outages_above_hours", (double)study->above / HOUR);
  json_put_string(json, "headline", measure_word(study->measures[0]));
  json_begin_array(json, "assumptions");
  for (size_t i = 0; i < study->assumption_count; i++) {
    json_begin_object(json, NULL);
    json_put_string(json, "what", study->assumptions[i].what);
    json_put_string(json, "value", study->assumptions[i].value);
    json_put_string(json, "source", study->assumptions[i].source);
    json_end_object(json);
  }
  json_end_array(json);
}

/* Writes the printed answer as an array of lines. */
static bool put_answer(const struct findings *findings, struct text *json) {
  struct text answer = {0};
  bool ok = answer_print(findings, &answer);
  json_begin_array(json, "answer");
  char *line = answer.bytes, *end = NULL;
  while (ok && line != NULL && (end = strchr(line, '\n')) != NULL) {
    *end = '\0';
    json_put_string(json, NULL, line);
    line = end + 1;
  }
  json_end_array(json);
  text_free(&answer);
  return ok;
}

/* --- its arms --- */

static int by_summary_size(const void *a, const void *b) {
  const uint64_t *x = a, *y = b;
  return (*x > *y) - (*x < *y);
}

/* Writes the percentiles 0 to 100 of the downtime per trial. */
static bool put_curve(const struct study_result *result, size_t arm, struct text *json) {
  uint64_t *down = malloc(result->trials * sizeof *down);
  if (down == NULL)
    return false;
  size_t count = 0;
  for (size_t i = 0; i < result->trials; i++)
    if (study_trial_completed(result, arm, i))
      down[count++] = study_outcome(result, arm, i)->down;
  assert(count > 0);
  qsort(down, count, sizeof *down, by_summary_size);
  json_begin_array(json, "downtime_percentiles");
  for (size_t i = 0; i <= CURVE_POINTS; i++) {
    size_t place = i * (count - 1) / CURVE_POINTS;
    json_put_real(json, NULL, (double)down[place] / HOUR);
  }
  json_end_array(json);
  free(down);
  return true;
}

static bool put_differences(const struct study_result *result, size_t arm, struct text *json) {
  struct estimate more;
  json_begin_object(json, "more_than_first_arm");
  for (int i = 0; i < MEASURE_COUNT; i++) {
    if (!measure_difference((struct measured_arm){result, arm}, (struct measured_arm){result, 0},
                            result->trials, (enum measure)i, &more))
      return false;
    put_estimate(json, measure_word((enum measure)i), &more);
  }
  json_end_object(json);
  return true;
}

/* Writes the means over all trials, and details if there is only one. */
static void put_outcomes(const struct study_result *result, size_t arm, struct text *json) {
  struct outcome sum = {0};
  for (size_t i = 0; i < result->trials; i++) {
    const struct outcome *outcome = study_outcome(result, arm, i);
    sum.crashes += outcome->crashes;
    sum.outages += outcome->outages;
    sum.migrations += outcome->migrations;
    sum.migrations_failed += outcome->migrations_failed;
    sum.down_no_room += outcome->down_no_room;
  }
  double trials = (double)study_arm_completed(result, arm);
  json_put_real(json, "crashes", (double)sum.crashes / trials);
  json_put_real(json, "outages", (double)sum.outages / trials);
  json_put_real(json, "hours_without_room", (double)sum.down_no_room / HOUR / trials);
  json_put_real(json, "migrations", (double)sum.migrations / trials);
  json_put_real(json, "migrations_failed", (double)sum.migrations_failed / trials);
  if (result->trials != 1)
    return;
  const struct outcome *only = study_outcome(result, arm, 0);
  json_put_number(json, "unplaced", only->unplaced);
  json_put_real(json, "longest_hours", (double)only->longest / HOUR);
  json_put_real(json, "lasted_hours", (double)only->lasted / HOUR);
}

/* The figures of the tables for one trial.  The keys above include short blackouts. */
static void put_counted_outages(const struct study_result *result, size_t arm, struct text *json) {
  struct counted_outages counted = outage_list_count(&result->outages, arm);
  json_put_number(json, "counted_outages", counted.count);
  json_put_real(json, "counted_downtime_hours", (double)counted.downtime / HOUR);
  json_put_real(json, "longest_counted_outage_hours", (double)counted.longest / HOUR);
  json_put_real(json, "longest_blackout_hours",
                (double)study_outcome(result, arm, 0)->worst_blackout / HOUR);
}

static void put_sentences(struct text *json, const char *key, const struct string_list *list) {
  json_begin_array(json, key);
  for (const char *one = NULL; (one = string_list_next(list, one)) != NULL;)
    json_put_string(json, NULL, one);
  json_end_array(json);
  json->failed |= list->items.failed;
}

static void put_account(const struct findings *findings, size_t arm, struct text *json) {
  static const char *const keys[] = {[CAVEAT_REFUSED] = "trials_with_refused_lines",
                                     [CAVEAT_CHECK_FAILED] = "trials_with_failed_checks",
                                     [CAVEAT_FAULT_UNMET] = "trials_with_unmet_faults"};
  for (enum caveat kind = 0; kind < sizeof keys / sizeof keys[0]; kind++) {
    uint64_t count = caveats_count(&findings->asked, arm, kind);
    if (count == OUTCOME_UNKNOWN)
      json_put_string(json, keys[kind], NULL);
    else
      json_put_number(json, keys[kind], count);
  }
  put_sentences(json, "story", &findings_account(findings, arm)->warnings);
}

static void put_moves(const struct findings *findings, size_t arm, struct text *json) {
  struct outcome total = study_arm_total(&findings->asked, arm);
  struct string_list reasons = {0};
  json_put_real(json, "longest_migration_hours", (double)total.longest_migration / HOUR);
  json_put_real(json, "longest_drain_hours", (double)total.longest_drain / HOUR);
  move_account_reasons(&findings_account(findings, arm)->moves, &reasons);
  put_sentences(json, "migration_reasons", &reasons);
  string_list_free(&reasons);
}

static bool put_arm(const struct findings *findings, size_t arm, struct text *json) {
  const struct study_result *result = &findings->asked;
  struct estimate estimate;
  json_begin_object(json, NULL);
  json_put_string(json, "name", findings->study->arms[arm].name);
  json_put_string(json, "label", study_arm_label(findings->study, arm));
  json_put_number(json, "completed_trials", study_arm_completed(result, arm));
  json_begin_object(json, "measures");
  for (int i = 0; i < MEASURE_COUNT; i++) {
    if (!measure_arm(result, arm, (enum measure)i, &estimate))
      return false;
    put_estimate(json, measure_word((enum measure)i), &estimate);
  }
  json_end_object(json);
  put_outcomes(result, arm, json);
  if (findings->verdict == NULL && result->trials == 1)
    put_counted_outages(result, arm, json);
  bool ok = (arm == 0 || put_differences(result, arm, json)) && put_curve(result, arm, json);
  if (findings->study->question == STUDY_NO_QUESTION) {
    put_account(findings, arm, json);
    put_moves(findings, arm, json);
  }
  json_end_object(json);
  return ok;
}

/* --- guesses, and trials that stand out --- */

static bool put_guess(const struct findings *findings, struct guess guess, size_t arm,
                      struct text *json) {
  struct guess_effect effect;
  bool tried = false;
  if (!guess_answer_find(findings, guess, arm, &tried, &effect))
    return false;
  if (!tried)
    return true;
  json_begin_object(json, NULL);
  json_put_string(json, "guess", guess_name(guess.kind));
  json_put_string(json, "label", guess_label(findings->study, guess.kind).text);
  json_put_real(json, "times", guess.percent / 100.0);
  json_put_string(json, "arm", findings->study->arms[arm].name);
  put_estimate(json, "headline", &effect.value);
  json_put_bool(json, "another_answer", effect.changes);
  json_put_string(json, "outcome",
                  effect.outcome == GUESS_HOLDS     ? "holds"
                  : effect.outcome == GUESS_DEPENDS ? "depends"
                                                    : "cannot tell");
  json_end_object(json);
  return true;
}

static bool put_guesses(const struct findings *findings, struct text *json) {
  json_begin_array(json, "guesses");
  for (int kind = GUESS_NONE + 1; kind < GUESS_KINDS; kind++)
    for (unsigned percent = GUESS_HALF; percent <= GUESS_DOUBLE; percent *= 4)
      for (size_t arm = 0; arm < findings->study->arm_count; arm++)
        if (!put_guess(findings, (struct guess){(enum guess_kind)kind, percent}, arm, json))
          return false;
  json_end_array(json);
  return true;
}

static void put_place(const struct findings *findings, const char *name, struct study_place place,
                      struct text *json) {
  const struct outcome *outcome = study_outcome(&findings->asked, place.arm, place.trial);
  char digest[24];
  snprintf(digest, sizeof digest, "%016" PRIx64, outcome->digest);
  json_begin_object(json, name);
  json_put_string(json, "arm", findings->study->arms[place.arm].name);
  json_put_number(json, "trial", place.trial);
  json_put_number(json, "seed", outcome->seed);
  json_put_string(json, "digest", digest);
  json_put_real(json, "downtime", (double)outcome->down / HOUR);
  json_put_number(json, "events", outcome->events);
  json_put_real(json, "lasted_hours", (double)outcome->lasted / HOUR);
  json_end_object(json);
}

static void put_failures(const struct findings *findings, struct text *json) {
  size_t count = findings_failure_count(findings);
  json_begin_array(json, "failed_trials");
  for (size_t i = 0; i < count; i++) {
    const struct study *study = NULL;
    const struct failed_trial *row = findings_failure(findings, i, &study);
    json_begin_object(json, NULL);
    json_put_string(json, "arm", study->arms[row->arm].name);
    json_put_number(json, "trial", row->trial);
    json_put_number(json, "seed", findings->seed + row->trial);
    if (row->lost_host[0] != '\0')
      json_put_string(json, "lost_host", row->lost_host);
    json_put_string(json, "reason", row->reason);
    json_end_object(json);
  }
  json_end_array(json);
}

/* The report shows the verdict apart from the other sentences. */
static void put_lead(const char *conclusion, struct conclusion_verdict verdict, struct text *json) {
  struct text sentence = {0}, rest = {0};
  text_add_n(&sentence, conclusion + verdict.begin, verdict.end - verdict.begin);
  text_format(&rest, "%.*s%s", (int)verdict.begin, conclusion, conclusion + verdict.end);
  json_begin_object(json, "lead");
  json_put_string(json, "verdict", text_get(&sentence));
  json_put_string(json, "rest", text_get(&rest));
  json_put_string(json, "measure", measure_word(verdict.measure));
  json_end_object(json);
  json->failed |= sentence.failed || rest.failed;
  text_free(&sentence);
  text_free(&rest);
}

static bool put_conclusion(const struct findings *findings, bool for_report, struct text *json) {
  struct conclusion_verdict verdict = {0};
  struct text conclusion = {0};
  struct string_list warnings = {0}, notes = {0};
  bool ok = conclusion_write(findings, &conclusion, &verdict);
  if (ok && for_report)
    put_lead(text_get(&conclusion), verdict, json);
  caveats_warnings(findings, &warnings);
  caveats_assumptions(findings, &notes);
  json_put_string(json, "conclusion", text_get(&conclusion));
  put_sentences(json, "warnings", &warnings);
  put_sentences(json, "notes", &notes);
  text_free(&conclusion);
  string_list_free(&warnings);
  string_list_free(&notes);
  return ok;
}

static bool put_all(const struct findings *findings, const char *version, bool for_report,
                    struct text *json) {
  put_study(findings, version, json);
  bool ok = put_answer(findings, json);
  if (findings->verdict != NULL)
    verdict_write_json(findings->verdict, json);
  put_failures(findings, json);
  if (study_result_completed(&findings->asked) == 0)
    return ok;
  json_begin_array(json, "arms");
  for (size_t arm = 0; ok && arm < findings->study->arm_count; arm++)
    if (study_arm_completed(&findings->asked, arm) > 0)
      ok = put_arm(findings, arm, json);
  json_end_array(json);
  ok = ok && put_guesses(findings, json);
  put_place(findings, "worst_trial", study_result_worst(&findings->asked), json);
  put_place(findings, "slowest_trial", study_result_slowest(&findings->asked), json);
  return ok && (findings->verdict != NULL || put_conclusion(findings, for_report, json));
}

bool summary_write_compact(const struct findings *findings, const char *version,
                           struct text *json) {
  bool ok = put_all(findings, version, false, json);
  json_end_object(json);
  return ok && !json->failed;
}

bool summary_write(const struct findings *findings, const char *version, struct text *text) {
  struct text compact = {0};
  bool ok = summary_write_compact(findings, version, &compact);
  if (ok)
    json_lay_out(&compact, 1, text);
  text_free(&compact);
  return ok && !text->failed;
}

/* --- for the report --- */

/* Every host's crash is simulated, but the report shows only those that the study asks about. */
static bool crashes_at_random(const struct study *study, const char *host) {
  struct words words;
  for (size_t i = 0; i < study->file.count; i++) {
    const char *line = study->file.commands[i].text;
    if (strstr(line, " mean=") != NULL && words_begin(line, "fault", &words) &&
        words_is(&words, 1, "host") && words_is(&words, 3, "crash") &&
        name_pattern_matches(words.word[2].text, host))
      return true;
  }
  return false;
}

static void put_outages(const struct findings *findings, const char *name,
                        const struct outage_list *list, struct text *json) {
  bool is_shown = true;
  json_begin_array(json, name);
  for (size_t i = 0; i < list->count; i++) {
    const struct listed_outage *row = &list->rows[i];
    if (row->lost != NULL &&
        (i == 0 || row[-1].lost == NULL || strcmp(row->lost, row[-1].lost) != 0))
      is_shown = crashes_at_random(findings->study, row->lost);
    if (!is_shown)
      continue;
    json_begin_object(json, NULL);
    json_put_string(json, "arm", findings->study->arms[row->arm].name);
    if (row->lost != NULL)
      json_put_string(json, "lost", row->lost);
    json_put_string(json, "name", row->name);
    json_put_string(json, "kind", row->outage.of_host ? "host" : "machine");
    json_put_string(json, "cause", outage_cause_word(row->outage.cause));
    json_put_real(json, "since", (double)row->outage.since / HOUR);
    json_put_real(json, "until", (double)row->outage.until / HOUR);
    if (row->outage.lasting)
      json_put_bool(json, "lasting", true);
    if (row->outage.cause == OUTAGE_BLACKOUT && outage_is_downtime(&row->outage))
      json_put_bool(json, "is_long", true);
    json_end_object(json);
  }
  json_end_array(json);
}

bool summary_write_for_report(const struct findings *findings, const char *version,
                              const char *input, struct text *json) {
  struct text title = {0};
  bool ok = put_all(findings, version, true, json);
  study_title(findings->study, &title);
  json_put_string(json, "question", text_get(&title));
  json_put_string(json, "input", input);
  json_put_real(json, "short_blackout_hours", HARMLESS_BLACKOUT / HOUR);
  ok = ok && !title.failed;
  text_free(&title);
  put_outages(findings, "losses", &findings->asked.losses, json);
  put_outages(findings, "outages", &findings->asked.outages, json);
  json_end_object(json);
  return ok && !json->failed;
}
