#include "sim/planning/whatif/findings.h"
#include "sim/scenario/language/other_release.h"
#include "sim/scenario/language/program_version.h"
#include <stdlib.h>
#include <string.h>

bool findings_open_with(struct findings *findings, const struct study *study, uint64_t seed,
                        enum guess_set set) {
  *findings = (struct findings){.study = study, .seed = seed, .guess_set = set};
  (void)release_of_version(program_version(), findings->rules);
  findings->asked.study = study;
  findings->guesses.of = study;
  findings->guessed.study = &findings->guesses;
  return set == GUESS_SET_NONE || guess_make_study(study, set, &findings->guesses);
}

bool findings_open(struct findings *findings, const struct study *study, uint64_t seed,
                   bool with_guesses) {
  return findings_open_with(findings, study, seed, with_guesses ? GUESS_SET_ALL : GUESS_SET_NONE);
}

/* Reports the progress of the study and its sensitivity study as one run. */
struct two_runs {
  const struct study_progress *progress;
  size_t done, more; /* trials before and after the current run */
};

static void tell(void *context, size_t done, size_t all) {
  const struct two_runs *runs = context;
  runs->progress->tell(runs->progress->context, runs->done + done, runs->done + all + runs->more);
}

static bool stop(void *context) {
  const struct two_runs *runs = context;
  return runs->progress->stop(runs->progress->context);
}

static size_t trials_of_shard(const struct study_trials *trials) {
  return trials->shard < trials->count
             ? (trials->count - trials->shard + trials->shards - 1) / trials->shards
             : 0;
}

bool findings_run(struct findings *findings, const struct study_trials *trials,
                  const struct study_progress *progress, char *error, size_t room) {
  struct study_trials guessed = *trials;
  struct two_runs runs = {.progress = progress};
  struct study_progress both = {.context = &runs};
  if (progress != NULL) {
    both.protect = progress->protect;
    both.arm_by_arm = progress->arm_by_arm;
    both.tell = progress->tell != NULL ? tell : NULL;
    both.stop = progress->stop != NULL ? stop : NULL;
  }
  guessed.count = trials->count < GUESS_TRIALS_MAX ? trials->count : GUESS_TRIALS_MAX;
  runs.more = trials_of_shard(&guessed) * findings->guesses.arm_count;
  if (!study_run(findings->study, trials, &both, &findings->asked, error, room))
    return false;
  runs.done = trials_of_shard(trials) * findings->study->arm_count;
  runs.more = 0;
  both.arm_by_arm = true; /* there are many arms, and each open one reserves two worlds */
  return study_run(&findings->guesses, &guessed, &both, &findings->guessed, error, room);
}

bool findings_append(struct findings *findings, struct findings *more) {
  struct study_result *to = &findings->asked, *from = &more->asked;
  size_t arms = findings->study->arm_count, before = to->trials * arms;
  struct outcome *grown =
      realloc(to->outcomes, (before + from->trials * arms + 1) * sizeof *to->outcomes);
  if (grown == NULL)
    return false;
  memcpy(grown + before, from->outcomes, from->trials * arms * sizeof *grown);
  to->outcomes = grown;
  for (size_t i = 0; i < from->outages.count; i++)
    from->outages.rows[i].trial += to->trials;
  for (size_t i = 0; i < from->failures.count; i++) {
    const struct failed_trial *row = &from->failures.rows[i];
    if (row->lost_host[0] == '\0' &&
        !failed_trials_add(&to->failures, row->arm, to->trials + row->trial, "", row->reason))
      return false;
  }
  findings->has_gaps = findings->has_gaps || more->has_gaps;
  struct study_place worst = study_result_worst(to);
  uint64_t down = study_outcome(to, worst.arm, worst.trial)->down;
  to->trials += from->trials;
  worst = study_result_worst(to);
  if (study_outcome(to, worst.arm, worst.trial)->down > down) {
    outage_list_free(&to->outages);
    to->outages = from->outages;
    from->outages = (struct outage_list){0};
  }
  return true;
}

void findings_cut(struct findings *findings) {
  if (findings->has_gaps)
    return;
  study_result_cut(&findings->asked);
  study_result_cut(&findings->guessed);
  if (findings->guessed.trials > findings->asked.trials)
    findings->guessed.trials = findings->asked.trials;
}

bool findings_allow_verdict(const struct findings *findings) {
  const struct study *study = findings->study;
  size_t completed = study_result_completed(&findings->asked);
  return study->question != STUDY_NO_QUESTION && completed > 0 &&
         (study->random || completed == findings->asked.trials * study->arm_count);
}

const struct trial_account *findings_account(const struct findings *findings, size_t arm) {
  static const struct trial_account none;
  return findings->accounts != NULL ? &findings->accounts[arm] : &none;
}

size_t findings_failure_count(const struct findings *findings) {
  return findings->asked.failures.count + findings->guessed.failures.count;
}

bool findings_are_partial(const struct findings *findings) {
  for (size_t i = 0; i < findings->guessed.failures.count; i++)
    if (!failed_trial_has_invalid_line(&findings->guessed.failures.rows[i]))
      return true;
  return findings->asked.failures.count > 0;
}

const struct failed_trial *findings_failure(const struct findings *findings, size_t index,
                                            const struct study **study) {
  const struct study_result *result = &findings->asked;
  if (index >= result->failures.count) {
    index -= result->failures.count;
    result = &findings->guessed;
  }
  *study = result->study;
  return &result->failures.rows[index];
}

void findings_free(struct findings *findings) {
  string_list_free(&findings->cautions);
  for (size_t i = 0; findings->accounts != NULL && i < findings->study->arm_count; i++) {
    string_list_free(&findings->accounts[i].problems);
    string_list_free(&findings->accounts[i].warnings);
    string_list_free(&findings->accounts[i].obstacles);
    move_account_free(&findings->accounts[i].moves);
  }
  free(findings->accounts);
  findings->accounts = NULL;
  study_result_free(&findings->asked);
  study_result_free(&findings->guessed);
  study_free(&findings->guesses);
}
