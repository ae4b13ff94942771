#include "sim/whatif/study_result.h"
#include "sim/whatif/arm_world.h"
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Clusters that are compared; where there are more arms, each is about a host or a setting. */
enum { ARMS_WITH_LOSSES = 4 };

struct run {
  const struct study *study;
  struct study_result *result;
  struct world *common;
  struct arm_world **arms; /* laid out when they are needed first */
  const struct study_trials *trials;
  struct outage *seen; /* in the trial at hand */
  size_t seen_count, seen_room;
  uint64_t worst_down; /* of the trials so far */
  char *error;
  size_t room;
};

/* --- what is worth a look --- */

static void see(void *context, const struct outage *outage) {
  struct run *run = context;
  if (run->seen_count == run->seen_room) {
    size_t room = run->seen_room == 0 ? 256 : run->seen_room * 2;
    struct outage *grown = realloc(run->seen, room * sizeof *grown);
    if (grown == NULL) {
      run->result->outages.failed = true;
      return;
    }
    run->seen = grown;
    run->seen_room = room;
  }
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

/* Of a single trial everything is told, of many the worst. */
static void look_at_trial(struct run *run, struct study_place place, uint64_t down) {
  bool only = run->trials->count == 1, worse = down > run->worst_down;
  if (worse && !only)
    outage_list_free(&run->result->outages);
  if (worse)
    run->worst_down = down;
  if (only || worse)
    list_seen(run, place, NULL, &run->result->outages);
}

static void lose_hosts(struct run *run, size_t arm) {
  struct arm_world *world = run->arms[arm];
  const struct cluster *cluster = world_cluster(arm_world_watch(world)->world);
  uint32_t hosts = cluster->count[OBJECT_NODE];
  struct outcome outcome;
  for (uint32_t i = 0; i < hosts; i++) {
    if (cluster_node(cluster, i)->state != NODE_UP)
      continue;
    run->seen_count = 0;
    if (!arm_world_lose(world, i, &outcome))
      run->result->outages.failed = true;
    list_seen(run, (struct study_place){arm, 0}, cluster_name(cluster, OBJECT_NODE, i),
              &run->result->losses);
  }
}

/* --- trials --- */

static bool open_arm(struct run *run, size_t arm) {
  const struct study *study = run->study;
  run->arms[arm] = arm_world_open(study, run->common, arm, run->error, run->room);
  if (run->arms[arm] == NULL)
    return false;
  if (study->of != NULL) /* only its numbers are wanted */
    return true;
  arm_world_tell(run->arms[arm], see, run);
  if (run->trials->shard == 0 &&
      (arm == 0 || (study->arm_count <= ARMS_WITH_LOSSES && study->arms[arm].layout.count > 0)))
    lose_hosts(run, arm);
  return true;
}

static bool try_arm(struct run *run, size_t arm, size_t trial, bool last) {
  const struct study *study = run->study;
  struct outcome *outcome = &run->result->outcomes[trial * study->arm_count + arm];
  if (run->arms[arm] == NULL && !open_arm(run, arm))
    return false;
  run->seen_count = 0;
  if (!arm_world_try(run->arms[arm], run->trials->seed + trial, outcome, run->error, run->room))
    return false;
  if (study->of == NULL)
    look_at_trial(run, (struct study_place){arm, trial}, outcome->down);
  if (last) { /* many arms of one trial each do not fill the memory */
    arm_world_close(run->arms[arm]);
    run->arms[arm] = NULL;
  }
  return true;
}

static bool run_trials(struct run *run, const struct study_progress *progress) {
  const struct study_trials *trials = run->trials;
  size_t arms = run->study->arm_count, done = 0;
  size_t all = (trials->count - trials->shard + trials->shards - 1) / trials->shards * arms;
  for (size_t trial = trials->shard; trial < trials->count; trial += trials->shards)
    for (size_t arm = 0; arm < arms; arm++) {
      if (progress != NULL && progress->stop != NULL && progress->stop(progress->context))
        return true;
      if (progress != NULL && progress->begin != NULL)
        progress->begin(progress->context, run->study->arms[arm].name, trial);
      if (!try_arm(run, arm, trial, trial + trials->shards >= trials->count))
        return false;
      if (progress != NULL && progress->tell != NULL)
        progress->tell(progress->context, ++done, all);
    }
  return true;
}

bool study_result_open(struct study_result *result, const struct study *study, size_t trials) {
  *result = (struct study_result){.study = study, .trials = trials};
  result->outcomes = calloc(trials * study->arm_count + 1, sizeof *result->outcomes);
  return result->outcomes != NULL;
}

bool study_run(const struct study *study, const struct study_trials *trials,
               const struct study_progress *progress, struct study_result *result, char *error,
               size_t room) {
  struct run run = {
      .study = study, .result = result, .trials = trials, .error = error, .room = room};
  assert(trials->seed > 0 && trials->shard < trials->shards);
  bool ok = study_result_open(result, study, trials->count);
  run.arms = calloc(study->arm_count + 1, sizeof(void *));
  if (!ok || run.arms == NULL) {
    snprintf(error, room, "out of memory");
    ok = false;
  }
  if (ok && trials->shard < trials->count && study->arm_count > 0) {
    ok = arm_world_common(study, &run.common, error, room);
    result->cluster = ok && run.common != NULL ? world_digest(run.common) : 0;
    ok = ok && run_trials(&run, progress);
  }
  if (ok && (result->outages.failed || result->losses.failed)) {
    snprintf(error, room, "out of memory");
    ok = false;
  }
  for (size_t i = 0; run.arms != NULL && i < study->arm_count; i++)
    arm_world_close(run.arms[i]);
  free(run.arms);
  free(run.seen);
  world_destroy(run.common);
  return ok;
}

void study_result_cut(struct study_result *result) {
  size_t arms = result->study->arm_count, i = 0;
  while (i < result->trials * arms && result->outcomes[i].seed != 0)
    i++;
  result->trials = arms > 0 ? i / arms : 0;
}

void study_result_free(struct study_result *result) {
  outage_list_free(&result->outages);
  outage_list_free(&result->losses);
  free(result->outcomes);
  *result = (struct study_result){0};
}

/* --- what stands out --- */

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
      if (number(study_outcome(result, arm, trial)) >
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

void study_result_csv(const struct study_result *result, struct text *text) {
  text_add(text, "arm,trial");
#define OUTCOME(name, meaning) text_add(text, "," #name);
#include "sim/whatif/outcome.def"
  text_add(text, "\n");
  for (size_t arm = 0; arm < result->study->arm_count; arm++)
    for (size_t trial = 0; trial < result->trials; trial++) {
      const struct outcome *outcome = study_outcome(result, arm, trial);
      if (outcome->seed == 0)
        continue;
      outage_list_quote(text, result->study->arms[arm].name);
      text_format(text, ",%zu", trial);
#define OUTCOME(name, meaning) text_format(text, ",%" PRIu64, outcome->name);
#include "sim/whatif/outcome.def"
      text_add(text, "\n");
    }
}
