#ifndef TOOLS_COMMAND_WHATIF_STUDY_RUNNER_H
#define TOOLS_COMMAND_WHATIF_STUDY_RUNNER_H
/* Runs a study, in this process or in parallel jobs, and reports its results. */
#include "sim/planning/whatif/findings.h"
#include "sim/text/string_list.h"

struct study_order {
  char **passed_on; /* arguments that define the study, for jobs and replay commands */
  int passed_on_count;
  const char *const *files; /* the operands */
  size_t file_count;
  struct string_list namesakes; /* clusters to ask about in turn, as in estate.clusters */
  struct text notes;            /* how the files were read, for the report */
  const char *out;              /* a folder; NULL: none */
  uint64_t trials;              /* 0: the default for the study */
  double precision;             /* target in percentage points; 0: a fixed number of trials */
  uint64_t seed;
  bool replays;
  uint64_t replayed;      /* the trial to replay */
  uint64_t shard, shards; /* from 1; 0 without --shard */
  uint64_t jobs;          /* 0: up to one per processor */
  bool no_guesses;        /* skip the sensitivity trials */
  bool check;             /* a negative verdict gives EXIT_DIFFERENCE */
};

/* Both return an exit code. */
int study_runner_run(const struct study_order *order, const struct study *study);
int study_runner_merge(const struct study_order *order, const char *const *folders, size_t count);

/* Does what findings_run() does without a sensitivity check, with the jobs of the study_order in
 * `runner`.  The study has a built cluster, and the context of `progress` is a study_progress_line.
 */
bool study_runner_share(const void *runner, struct findings *findings,
                        const struct study_trials *trials, const struct study_progress *progress,
                        char *error, size_t room);

#endif
