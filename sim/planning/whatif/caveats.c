#include "sim/planning/whatif/caveats.h"
#include "sim/planning/whatif/trial_problems.h"
#include "sim/planning/whatif/verdict.h"
#include "sim/planning/whatif/wording.h"
#include "sim/scenario/language/words.h"
#include <inttypes.h>

enum { PROBLEMS_LISTED = 5, ARMS_NAMED = 4 };

static const char *const caveat_clauses[CAVEAT_KINDS] = {
    [CAVEAT_REFUSED] = "a line was refused",         [CAVEAT_CHECK_FAILED] = "a check failed",
    [CAVEAT_FAULT_UNMET] = "a fault did not happen", [CAVEAT_NO_TIME] = "no time passed",
    [CAVEAT_UNFINISHED] = "a move did not finish",   [CAVEAT_GAP] = "something is not modelled"};

static uint64_t caveats_in(const struct outcome *outcome, enum caveat kind) {
  if (kind == CAVEAT_NO_TIME) /* a fault that is still to come says the same */
    return outcome->seed != 0 && outcome->lasted == 0 && outcome->faults_unmet == 0;
  if (kind == CAVEAT_UNFINISHED) /* both are known, or both unknown */
    return outcome->migrations_unfinished | outcome->drains_unfinished;
  return kind == CAVEAT_GAP            ? outcome->gaps
         : kind == CAVEAT_REFUSED      ? outcome->refused
         : kind == CAVEAT_CHECK_FAILED ? outcome->checks_failed
                                       : outcome->faults_unmet;
}

static bool is_counted(uint64_t count) {
  return count > 0 && count != OUTCOME_UNKNOWN;
}

uint64_t caveats_count(const struct study_result *result, size_t arm, enum caveat kind) {
  uint64_t trials = 0;
  for (size_t i = 0; i < result->trials; i++) {
    uint64_t count = caveats_in(study_outcome(result, arm, i), kind);
    if (count == OUTCOME_UNKNOWN)
      return OUTCOME_UNKNOWN;
    trials += count > 0;
  }
  return trials;
}

size_t caveats_first_trial(const struct study_result *result, size_t arm) {
  for (size_t i = 0; result->study->question == STUDY_NO_QUESTION && i < result->trials; i++)
    for (enum caveat kind = 0; kind < CAVEAT_KINDS; kind++)
      if (is_counted(caveats_in(study_outcome(result, arm, i), kind)))
        return i;
  return result->trials;
}

void caveats_clause(const struct study_result *result, size_t arm, struct text *text) {
  struct string_list clauses = {0};
  for (enum caveat kind = 0; kind < CAVEAT_KINDS; kind++)
    if (is_counted(caveats_count(result, arm, kind)))
      string_list_add(&clauses, caveat_clauses[kind]);
  wording_names(text, &clauses, CAVEAT_KINDS);
  string_list_free(&clauses);
}

bool caveats_fail_study(const struct study_result *result) {
  for (size_t arm = 0; !result->study->random && arm < result->study->arm_count; arm++)
    if (is_counted(caveats_count(result, arm, CAVEAT_CHECK_FAILED)))
      return true;
  return false;
}

/* --- warnings --- */

static void warn_of_shares(const struct study_result *result, size_t arm,
                           struct string_list *sentences) {
  const char *label = study_arm_label(result->study, arm);
  size_t trials = study_arm_completed(result, arm);
  for (enum caveat kind = 0; kind < CAVEAT_KINDS; kind++) {
    uint64_t count = caveats_count(result, arm, kind);
    if (is_counted(count) && kind == CAVEAT_NO_TIME)
      verdict_add(sentences,
                  "%s: no time passed, so the cluster could not react. " HORIZON_ADVICE ".", label);
    else if (is_counted(count) && result->trials == 1)
      verdict_add(sentences, "%s: %s.", label, caveat_clauses[kind]);
    else if (is_counted(count))
      verdict_add(sentences, "%s: in %" PRIu64 " of %zu trials (%s %%), %s.", label, count, trials,
                  wording_figure(100 * (double)count / (double)trials, 1).text,
                  caveat_clauses[kind]);
  }
}

static void warn_of_arm(const struct findings *findings, size_t arm,
                        struct string_list *sentences) {
  const struct trial_account *account = findings_account(findings, arm);
  const char *label = study_arm_label(findings->study, arm), *problem = NULL;
  size_t count = wording_list_length(&account->problems);
  bool is_example = findings->asked.trials > 1;
  if (is_example || count == 0)
    warn_of_shares(&findings->asked, arm, sentences);
  for (size_t i = 0; i < count && i < PROBLEMS_LISTED; i++) {
    problem = string_list_next(&account->problems, problem);
    if (is_example)
      verdict_add(sentences, "%s, trial %zu: %s", label, account->trial, problem);
    else
      verdict_add(sentences, "%s: %s", label, problem);
  }
  if (count > PROBLEMS_LISTED)
    verdict_add(sentences, "%s: %zu more like these; --replay %zu lists all.", label,
                count - PROBLEMS_LISTED, account->trial);
}

/* `horizon` is for all arms, so the checks after it look as if they were too. */
static void warn_of_last_checks(const struct study *study, struct string_list *sentences) {
  size_t last = study->arm_count - 1, first = study->arms[last].final_checks;
  struct study_part trial = study->arms[last].trial;
  bool follows_horizon = false, has_check = false;
  struct words words;
  for (size_t i = first; i < trial.first + trial.count; i++) {
    has_check |= follows_horizon && words_begin(study->file.commands[i].text, "check", &words);
    follows_horizon |= words_begin(study->file.commands[i].text, "horizon", &words);
  }
  if (has_check && !study_has_word(study, study->arms[0].trial, "check"))
    verdict_add(sentences,
                "the checks after the line 'horizon' belong only to the last trial block, that of "
                "\"%s\". To check the other arms, repeat those lines in their blocks.",
                study_arm_label(study, last));
}

static bool lacks_trial(const struct study_result *result, size_t arm) {
  return !result->study->arms[arm].has_trial;
}

static bool has_early_random_fault(const struct study_result *result, size_t arm) {
  const struct study *study = result->study;
  return study_has_word(study, study->arms[arm].layout, "mean=*");
}

static bool lacks_vms(const struct study_result *result, size_t arm) {
  return study_arm_completed(result, arm) > 0 && study_arm_total(result, arm).machines == 0;
}

#define EARLY_RANDOM_FAULT                                                                         \
  "a fault with mean= is part of the set-up, so it first comes at the same time in every trial. "  \
  "Move it after the line 'trial'."

static const struct arm_mistake {
  bool (*applies)(const struct study_result *result, size_t arm);
  const char *warning;
} arm_mistakes[] = {
    {lacks_trial, "there is no line 'trial', so all lines are set-up, and the study measures only "
                  "the time after them. Put 'trial' before the lines to measure."},
    {has_early_random_fault, EARLY_RANDOM_FAULT},
    {lacks_vms, "no VM runs. A study measures only the downtime of VMs, not that of other roles or "
                "of the cluster."}};

static void warn_of_mistake(const struct study_result *result, const struct arm_mistake *mistake,
                            struct string_list *sentences) {
  struct string_list arms = {0};
  struct text where = {0};
  for (size_t arm = 0; arm < result->study->arm_count; arm++)
    if (mistake->applies(result, arm))
      string_list_add(&arms, study_arm_label(result->study, arm));
  if (wording_list_length(&arms) < result->study->arm_count) {
    wording_names(&where, &arms, ARMS_NAMED);
    text_add(&where, ": ");
  }
  if (arms.items.used > 0)
    verdict_add(sentences, "%s%s", text_get(&where), mistake->warning);
  string_list_free(&arms);
  text_free(&where);
}

static void warn_of_mistakes(const struct study_result *result, struct string_list *sentences) {
  for (size_t i = 0; i < sizeof arm_mistakes / sizeof arm_mistakes[0]; i++)
    warn_of_mistake(result, &arm_mistakes[i], sentences);
  if (study_has_word(result->study, result->study->common, "mean=*"))
    wording_add_once(sentences, EARLY_RANDOM_FAULT);
}

bool caveats_have_lost_trials(const struct study_result *result) {
  size_t completed = study_result_completed(result);
  return result->failures.count > 0 && completed > 0 &&
         completed < result->trials * result->study->arm_count;
}

void caveats_warnings(const struct findings *findings, struct string_list *sentences) {
  bool is_unknown = false;
  for (const char *one = NULL; (one = string_list_next(&findings->cautions, one)) != NULL;)
    string_list_add(sentences, one);
  sentences->items.failed = sentences->items.failed || findings->cautions.items.failed;
  if (caveats_have_lost_trials(&findings->asked))
    string_list_add(sentences, CAVEAT_LOST_TRIALS);
  /* A search such as --size has no question either, but it has no trials. */
  if (findings->study->question == STUDY_NO_QUESTION && findings->asked.trials > 0)
    warn_of_mistakes(&findings->asked, sentences);
  for (size_t arm = 0;
       findings->study->question == STUDY_NO_QUESTION && arm < findings->study->arm_count; arm++) {
    warn_of_arm(findings, arm, sentences);
    is_unknown |= caveats_count(&findings->asked, arm, CAVEAT_FAULT_UNMET) == OUTCOME_UNKNOWN;
  }
  if (findings->study->question == STUDY_NO_QUESTION)
    warn_of_last_checks(findings->study, sentences);
  if (is_unknown)
    verdict_add(sentences,
                "it is not known whether checks failed or faults did not happen, because version "
                "%s did not count that.",
                findings->version);
}

/* --- assumptions --- */

static const struct noted_assumption {
  size_t column; /* it applies where this column is not 0 */
  const char *what, *advice;
} noted_assumptions[] = {
    {offsetof(struct outcome, storage_assumed),
     "VMs whose files are on no volume were assumed to keep their storage",
     "A VM on a Cluster Shared Volume is paused when its node is isolated or loses quorum, or when "
     "the volume fails. To put a VM on a volume, use Add-ClusterSharedVolume and then the line: "
     "volume \"Cluster Disk 1\" holds VM"},
    {offsetof(struct outcome, saves),
     "Saving and restoring a VM, as in a quick migration, was assumed to take a fixed time",
     "On Windows, that time grows with the VM's memory. Set it with the line: timing save=DURATION "
     "restore=DURATION"},
    {offsetof(struct outcome, pool_network_faults),
     "Storage Spaces Direct was assumed to keep writing during a network fault",
     "A real mirror cannot write without a network between its nodes, so its VMs may stall or be "
     "paused."}};

static void note_assumption(const struct study_result *result, const struct noted_assumption *row,
                            struct string_list *sentences) {
  const struct study *study = result->study;
  struct string_list arms = {0};
  struct text where = {0};
  for (size_t arm = 0; arm < study->arm_count; arm++) {
    struct outcome total = study_arm_total(result, arm);
    if (outcome_column(&total, row->column) > 0)
      verdict_add(&arms, "\"%s\"", study_arm_label(study, arm));
  }
  if (wording_list_length(&arms) < study->arm_count) {
    text_add(&where, " in ");
    wording_names(&where, &arms, ARMS_NAMED);
  }
  if (arms.items.used > 0)
    verdict_add(sentences, "%s%s. %s", row->what, text_get(&where), row->advice);
  string_list_free(&arms);
  text_free(&where);
}

static bool loses_storage(const struct study *study) {
  struct words words;
  for (size_t i = 0; i < study->file.count; i++)
    if (words_begin(study->file.commands[i].text, "fault", &words) &&
        words_is(&words, 1, "storage") && words_is(&words, 3, "lost"))
      return true;
  return false;
}

void caveats_assumptions(const struct findings *findings, struct string_list *sentences) {
  const struct study *study = findings->study;
  if (study->question != STUDY_NO_QUESTION)
    return;
  for (size_t i = 0; i < sizeof noted_assumptions / sizeof noted_assumptions[0]; i++)
    note_assumption(&findings->asked, &noted_assumptions[i], sentences);
  if (loses_storage(study))
    string_list_add(sentences,
                    "'fault storage' begins when MPIO gives up. Windows first holds I/O for "
                    "PDORemovePeriod, 20 s by default, and the cluster does not notice a shorter "
                    "loss of all paths. Subtract that time from the length of a real outage.");
}
