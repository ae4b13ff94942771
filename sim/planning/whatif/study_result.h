#ifndef SIM_PLANNING_WHATIF_STUDY_RESULT_H
#define SIM_PLANNING_WHATIF_STUDY_RESULT_H
/* Runs the trials of a study and holds their outcomes. */
#include "sim/planning/whatif/failed_trials.h"
#include "sim/planning/whatif/outage_list.h"
#include "sim/planning/whatif/outcome.h"
#include "sim/planning/whatif/study.h"
#include "sim/text/text.h"

struct study_result {
  const struct study *study;
  uint64_t cluster;         /* digest of the cluster that all arms start from; 0 if there is none */
  size_t trials;            /* per arm, including failed trials */
  struct outcome *outcomes; /* see study_outcome(); all zero if a trial failed or was not run */
  struct outage_list outages; /* of the worst trial, or of all arms if each has a single trial */
  struct outage_list losses;  /* caused by a crash of each host, simulated for the report */
  struct failed_trials failures;
};

/* Selects `count` trials per arm, with the seeds `seed`, `seed` + 1, ...  A shard runs the trials
 * whose number modulo `shards` is `shard`. */
struct study_trials {
  size_t count;
  uint64_t seed;
  size_t shard, shards;
};

/* Optional callbacks of a run. */
struct study_progress {
  /* Calls `simulate`.  Returns NULL, or the reason if it crashed. */
  const char *(*protect)(void (*simulate)(void *trial), void *trial);
  void (*tell)(void *context, size_t done, size_t all); /* called after each trial */
  bool (*stop)(void *context);                          /* true ends the run early */
  void *context;
  /* Runs all trials of one arm before the next arm.  Only one arm is in memory then, but an
   * interrupted run has no results. */
  bool arm_by_arm;
};

/* `wanted`, or if that is 0 the default number of trials per arm. */
size_t study_trial_count(const struct study *study, uint64_t wanted);

/* Allocates empty outcomes.  Returns false if memory runs out. */
bool study_result_open(struct study_result *result, const struct study *study, size_t trials);

/* Runs each trial in all arms before the next one, so that an interrupted run can compare the arms.
 * Failed trials are recorded in the result.  Returns false and sets `error` if the study itself is
 * invalid.  Free the result in both cases. */
bool study_run(const struct study *study, const struct study_trials *trials,
               const struct study_progress *progress, struct study_result *result, char *error,
               size_t room);

/* The number of the first trial that some arm has not run; `trials` if none is missing. */
size_t study_result_first_missing(const struct study_result *result);

/* Discards the trials from the first missing one on. */
void study_result_cut(struct study_result *result);
void study_result_free(struct study_result *result);

static inline const struct outcome *study_outcome(const struct study_result *result, size_t arm,
                                                  size_t trial) {
  return &result->outcomes[trial * result->study->arm_count + arm];
}

static inline bool study_trial_completed(const struct study_result *result, size_t arm,
                                         size_t trial) {
  return study_outcome(result, arm, trial)->seed != 0;
}

/* The number of completed trials of one arm, and of all arms together. */
size_t study_arm_completed(const struct study_result *result, size_t arm);
size_t study_result_completed(const struct study_result *result);

/* The sums over the arm's trials, except that the longest migration, drain and blackout are maxima.
 * Unknown values count as 0. */
struct outcome study_arm_total(const struct study_result *result, size_t arm);

struct study_place {
  size_t arm, trial;
};

/* The completed trial with the most downtime, or the most events.  The earliest one wins a tie. */
struct study_place study_result_worst(const struct study_result *result);
struct study_place study_result_slowest(const struct study_result *result);

/* Appends trials.csv, which has a row for each completed trial. */
void study_result_csv(const struct study_result *result, struct text *text);

#endif
