#include "sim/whatif/conclusion.h"
#include "sim/whatif/answer.h"
#include "sim/whatif/caveats.h"
#include "sim/whatif/verdict.h"
#include "sim/whatif/wording.h"
#include <string.h>

enum { BEST_ARMS_NAMED = 3, STRANDED_NAMED = 3 };

/* With one trial, the first of these in which two arms differ decides between them. */
enum criterion { BY_VMS_DOWN, BY_DOWNTIME, BY_DURATION, BY_DRAINS, BY_BLACKOUT, CRITERIA };

static const char *const criterion_nouns[CRITERIA] = {[BY_DOWNTIME] = "the total VM downtime",
                                                      [BY_DURATION] = "the duration of the trial",
                                                      [BY_DRAINS] = "the total time of the drains",
                                                      [BY_BLACKOUT] =
                                                          "the longest live migration blackout"};

static bool has_many_trials(const struct findings *findings) {
  return findings->study->random || findings->asked.trials > 1;
}

static uint64_t criterion_value(const struct findings *findings, size_t arm,
                                enum criterion criterion) {
  const struct outcome *outcome = study_outcome(&findings->asked, arm, 0);
  const uint64_t values[CRITERIA] = {[BY_VMS_DOWN] = outcome->unplaced,
                                     [BY_DOWNTIME] = outcome->down - outcome->down_blackout,
                                     [BY_DURATION] = outcome->lasted,
                                     [BY_DRAINS] = outcome->drained,
                                     [BY_BLACKOUT] = outcome->worst_blackout};
  return values[criterion];
}

/* Only the reader can say which VM matters more. */
static bool strand_other_vms(const struct findings *findings, size_t a, size_t b) {
  struct text of_a = {0}, of_b = {0};
  uint64_t count = criterion_value(findings, a, BY_VMS_DOWN);
  if (count == 0 || count != criterion_value(findings, b, BY_VMS_DOWN))
    return false;
  answer_machines(&findings->asked, a, true, &of_a);
  answer_machines(&findings->asked, b, true, &of_b);
  bool differ = strcmp(text_get(&of_a), text_get(&of_b)) != 0;
  text_free(&of_a);
  text_free(&of_b);
  return differ;
}

/* Durations that are printed alike are no difference.  Returns CRITERIA if nothing decides. */
static enum criterion deciding_criterion(const struct findings *findings, size_t a, size_t b) {
  if (strand_other_vms(findings, a, b))
    return CRITERIA;
  for (enum criterion criterion = 0; criterion < CRITERIA; criterion++) {
    uint64_t x = criterion_value(findings, a, criterion);
    uint64_t y = criterion_value(findings, b, criterion);
    if (x != y && (criterion == BY_VMS_DOWN ||
                   strcmp(wording_duration(x).text, wording_duration(y).text) != 0))
      return criterion;
  }
  return CRITERIA;
}

/* --- ranking --- */

struct ranking {
  const struct findings *findings;
  bool failed; /* memory ran out */
};

/* By how much the first measure of arm `a` exceeds that of arm `b`. */
static struct estimate excess_of_arm(struct ranking *ranking, size_t a, size_t b) {
  const struct study_result *result = &ranking->findings->asked;
  struct estimate more = {0};
  ranking->failed |=
      !measure_difference((struct measured_arm){result, a}, (struct measured_arm){result, b},
                          result->trials, result->study->measures[0], &more);
  return more;
}

static bool is_worse_arm(struct ranking *ranking, size_t a, size_t b, bool significantly) {
  const struct findings *findings = ranking->findings;
  if (has_many_trials(findings)) {
    struct estimate more = excess_of_arm(ranking, a, b);
    return significantly ? more.sure && more.low > 0 : more.value > 0;
  }
  enum criterion criterion = deciding_criterion(findings, a, b);
  return criterion < CRITERIA &&
         criterion_value(findings, a, criterion) > criterion_value(findings, b, criterion);
}

/* --- sentences --- */

static void say_state_of_arm(struct ranking *ranking, size_t arm, struct text *text) {
  const struct findings *findings = ranking->findings;
  const struct outcome *outcome = study_outcome(&findings->asked, arm, 0);
  if (has_many_trials(findings)) {
    ranking->failed |= !answer_measure(&findings->asked, findings->study->measures[0], arm, text);
  } else if (outcome->unplaced > 0) {
    text_format(text, "%s %s still down at the end", wording_count(outcome->unplaced, "VM").text,
                outcome->unplaced == 1 ? "is" : "are");
    if (outcome->unplaced <= STRANDED_NAMED) {
      text_add(text, ": ");
      answer_machines(&findings->asked, arm, true, text);
    }
    answer_obstacles(findings, arm, text);
  } else if (criterion_value(findings, arm, BY_DOWNTIME) > 0) {
    text_format(text, "every VM runs again within %s", wording_duration(outcome->longest).text);
  } else {
    text_add(text, "no VM has an outage");
  }
}

static void say_other_arm(struct ranking *ranking, size_t arm, struct text *text) {
  text_format(text, " With \"%s\", ", study_arm_label(ranking->findings->study, arm));
  say_state_of_arm(ranking, arm, text);
  text_add(text, ".");
}

/* Continues the sentence "A is better than B". */
static void say_advantage(struct ranking *ranking, size_t best, size_t other, struct text *text) {
  const struct findings *findings = ranking->findings;
  enum criterion criterion = deciding_criterion(findings, best, other);
  if (has_many_trials(findings)) {
    bool is_share = measure_form(findings->study->measures[0]) == MEASURE_SHARE;
    double more = excess_of_arm(ranking, other, best).value;
    text_format(text, " by %.1f %s: ", is_share ? 100 * more : more,
                is_share ? "percentage points" : "h");
  } else if (criterion > BY_DOWNTIME ||
             (criterion == BY_DOWNTIME && criterion_value(findings, best, criterion) > 0)) {
    text_format(text, ": %s is %s instead of %s, and ", criterion_nouns[criterion],
                wording_duration(criterion_value(findings, best, criterion)).text,
                wording_duration(criterion_value(findings, other, criterion)).text);
    say_state_of_arm(ranking, best, text);
    text_add(text, ".");
    return;
  } else {
    text_add(text, ": ");
  }
  say_state_of_arm(ranking, best, text);
  text_add(text, ".");
  say_other_arm(ranking, other, text);
}

static bool ends_clearly_worse(struct ranking *ranking, size_t a, size_t b) {
  struct text of_a = {0}, of_b = {0};
  say_state_of_arm(ranking, a, &of_a);
  say_state_of_arm(ranking, b, &of_b);
  bool differ = strcmp(text_get(&of_a), text_get(&of_b)) != 0;
  text_free(&of_a);
  text_free(&of_b);
  return differ && is_worse_arm(ranking, a, b, true);
}

/* The arms that are not clearly worse than the best one are compared with the best of the others.
 */
static void say_comparison(struct ranking *ranking, size_t best, struct text *text) {
  const struct study *study = ranking->findings->study;
  struct string_list equals = {0};
  size_t other = SIZE_MAX, worst = best, rival = SIZE_MAX, compared = 0;
  for (size_t arm = 0; arm < study->arm_count; arm++) {
    if (study_arm_completed(&ranking->findings->asked, arm) == 0)
      continue;
    compared++;
    worst = is_worse_arm(ranking, arm, worst, false) ? arm : worst;
    if (rival == SIZE_MAX && !has_many_trials(ranking->findings) &&
        strand_other_vms(ranking->findings, best, arm))
      rival = arm;
    if (arm == best || !is_worse_arm(ranking, arm, best, true))
      verdict_add(&equals, "\"%s\"", study_arm_label(study, arm));
    else if (other == SIZE_MAX || is_worse_arm(ranking, other, arm, false))
      other = arm;
  }
  if (other != SIZE_MAX) {
    wording_names(text, &equals, BEST_ARMS_NAMED);
    text_format(text, " %s better than \"%s\"", wording_list_length(&equals) == 1 ? "is" : "are",
                study_arm_label(study, other));
    say_advantage(ranking, best, other, text);
    if (ends_clearly_worse(ranking, worst, other))
      say_other_arm(ranking, worst, text);
  } else if (rival != SIZE_MAX) {
    text_add(text, "No arm is better for every VM.");
    say_other_arm(ranking, best, text);
    say_other_arm(ranking, rival, text);
  } else {
    if (compared == 1)
      text_add(text, "Result: ");
    else if (!has_many_trials(ranking->findings))
      text_add(text, "There is no difference between the arms: ");
    else
      text_format(text, "The trials show no significant difference between the arms. With \"%s\", ",
                  study_arm_label(study, best));
    say_state_of_arm(ranking, best, text);
    text_add(text, ".");
  }
  string_list_free(&equals);
}

/* An arm in which the fault never came would otherwise look like the best one. */
static void say_caveat(const struct study_result *result, struct text *text) {
  size_t arm = 0, arms = result->study->arm_count;
  while (arm < arms && caveats_first_trial(result, arm) == result->trials)
    arm++;
  if (arm == arms)
    return;
  text_add(text, "Caution: ");
  caveats_clause(result, arm, text);
  if (arms > 1)
    text_format(text, " in \"%s\"", study_arm_label(result->study, arm));
  text_add(text, ". ");
}

bool conclusion_write(const struct findings *findings, struct text *text) {
  struct ranking ranking = {.findings = findings};
  size_t best = SIZE_MAX;
  for (size_t arm = 0; arm < findings->study->arm_count; arm++)
    if (study_arm_completed(&findings->asked, arm) > 0 &&
        (best == SIZE_MAX || is_worse_arm(&ranking, best, arm, false)))
      best = arm;
  assert(best != SIZE_MAX);
  say_caveat(&findings->asked, text);
  say_comparison(&ranking, best, text);
  return !ranking.failed && !text->failed;
}
