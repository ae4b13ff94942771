#include "sim/planning/whatif/conclusion.h"
#include "sim/planning/whatif/answer.h"
#include "sim/planning/whatif/caveats.h"
#include "sim/planning/whatif/verdict.h"
#include "sim/planning/whatif/wording.h"
#include <stdlib.h>
#include <string.h>

enum { BEST_ARMS_NAMED = 3, STRANDED_NAMED = 3, TIMES_NAMED = 6 };

/* With one trial, fewer VMs down at the end decide, and then less downtime. */
struct harm {
  uint64_t vms_down, downtime;
};

struct standing {
  struct outcome total;
  struct harm harm, of_failures; /* the second leaves out blackouts and planned downtime */
  bool is_equal;                 /* to the best arm */
};

struct ranking {
  const struct findings *findings;
  struct standing *arms;
  struct conclusion_verdict *verdict;
  bool failed; /* memory ran out */
};

static bool has_many_trials(const struct findings *findings) {
  return findings->study->random || findings->asked.trials > 1;
}

static void find_standings(const struct study_result *result, struct standing *arms) {
  for (size_t arm = 0; arm < result->study->arm_count; arm++) {
    struct outcome total = study_arm_total(result, arm);
    if (total.down_orderly == 0) /* earlier shards lack that column */
      total.down_orderly = total.down_blackout + total.down_planned;
    arms[arm].total = total;
    arms[arm].harm =
        (struct harm){total.unplaced, outage_list_count(&result->outages, arm).downtime};
    arms[arm].of_failures =
        (struct harm){total.unplaced - total.unplaced_orderly, total.down - total.down_orderly};
  }
}

/* Only the reader can say which VM matters more. */
static bool strand_other_vms(struct ranking *ranking, size_t a, size_t b) {
  return answer_strand_other_vms(&ranking->findings->asked, a, b, &ranking->failed);
}

/* Durations that are printed alike are no difference. */
static bool is_longer(uint64_t a, uint64_t b) {
  return a > b && strcmp(wording_duration(a).text, wording_duration(b).text) != 0;
}

static bool is_more_harm(struct harm a, struct harm b) {
  return a.vms_down != b.vms_down ? a.vms_down > b.vms_down : is_longer(a.downtime, b.downtime);
}

/* --- ranking --- */

/* By how much the first measure of arm `a` exceeds that of arm `b`. */
static struct estimate excess_of_arm(struct ranking *ranking, size_t a, size_t b) {
  const struct study_result *result = &ranking->findings->asked;
  struct estimate more = {0};
  ranking->failed |=
      !measure_difference((struct measured_arm){result, a}, (struct measured_arm){result, b},
                          result->trials, result->study->measures[0], &more);
  return more;
}

/* A difference of percentiles has no interval, so those of the two arms must lie apart. */
static bool has_longer_outages(struct ranking *ranking, size_t a, size_t b) {
  struct estimate of_a = {0}, of_b = {0};
  ranking->failed |= !measure_arm(&ranking->findings->asked, a, MEASURE_LONGEST, &of_a) ||
                     !measure_arm(&ranking->findings->asked, b, MEASURE_LONGEST, &of_b);
  return of_a.sure && of_b.sure && of_a.low > of_b.high;
}

static bool has_worse_figures(struct ranking *ranking, size_t a, size_t b, bool significantly) {
  const struct findings *findings = ranking->findings;
  if (has_many_trials(findings)) {
    if (significantly && findings->study->measures[0] == MEASURE_LONGEST)
      return has_longer_outages(ranking, a, b);
    struct estimate more = excess_of_arm(ranking, a, b);
    return significantly ? more.sure && more.low > 0 : more.value > 0;
  }
  return is_more_harm(ranking->arms[a].harm, ranking->arms[b].harm) &&
         !strand_other_vms(ranking, a, b);
}

/* Equal counts are no equal harm if other VMs are concerned, or if a move's end is unknown. */
static bool has_unlike_setbacks(const struct ranking *ranking, size_t arm, size_t other) {
  const struct outcome *total = &ranking->arms[arm].total;
  return total->migrations_unfinished > 0 ||
         move_has_other_setbacks(&findings_account(ranking->findings, arm)->moves,
                                 &findings_account(ranking->findings, other)->moves);
}

/* A move that does not succeed avoids a blackout or planned downtime, but that is no advantage. */
static bool owes_lead_to_setbacks(const struct ranking *ranking, size_t leader, size_t other) {
  const struct standing *a = &ranking->arms[leader], *b = &ranking->arms[other];
  bool is_single = !has_many_trials(ranking->findings);
  if (!move_has_more_setbacks(&a->total, &b->total) &&
      !(is_single && has_unlike_setbacks(ranking, leader, other)))
    return false;
  if (is_single)
    return !is_more_harm(b->of_failures, a->of_failures);
  return a->of_failures.downtime >= b->of_failures.downtime &&
         a->total.down_orderly < b->total.down_orderly;
}

static bool is_worse_arm(struct ranking *ranking, size_t a, size_t b, bool significantly) {
  return has_worse_figures(ranking, a, b, significantly) && !owes_lead_to_setbacks(ranking, b, a);
}

/* Of two arms of which neither is worse, the one whose moves succeeded is the better yardstick. */
static bool replaces_best(struct ranking *ranking, size_t arm, size_t best) {
  return is_worse_arm(ranking, best, arm, false) ||
         (owes_lead_to_setbacks(ranking, best, arm) && !is_worse_arm(ranking, arm, best, false));
}

/* --- sentences --- */

static void end_verdict(struct ranking *ranking, struct text *text) {
  text_add(text, ".");
  ranking->verdict->end = text->used;
}

static void say_state_of_arm(struct ranking *ranking, size_t arm, struct text *text) {
  const struct findings *findings = ranking->findings;
  const struct outcome *outcome = study_outcome(&findings->asked, arm, 0);
  if (has_many_trials(findings)) {
    ranking->failed |= !answer_measure(&findings->asked, findings->study->measures[0], arm, text);
  } else if (outcome->unplaced > 0) {
    text_format(text, "%s %s still down at the end", wording_count(outcome->unplaced, "VM").text,
                outcome->unplaced == 1 ? "is" : "are");
    if (outcome->unplaced <= STRANDED_NAMED)
      answer_stranded_machines(&findings->asked, arm, text);
    answer_obstacles(findings, arm, text);
  } else if (ranking->arms[arm].harm.downtime > 0) {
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
  struct harm less = ranking->arms[best].harm, more_harm = ranking->arms[other].harm;
  if (has_many_trials(findings)) {
    double more = excess_of_arm(ranking, other, best).value;
    struct measure_unit unit = measure_unit(findings->study->measures[0], more);
    text_format(text, " by %s %s: ", wording_figure(unit.factor * more, 1).text,
                unit.of_difference);
  } else if (less.vms_down == more_harm.vms_down && less.downtime > 0) {
    text_format(text, ": the total VM downtime is %s instead of %s, and ",
                wording_duration(less.downtime).text, wording_duration(more_harm.downtime).text);
    say_state_of_arm(ranking, best, text);
    end_verdict(ranking, text);
    return;
  } else {
    text_add(text, ": ");
  }
  say_state_of_arm(ranking, best, text);
  end_verdict(ranking, text);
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

/* The arms that are not clearly worse than the best one are compared with `other`. */
static void say_winners(struct ranking *ranking, size_t best, size_t other, size_t worst,
                        struct text *text) {
  const struct study *study = ranking->findings->study;
  struct string_list equals = {0};
  for (size_t arm = 0; arm < study->arm_count; arm++)
    if (ranking->arms[arm].is_equal && !owes_lead_to_setbacks(ranking, arm, other))
      verdict_add(&equals, "\"%s\"", study_arm_label(study, arm));
  wording_names(text, &equals, BEST_ARMS_NAMED);
  text_format(text, " %s better than \"%s\"", wording_list_length(&equals) == 1 ? "is" : "are",
              study_arm_label(study, other));
  say_advantage(ranking, best, other, text);
  if (ends_clearly_worse(ranking, worst, other))
    say_other_arm(ranking, worst, text);
  string_list_free(&equals);
}

static void say_stalemate(struct ranking *ranking, size_t best, size_t rival, struct text *text) {
  const struct findings *findings = ranking->findings;
  struct harm of_best = ranking->arms[best].harm, of_rival = ranking->arms[rival].harm;
  bool is_single = !has_many_trials(findings);
  text_add(text, is_single && strand_other_vms(ranking, best, rival)
                     ? "No arm is better for every VM"
                     : "No arm is better, because the one with less downtime has moves that did "
                       "not succeed");
  end_verdict(ranking, text);
  if (is_single && of_best.vms_down + of_rival.vms_down == 0) {
    text_format(text, " The total VM downtime is %s with \"%s\" and %s with \"%s\".",
                wording_duration(of_best.downtime).text, study_arm_label(findings->study, best),
                wording_duration(of_rival.downtime).text, study_arm_label(findings->study, rival));
    return;
  }
  say_other_arm(ranking, best, text);
  say_other_arm(ranking, rival, text);
}

static bool is_tested_against(struct ranking *ranking, size_t arm, size_t best) {
  struct estimate own = {0};
  if (ranking->findings->study->measures[0] != MEASURE_LONGEST)
    return arm == best || excess_of_arm(ranking, arm, best).sure;
  ranking->failed |= !measure_arm(&ranking->findings->asked, arm, MEASURE_LONGEST, &own);
  return own.sure;
}

/* The first measure names no winner, but the arms can still differ in their downtime. */
static void say_undecided(struct ranking *ranking, size_t best, struct text *text) {
  const struct study *study = ranking->findings->study;
  struct string_list means = {0};
  bool is_tested = true;
  for (size_t arm = 0; arm < study->arm_count; arm++) {
    size_t trials = study_arm_completed(&ranking->findings->asked, arm);
    if (trials == 0)
      continue;
    verdict_add(&means, "%s with \"%s\"",
                wording_duration(ranking->arms[arm].total.down / trials).text,
                study_arm_label(study, arm));
    is_tested = is_tested && is_tested_against(ranking, arm, best);
  }
  text_add(text, "The mean VM downtime per trial is ");
  wording_names(text, &means, TIMES_NAMED);
  end_verdict(ranking, text);
  ranking->verdict->measure = MEASURE_DOWNTIME;
  if (is_tested)
    text_format(text, " Only the %s was tested, and it does not differ significantly.",
                measure_label(study->measures[0]));
  else
    text_format(text, " There are too few %s to test the difference.",
                study->measures[0] == MEASURE_LONGEST ? "trials" : "long outages");
  string_list_free(&means);
}

static void say_comparison(struct ranking *ranking, size_t best, struct text *text) {
  const struct study *study = ranking->findings->study;
  bool is_single = !has_many_trials(ranking->findings);
  size_t other = SIZE_MAX, worst = best, rival = SIZE_MAX, compared = 0;
  for (size_t arm = 0; arm < study->arm_count; arm++) {
    if (study_arm_completed(&ranking->findings->asked, arm) == 0)
      continue;
    compared++;
    worst = is_worse_arm(ranking, arm, worst, false) ? arm : worst;
    if (is_worse_arm(ranking, arm, best, true))
      other = other == SIZE_MAX || is_worse_arm(ranking, other, arm, false) ? arm : other;
    else if (has_worse_figures(ranking, arm, best, true) ||
             (has_worse_figures(ranking, best, arm, true) &&
              owes_lead_to_setbacks(ranking, arm, best)) ||
             (is_single && strand_other_vms(ranking, best, arm)))
      rival = rival == SIZE_MAX ? arm : rival;
    else
      ranking->arms[arm].is_equal = true;
  }
  if (other != SIZE_MAX) {
    say_winners(ranking, best, other, worst, text);
  } else if (rival != SIZE_MAX) {
    say_stalemate(ranking, best, rival, text);
  } else if (compared > 1 && !is_single) {
    say_undecided(ranking, best, text);
  } else {
    text_add(text, compared == 1 ? "Result: " : "The arms have the same downtime: ");
    say_state_of_arm(ranking, best, text);
    end_verdict(ranking, text);
  }
}

/* Gives a time of the equal arms if they differ in it, unless `said` has the same figures. */
static void say_times(const struct ranking *ranking, size_t column, const char *what,
                      struct string_list *said, struct text *text) {
  const struct study *study = ranking->findings->study;
  struct string_list times = {0};
  struct text list = {0};
  uint64_t least = UINT64_MAX, most = 0;
  for (size_t arm = 0; arm < study->arm_count; arm++) {
    const struct outcome *total = &ranking->arms[arm].total;
    bool is_cut_short = column == offsetof(struct outcome, lasted) &&
                        move_has_more_setbacks(total, &(struct outcome){0});
    uint64_t time = outcome_column(total, column);
    if (!ranking->arms[arm].is_equal || is_cut_short)
      continue;
    least = time < least ? time : least;
    most = time > most ? time : most;
    if (time > 0)
      verdict_add(&times, "%s with \"%s\"", wording_duration(time).text,
                  study_arm_label(study, arm));
  }
  wording_names(&list, &times, TIMES_NAMED);
  if (is_longer(most, least) && !wording_list_has(said, text_get(&list)))
    text_format(text, " %s takes %s.", what, text_get(&list));
  verdict_take(said, &list);
  string_list_free(&times);
}

static void say_moves(const struct ranking *ranking, struct text *text) {
  const struct findings *findings = ranking->findings;
  struct string_list said = {0};
  if (!findings->study->random) {
    say_times(ranking, offsetof(struct outcome, longest_drain), "The longest drain", &said, text);
    say_times(ranking, offsetof(struct outcome, longest_migration), "The longest live migration",
              &said, text);
  }
  if (!has_many_trials(findings))
    say_times(ranking, offsetof(struct outcome, lasted), "The trial", &said, text);
  string_list_free(&said);
  for (size_t arm = 0, named = 0; arm < findings->study->arm_count && named < ACCOUNTS_MAX; arm++) {
    struct text moves = {0};
    bool is_single = findings->asked.trials == 1;
    if (move_say_setbacks(&ranking->arms[arm].total,
                          is_single ? &findings_account(findings, arm)->moves : NULL, 0, "",
                          &moves)) {
      text_format(text, " \"%s\" has %s%s.", study_arm_label(findings->study, arm),
                  text_get(&moves), is_single ? "" : " in all trials together");
      named++;
    }
    text_free(&moves);
  }
}

/* An arm in which the fault never came would otherwise look like the best one. */
static void say_caveat(const struct study_result *result, struct text *text) {
  struct text first = {0};
  struct string_list arms = {0};
  for (size_t arm = 0; arm < result->study->arm_count; arm++) {
    struct text clause = {0};
    if (caveats_first_trial(result, arm) == result->trials)
      continue;
    caveats_clause(result, arm, &clause);
    text_add(&first, first.used == 0 ? text_get(&clause) : "");
    if (strcmp(text_get(&first), text_get(&clause)) == 0)
      verdict_add(&arms, "\"%s\"", study_arm_label(result->study, arm));
    text_free(&clause);
  }
  if (first.used > 0) {
    text_format(text, "Caution: %s%s", text_get(&first),
                result->study->arm_count > 1 ? " in " : "");
    if (result->study->arm_count > 1)
      wording_names(text, &arms, BEST_ARMS_NAMED);
    text_add(text, ". ");
  }
  text_free(&first);
  string_list_free(&arms);
}

bool conclusion_write(const struct findings *findings, struct text *text,
                      struct conclusion_verdict *verdict) {
  struct ranking ranking = {findings, calloc(findings->study->arm_count, sizeof *ranking.arms),
                            verdict, false};
  size_t best = SIZE_MAX;
  if (ranking.arms == NULL)
    return false;
  find_standings(&findings->asked, ranking.arms);
  for (size_t arm = 0; arm < findings->study->arm_count; arm++)
    if (study_arm_completed(&findings->asked, arm) > 0 &&
        (best == SIZE_MAX || replaces_best(&ranking, arm, best)))
      best = arm;
  assert(best != SIZE_MAX);
  say_caveat(&findings->asked, text);
  *verdict =
      (struct conclusion_verdict){.begin = text->used, .measure = findings->study->measures[0]};
  say_comparison(&ranking, best, text);
  say_moves(&ranking, text);
  free(ranking.arms);
  return !ranking.failed && !text->failed;
}
