#include "tools/command/whatif/trial_story.h"
#include "model/hardware/disk_growth.h"
#include "model/machines/virtual_machine.h"
#include "sim/planning/whatif/arm_world.h"
#include "sim/planning/whatif/caveats.h"
#include "sim/planning/whatif/questions/loss.h"
#include "sim/planning/whatif/wording.h"
#include "sim/testing/story/narrator.h"
#include "sim/testing/story/story_brief.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/whatif/study_progress.h"
#include "tools/command/whatif/trial_guard.h"
#include <stdlib.h>

enum { RETRIAL_ERROR_SIZE = 1024 };

struct retrial {
  const struct study *study;
  struct world *common;
  struct trial_problems of_common;
  struct string_list common_sentences;
  bool is_built;
  /* Of the present trial: */
  struct arm_world *arm;
  const struct outcome *expected;
  bool is_repeated; /* it has gone as it did the first time */
};

static void repeat_trial(void *context) {
  struct retrial *retrial = context;
  struct outcome outcome;
  char error[RETRIAL_ERROR_SIZE];
  retrial->is_repeated =
      arm_world_try(retrial->arm, retrial->expected->seed, &outcome, error, sizeof error) &&
      outcome.digest == retrial->expected->digest;
}

/* Returns false if the trial cannot be repeated, as after a change of the study's database.  Close
 * retrial->arm in both cases. */
static bool retry(struct retrial *retrial, const struct study_result *result,
                  struct study_place place, const struct arm_listener *listener) {
  char error[RETRIAL_ERROR_SIZE];
  retrial->arm = NULL;
  retrial->expected = study_outcome(result, place.arm, place.trial);
  retrial->of_common.sentences = &retrial->common_sentences;
  retrial->of_common.prints_notes = true;
  retrial->is_built =
      retrial->is_built || arm_world_common_checked(retrial->study, &retrial->common,
                                                    &retrial->of_common, error, sizeof error);
  if (retrial->is_built)
    retrial->arm = arm_world_open(retrial->study, retrial->common, place.arm, error, sizeof error);
  if (retrial->arm == NULL)
    return false;
  for (const char *one = NULL; (one = string_list_next(&retrial->common_sentences, one)) != NULL;)
    string_list_add(listener->problems, one);
  arm_world_listen(retrial->arm, listener);
  return trial_guard_run(repeat_trial, retrial) == NULL && retrial->is_repeated;
}

static void end_retrials(struct retrial *retrial) {
  world_destroy(retrial->common);
  string_list_free(&retrial->common_sentences);
}

/* Of many arms, only the one with the most downtime is told. */
static bool is_told(const struct study_result *result, size_t arm) {
  return study_trial_completed(result, arm, 0) &&
         (result->study->arm_count <= ACCOUNTS_MAX || study_result_worst(result).arm == arm);
}

/* --- accounts --- */

/* Returns NULL if nothing keeps the VM down but time: it is about to fail over, or it is starting.
 */
static const char *why_still_down(const struct outage_watch *watch, uint32_t index) {
  const struct cluster *cluster = world_cluster(watch->world);
  const struct vm *vm = cluster_vm(cluster, index);
  if (watch->machines[index].cause == OUTAGE_PLANNED)
    return "stopped by a command";
  if (disk_growth_has_paused(cluster, index))
    return "paused on a full volume";
  if (!cluster->quorum_lost && virtual_machine_has_partition(vm->state))
    return vm->critical ? "paused without storage" : NULL;
  unsigned obstacle = loss_obstacle_to_start(cluster, index);
  bool may_fail_over =
      vm->group != CLUSTER_NONE && cluster_group(cluster, vm->group)->state != GROUP_FAILED;
  if (obstacle != OBSTACLE_POLICY)
    return obstacle_text(obstacle);
  return may_fail_over ? NULL : "its role has failed, and the cluster has not tried again";
}

static void find_obstacles(const struct outage_watch *watch, struct string_list *obstacles) {
  for (uint32_t i = 0; i < world_cluster(watch->world)->count[OBJECT_VM]; i++) {
    const char *why = watch->machines[i].unplaced ? why_still_down(watch, i) : NULL;
    if (why != NULL)
      wording_add_once(obstacles, why);
  }
}

static void find_account(struct retrial *retrial, const struct study_result *result, size_t arm,
                         struct trial_account *account) {
  struct story_brief brief = {.count = 0};
  struct narrator *narrator =
      result->study->random ? NULL : narrator_new(&(struct narrator_options){.brief = &brief});
  const struct arm_listener listener = {.problems = &account->problems,
                                        .context = narrator,
                                        .on_begin = narrator != NULL ? narrator_watch : NULL,
                                        .moves = &account->moves};
  bool is_repeated = retry(retrial, result, (struct study_place){arm, account->trial}, &listener);
  if (is_repeated)
    find_obstacles(arm_world_watch(retrial->arm), &account->obstacles);
  arm_world_close(retrial->arm);
  story_brief_take_lines(&brief, &account->warnings);
  (void)narrator_close(narrator);
  if (!is_repeated) {
    string_list_free(&account->problems);
    string_list_free(&account->warnings);
    move_account_free(&account->moves);
  }
}

/* The columns of a trial do not show a fault that the cluster has yet to act on, a VM that a drain
 * has left, or the note of a check.  Returns the first trial that may have one of these. */
static size_t first_doubtful_trial(const struct study_result *result, size_t arm) {
  const struct study *study = result->study;
  bool has_check = study_has_word(study, study->arms[arm].trial, "check");
  for (size_t trial = 0; trial < result->trials; trial++) {
    const struct outcome *outcome = study_outcome(result, arm, trial);
    if (study_trial_completed(result, arm, trial) &&
        (outcome->drains > 0 || (outcome->unplaced > 0 && has_check) ||
         (!study->random && outcome->unplaced == outcome->unplaced_orderly)))
      return trial;
  }
  return result->trials;
}

/* For an arm whose story is not told.  Returns whether it has problems. */
static bool find_problems(struct retrial *retrial, const struct study_result *result, size_t arm,
                          struct trial_account *account) {
  size_t trial = first_doubtful_trial(result, arm);
  if (trial == result->trials)
    return false;
  account->trial = trial;
  if (!retry(retrial, result, (struct study_place){arm, trial},
             &(struct arm_listener){.problems = &account->problems}))
    string_list_free(&account->problems);
  arm_world_close(retrial->arm);
  return account->problems.items.used > 0;
}

void trial_story_find_accounts(const struct study *study, struct findings *findings) {
  const struct study_result *result = &findings->asked;
  struct retrial retrial = {.study = study};
  if (study->question != STUDY_NO_QUESTION || result->trials == 0)
    return;
  findings->accounts = calloc(study->arm_count, sizeof *findings->accounts);
  for (size_t arm = 0, warned = 0; findings->accounts != NULL && arm < study->arm_count; arm++) {
    size_t trial = caveats_first_trial(result, arm);
    bool has_caveat = trial < result->trials && warned++ < ACCOUNTS_MAX;
    findings->accounts[arm].trial = has_caveat ? trial : 0;
    if (study_progress_is_stopped(NULL))
      break;
    if (has_caveat || (!study->random && is_told(result, arm)))
      find_account(&retrial, result, arm, &findings->accounts[arm]);
    else if (warned < ACCOUNTS_MAX)
      warned += find_problems(&retrial, result, arm, &findings->accounts[arm]);
  }
  end_retrials(&retrial);
}

/* --- the whole story --- */

static bool print_story(struct retrial *retrial, const struct study_result *result, size_t arm) {
  struct string_list problems = {0}, reasons = {0};
  struct move_account moves = {0};
  struct text ending = {0};
  struct narrator *narrator =
      narrator_new(&(struct narrator_options){.is_told_whole = !result->study->random});
  if (narrator == NULL)
    return false;
  print_format(stdout, "\nWhat happened in \"%s\":\n", study_arm_label(result->study, arm));
  if (retry(
          retrial, result, (struct study_place){arm, 0},
          &(struct arm_listener){&problems, narrator, narrator_watch, narrator_execute, &moves})) {
    move_account_reasons(&moves, &reasons);
    for (const char *one = NULL; (one = string_list_next(&reasons, one)) != NULL;)
      text_format(&ending, "%s\n", one);
    for (const char *one = NULL; (one = string_list_next(&problems, one)) != NULL;)
      text_format(&ending, "Warning: %s\n", one);
    narrator_finish(narrator);
    narrator_print_summary(narrator, world_now(arm_world_watch(retrial->arm)->world), &ending);
  } else {
    print_text(stdout, "The trial could not be repeated.\n");
  }
  arm_world_close(retrial->arm);
  string_list_free(&problems);
  string_list_free(&reasons);
  move_account_free(&moves);
  return narrator_close(narrator);
}

bool trial_story_print(const struct findings *findings) {
  struct retrial retrial = {.study = findings->study};
  bool ok = true;
  for (size_t arm = 0; ok && arm < findings->study->arm_count; arm++)
    if (is_told(&findings->asked, arm) && !study_progress_is_stopped(NULL))
      ok = print_story(&retrial, &findings->asked, arm);
  end_retrials(&retrial);
  return ok;
}
