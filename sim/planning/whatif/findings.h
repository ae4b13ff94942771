#ifndef SIM_PLANNING_WHATIF_FINDINGS_H
#define SIM_PLANNING_WHATIF_FINDINGS_H
/* The complete results of a study: its own trials and the sensitivity trials (guess.h). */
#include "sim/planning/whatif/move_account.h"
#include "sim/planning/whatif/study_result.h"

enum { GUESS_TRIALS_MAX = 50 }; /* sensitivity trials per arm: enough to show a large effect */

enum { ACCOUNTS_MAX = 12 }; /* the most arms that are explained one by one */

struct verdict;

/* What one trial of an arm showed when it was run again. */
struct trial_account {
  size_t trial;
  struct string_list problems;  /* the sentences of trial_problems.h */
  struct string_list warnings;  /* a few lines of its story */
  struct string_list obstacles; /* why VMs were still down at the end */
  struct move_account moves;
};

struct findings {
  const struct study *study;
  uint64_t seed;                      /* of the first trial */
  struct study guesses;               /* the sensitivity study; without arms if it is turned off */
  struct study_result asked, guessed; /* `guessed` repeats the first seeds of `asked` */
  char version[64];                   /* of the program that ran merged shards; otherwise empty */
  char rules[RELEASE_NAME_SIZE];      /* the release whose rules the trials ran under */
  bool has_gaps;                      /* a job died, so trials may be missing anywhere */
  enum guess_set guess_set;
  const struct verdict *verdict;  /* of the study's question, or NULL; not owned */
  struct trial_account *accounts; /* one for each arm, or NULL */
  struct string_list cautions;    /* of study_cautions_find() */
};

/* Initializes empty findings.  They contain pointers to themselves and must not be moved.  Returns
 * false if memory runs out; free them in both cases. */
bool findings_open(struct findings *findings, const struct study *study, uint64_t seed,
                   bool with_guesses);

/* The same for the trials of a shard, which an earlier version may have written. */
bool findings_open_with(struct findings *findings, const struct study *study, uint64_t seed,
                        enum guess_set set);

/* Runs the study, then the sensitivity study.  See study_run(). */
bool findings_run(struct findings *findings, const struct study_trials *trials,
                  const struct study_progress *progress, char *error, size_t room);

/* Moves trials of the same study, with the next seeds, from `more` to `findings`.  Returns false if
 * memory runs out. */
bool findings_append(struct findings *findings, struct findings *more);

/* After an interruption, keeps only the trials that every arm has run. */
void findings_cut(struct findings *findings);

/* Whether the study has a question, and enough trials were completed to answer it. */
bool findings_allow_verdict(const struct findings *findings);

/* The account of an arm; it is empty if no trial was run again. */
const struct trial_account *findings_account(const struct findings *findings, size_t arm);

/* Counts the failed trials of all arms, including sensitivity trials. */
size_t findings_failure_count(const struct findings *findings);

/* Returns one of them, and sets `study` to the study that its arm belongs to. */
const struct failed_trial *findings_failure(const struct findings *findings, size_t index,
                                            const struct study **study);

/* Whether a trial has failed, except by a line that only the sensitivity check has made invalid. */
bool findings_are_partial(const struct findings *findings);

void findings_free(struct findings *findings);

#endif
