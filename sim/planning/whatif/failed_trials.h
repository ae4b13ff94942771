#ifndef SIM_PLANNING_WHATIF_FAILED_TRIALS_H
#define SIM_PLANNING_WHATIF_FAILED_TRIALS_H
/* Trials that produced no outcome, because a command was invalid or the simulator crashed. */
#include "sim/planning/whatif/study.h"

struct failed_trial {
  size_t arm, trial;
  char *lost_host; /* if not empty, the report's extra simulation of this host's crash failed */
  char *reason;
};

struct failed_trials {
  struct failed_trial *rows;
  size_t count;
};

#define FAILED_TRIALS_HEADER "arm,trial,seed,lost_host,reason"

/* Copies the host name and the first line of the reason.  Returns false if memory runs out. */
bool failed_trials_add(struct failed_trials *list, size_t arm, size_t trial, const char *lost_host,
                       const char *reason);

/* False if the simulator has crashed or run out of memory. */
bool failed_trial_has_invalid_line(const struct failed_trial *row);

/* Sorts by trial and arm, so that the order does not depend on the number of jobs. */
void failed_trials_sort(struct failed_trials *list);

/* The list must be sorted. */
bool failed_trials_contain(const struct failed_trials *list, size_t arm, size_t trial);

/* Appends the rows of failed-trials.csv.  `seed` is the seed of trial 0. */
void failed_trials_csv(const struct failed_trials *list, const struct study *study, uint64_t seed,
                       struct text *text);

/* Appends one line: Trial 7 of "3 hosts" failed: REASON. */
void failed_trial_describe(const struct failed_trial *row, const struct study *study,
                           struct text *text);

void failed_trials_free(struct failed_trials *list);

#endif
