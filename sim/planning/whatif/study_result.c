#include "sim/planning/whatif/study_result.h"
#include "sim/planning/whatif/arm_world.h"
#include "sim/text/growing_array.h"
#include "sim/text/quoted.h"
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* With more arms than this, the report simulates the crash of each host only for the first. */
enum { ARMS_WITH_LOSSES = 4 };

/* A command that is invalid with this many seeds in a row is an error in the study. */
enum { SEEDS_TO_VALIDATE = 20 };

enum { TRIALS_OF_A_RANDOM_STUDY = 200 };

struct run {
  const struct study *study;
  struct study_result *result;
  struct world *common;
  struct trial_problems of_common;
  struct arm_world **arms; /* built on first use */
  const struct study_trials *trials;
  const struct study_progress *progress;
  bool *valid;         /* per arm: its commands are known to work with some seed */
  struct outage *seen; /* outages of the current trial */
  size_t seen_count;
  uint64_t worst_down; /* of the trials so far */
  char *error;
  size_t room;
};

/* --- collecting outages --- */

static void see(void *context, const struct outage *outage) {
  struct run *run = context;
  struct outage *grown = array_with_one_more(run->seen, run->seen_count, sizeof *grown);
  if (grown == NULL) {
    run->result->outages.failed = true;
    return;
  }
  run->seen = grown;
  run->seen[run->seen_count++] = *outage;
}

static void list_seen(struct run *run, struct study_place place, const char *lost,
                      struct outage_list *list) {
  const struct world *world = arm_world_watch(run->arms[place.arm])->world;
  const struct cluster *cluster = world_cluster(world);
  uint64_t began = arm_world_watch(run->arms[place.arm])->began;
  for (size_t i = 0; i < run->seen_count; i++) {
    struct outage outage = run->seen[i];
    const char *name =
        cluster_name(cluster, outage.of_host ? OBJECT_NODE : OBJECT_VM, outage.index);
    outage.since -= began;
    outage.until -= began;
    outage_list_add(list, &(struct listed_outage){.arm = place.arm,
                                                  .trial = place.trial,
                                                  .lost = (char *)lost,
                                                  .name = (char *)name,
                                                  .outage = outage});
  }
}

/* Keeps the outages of the worst trial so far, or of every arm if there is only one trial. */
static void look_at_trial(struct run *run, struct study_place place, uint64_t down) {
  bool only = run->trials->count == 1, worse = down > run->worst_down;
  if (worse && !only)
    outage_list_free(&run->result->outages);
  if (worse)
    run->worst_down = down;
  if (only || worse)
    list_seen(run, place, NULL, &run->result->outages);
}

/* --- trials --- */

struct attempt {
  struct run *run;
  struct study_place place;
  uint32_t lost_host; /* for simulate_loss() */
  struct outcome outcome;
  bool completed;
  const char *crash; /* the reason, if the simulator crashed */
};

static void simulate_trial(void *context) {
  struct attempt *attempt = context;
  struct run *run = attempt->run;
  attempt->completed =
      arm_world_try(run->arms[attempt->place.arm], run->trials->seed + attempt->place.trial,
                    &attempt->outcome, run->error, run->room);
  attempt->outcome.refused += run->of_common.refused;
  attempt->outcome.checks_failed += run->of_common.checks_failed;
  attempt->outcome.gaps += run->of_common.gaps;
}

static void simulate_loss(void *context) {
  struct attempt *attempt = context;
  attempt->completed =
      arm_world_lose(attempt->run->arms[attempt->place.arm], attempt->lost_host, &attempt->outcome);
}

static bool open_arm(struct run *run, size_t arm) {
  run->arms[arm] = arm_world_open(run->study, run->common, arm, run->error, run->room);
  if (run->arms[arm] != NULL && run->study->of == NULL) /* sensitivity trials list no outages */
    arm_world_tell(run->arms[arm], see, run);
  return run->arms[arm] != NULL;
}

/* A failure can leave the arm's world in the middle of a step, so the world is then rebuilt.
 * Returns false only if that is impossible. */
static bool run_attempt(struct attempt *attempt, void (*simulate)(void *context)) {
  struct run *run = attempt->run;
  run->seen_count = 0;
  if (run->progress != NULL && run->progress->protect != NULL)
    attempt->crash = run->progress->protect(simulate, attempt);
  else
    simulate(attempt);
  attempt->completed = attempt->completed && attempt->crash == NULL;
  if (attempt->completed)
    return true;
  arm_world_close(run->arms[attempt->place.arm]);
  return open_arm(run, attempt->place.arm);
}

static bool out_of_memory(struct run *run) {
  snprintf(run->error, run->room, "out of memory");
  return false;
}

static const struct cluster *cluster_of(const struct run *run, size_t arm) {
  return world_cluster(arm_world_watch(run->arms[arm])->world);
}

static bool reports_losses(const struct study *study, size_t arm) {
  return study->of == NULL &&
         (arm == 0 || (study->arm_count <= ARMS_WITH_LOSSES && study->arms[arm].layout.count > 0));
}

static bool lose_hosts(struct run *run, size_t arm) {
  for (uint32_t i = 0; i < cluster_of(run, arm)->count[OBJECT_NODE]; i++) {
    struct attempt attempt = {.run = run, .place.arm = arm, .lost_host = i};
    if (cluster_node(cluster_of(run, arm), i)->state != NODE_UP)
      continue;
    if (!run_attempt(&attempt, simulate_loss))
      return false;
    const char *host = cluster_name(cluster_of(run, arm), OBJECT_NODE, i);
    if (attempt.completed)
      list_seen(run, attempt.place, host, &run->result->losses);
    else if (attempt.crash == NULL ||
             !failed_trials_add(&run->result->failures, arm, 0, host, attempt.crash))
      return out_of_memory(run);
  }
  return true;
}

/* Tells a mistake in the study from a command that fails only after certain random faults.  Every
 * shard tries the same seeds and therefore reaches the same verdict. */
static bool validate_arm(struct run *run, size_t arm) {
  for (size_t trial = 0; !run->valid[arm] && trial < SEEDS_TO_VALIDATE; trial++) {
    struct attempt attempt = {.run = run, .place = {arm, trial}};
    if (!run_attempt(&attempt, simulate_trial))
      return false;
    run->valid[arm] = attempt.completed;
  }
  return run->valid[arm];
}

static bool record_failure(struct run *run, const struct attempt *attempt) {
  struct study_place place = attempt->place;
  if (!failed_trials_add(&run->result->failures, place.arm, place.trial, "",
                         attempt->crash != NULL ? attempt->crash : run->error))
    return out_of_memory(run);
  return attempt->crash != NULL || run->study->of != NULL || validate_arm(run, place.arm);
}

static bool try_arm(struct run *run, size_t arm, size_t trial, bool last) {
  const struct study *study = run->study;
  struct attempt attempt = {.run = run, .place = {arm, trial}};
  if (run->arms[arm] == NULL && !open_arm(run, arm)) /* a changed value can make a set-up invalid */
    return study->of != NULL && record_failure(run, &attempt);
  if (trial == 0 && reports_losses(study, arm) && !lose_hosts(run, arm))
    return false;
  if (!run_attempt(&attempt, simulate_trial))
    return false;
  if (attempt.completed) {
    run->result->outcomes[trial * study->arm_count + arm] = attempt.outcome;
    look_at_trial(run, attempt.place, attempt.outcome.down);
  } else if (!record_failure(run, &attempt)) {
    return false;
  }
  if (last) { /* bounds the memory of a study with many arms and a single trial */
    if (arm + 1 < study->arm_count && run->arms[arm + 1] == NULL &&
        arm_world_switch(run->arms[arm], arm + 1))
      run->arms[arm + 1] = run->arms[arm];
    else
      arm_world_close(run->arms[arm]);
    run->arms[arm] = NULL;
  }
  return true;
}

static bool run_trials(struct run *run) {
  const struct study_progress *progress = run->progress;
  const struct study_trials *trials = run->trials;
  size_t arms = run->study->arm_count;
  size_t rounds = (trials->count - trials->shard + trials->shards - 1) / trials->shards;
  bool by_arm = progress != NULL && progress->arm_by_arm;
  for (size_t done = 0; done < rounds * arms; done++) {
    size_t arm = by_arm ? done / rounds : done % arms, round = by_arm ? done % rounds : done / arms;
    if (progress != NULL && progress->stop != NULL && progress->stop(progress->context))
      return true;
    if (!try_arm(run, arm, trials->shard + round * trials->shards, round + 1 == rounds))
      return false;
    if (progress != NULL && progress->tell != NULL)
      progress->tell(progress->context, done + 1, rounds * arms);
  }
  return true;
}

size_t study_trial_count(const struct study *study, uint64_t wanted) {
  return wanted > 0 ? (size_t)wanted : study->random ? TRIALS_OF_A_RANDOM_STUDY : 1;
}

bool study_result_open(struct study_result *result, const struct study *study, size_t trials) {
  *result = (struct study_result){.study = study, .trials = trials};
  result->outcomes = calloc(trials * study->arm_count + 1, sizeof *result->outcomes);
  return result->outcomes != NULL;
}

bool study_run(const struct study *study, const struct study_trials *trials,
               const struct study_progress *progress, struct study_result *result, char *error,
               size_t room) {
  struct run run = {.study = study,
                    .result = result,
                    .trials = trials,
                    .progress = progress,
                    .error = error,
                    .room = room};
  assert(trials->seed > 0 && trials->shard < trials->shards);
  bool ok = study_result_open(result, study, trials->count);
  run.arms = calloc(study->arm_count + 1, sizeof(void *));
  run.valid = calloc(study->arm_count + 1, sizeof *run.valid);
  if (!ok || run.arms == NULL || run.valid == NULL)
    ok = out_of_memory(&run);
  if (ok && trials->shard < trials->count && study->arm_count > 0) {
    ok = arm_world_common_checked(study, &run.common, &run.of_common, error, room);
    result->cluster = ok && run.common != NULL ? world_digest(run.common) : 0;
    ok = ok && run_trials(&run);
  }
  if (ok && (result->outages.failed || result->losses.failed))
    ok = out_of_memory(&run);
  failed_trials_sort(&result->failures);
  for (size_t i = 0; run.arms != NULL && i < study->arm_count; i++)
    arm_world_close(run.arms[i]);
  free(run.arms);
  free(run.valid);
  free(run.seen);
  world_destroy(run.common);
  return ok;
}

size_t study_result_first_missing(const struct study_result *result) {
  for (size_t trial = 0; trial < result->trials; trial++)
    for (size_t arm = 0; arm < result->study->arm_count; arm++)
      if (!study_trial_completed(result, arm, trial) &&
          !failed_trials_contain(&result->failures, arm, trial))
        return trial;
  return result->trials;
}

void study_result_cut(struct study_result *result) {
  result->trials = result->study->arm_count > 0 ? study_result_first_missing(result) : 0;
}

size_t study_arm_completed(const struct study_result *result, size_t arm) {
  size_t count = 0;
  for (size_t trial = 0; trial < result->trials; trial++)
    count += study_trial_completed(result, arm, trial);
  return count;
}

size_t study_result_completed(const struct study_result *result) {
  size_t count = 0;
  for (size_t arm = 0; arm < result->study->arm_count; arm++)
    count += study_arm_completed(result, arm);
  return count;
}

struct outcome study_arm_total(const struct study_result *result, size_t arm) {
  struct outcome total = {0}, most = {0};
  for (size_t trial = 0; trial < result->trials; trial++) {
    uint64_t value = 0;
#define OUTCOME(name, meaning)                                                                     \
  value = outcome_column(study_outcome(result, arm, trial), offsetof(struct outcome, name));       \
  total.name += value;                                                                             \
  most.name = value > most.name ? value : most.name;
#include "sim/planning/whatif/outcome.def"
  }
  total.longest_migration = most.longest_migration;
  total.longest_drain = most.longest_drain;
  total.worst_blackout = most.worst_blackout;
  return total;
}

void study_result_free(struct study_result *result) {
  failed_trials_free(&result->failures);
  outage_list_free(&result->outages);
  outage_list_free(&result->losses);
  free(result->outcomes);
  *result = (struct study_result){0};
}

/* --- worst and slowest trials --- */

static uint64_t downtime(const struct outcome *outcome) {
  return outcome->down;
}

static uint64_t events(const struct outcome *outcome) {
  return outcome->events;
}

static struct study_place find_most(const struct study_result *result,
                                    uint64_t (*number)(const struct outcome *outcome)) {
  struct study_place most = {0};
  for (size_t trial = 0; trial < result->trials; trial++)
    for (size_t arm = 0; arm < result->study->arm_count; arm++)
      if (!study_trial_completed(result, most.arm, most.trial) ||
          number(study_outcome(result, arm, trial)) >
              number(study_outcome(result, most.arm, most.trial)))
        most = (struct study_place){arm, trial};
  return most;
}

struct study_place study_result_worst(const struct study_result *result) {
  return find_most(result, downtime);
}

struct study_place study_result_slowest(const struct study_result *result) {
  return find_most(result, events);
}

static void add_cell_if_known(struct text *text, uint64_t value) {
  text_add(text, value == 0 ? ",0" : ","); /* most cells are 0, and formatting is slow */
  if (value != OUTCOME_UNKNOWN && value != 0)
    text_format(text, "%" PRIu64, value);
}

void study_result_csv(const struct study_result *result, struct text *text) {
  text_add(text, "arm,trial");
#define OUTCOME(name, meaning) text_add(text, "," #name);
#include "sim/planning/whatif/outcome.def"
  text_add(text, "\n");
  for (size_t arm = 0; arm < result->study->arm_count; arm++)
    for (size_t trial = 0; trial < result->trials; trial++) {
      const struct outcome *outcome = study_outcome(result, arm, trial);
      if (!study_trial_completed(result, arm, trial))
        continue;
      quoted_csv(text, result->study->arms[arm].name);
      text_format(text, ",%zu", trial);
#define OUTCOME(name, meaning)       text_format(text, ",%" PRIu64, outcome->name);
#define LATER_OUTCOME(name, meaning) add_cell_if_known(text, outcome->name);
#include "sim/planning/whatif/outcome.def"
      text_add(text, "\n");
    }
}
