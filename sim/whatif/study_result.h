#ifndef SIM_WHATIF_STUDY_RESULT_H
#define SIM_WHATIF_STUDY_RESULT_H
/* All trials of a study. */
#include "sim/text/text.h"
#include "sim/whatif/outage_list.h"
#include "sim/whatif/outcome.h"
#include "sim/whatif/study.h"

struct study_result {
  const struct study *study;
  uint64_t cluster;           /* digest of what all arms begin with; 0: nothing */
  size_t trials;              /* of each arm */
  struct outcome *outcomes;   /* the first trial of every arm, then the second, ...; its seed is 0
                               * where a trial was not run */
  struct outage_list outages; /* of the worst trial; where each arm has one trial, of all */
  struct outage_list losses;  /* when each host crashes, where few arms are compared */
};

/* Which trials: of each arm `count`, with the seeds `seed`, `seed` + 1, ...  Of these a shard runs
 * those whose number, from 0, leaves `shard` when it is divided by `shards`. */
struct study_trials {
  size_t count;
  uint64_t seed;
  size_t shard, shards;
};

/* Trials are told as they come, and may be ended early.  What is NULL is not called. */
struct study_progress {
  void (*begin)(void *context, const char *arm, size_t trial);
  void (*tell)(void *context, size_t done, size_t all);
  bool (*stop)(void *context);
  void *context;
};

/* Room for the trials, none of which has been run; false when memory is short. */
bool study_result_open(struct study_result *result, const struct study *study, size_t trials);

/* Runs the trials.  All arms have one before the next begins, so that a run that is stopped has
 * something to compare.  False with a sentence; the result is to be freed either way. */
bool study_run(const struct study *study, const struct study_trials *trials,
               const struct study_progress *progress, struct study_result *result, char *error,
               size_t room);

/* Keeps the trials before the first that is missing in any arm. */
void study_result_cut(struct study_result *result);
void study_result_free(struct study_result *result);

static inline const struct outcome *study_outcome(const struct study_result *result, size_t arm,
                                                  size_t trial) {
  return &result->outcomes[trial * result->study->arm_count + arm];
}

/* The trial with the longest downtime, and the one with most events; the first of several. */
struct study_place {
  size_t arm, trial;
};
struct study_place study_result_worst(const struct study_result *result);
struct study_place study_result_slowest(const struct study_result *result);

/* trials.csv: a line for each trial that was run. */
void study_result_csv(const struct study_result *result, struct text *text);

#endif
