#ifndef TOOLS_COMMAND_WHATIF_STUDY_RUNNER_H
#define TOOLS_COMMAND_WHATIF_STUDY_RUNNER_H
/* Runs the trials of a study, in this process or side by side, and says what came of them. */
#include "sim/whatif/study.h"

struct study_order {
  char **passed_on; /* arguments that say what the study is: processes of their own get them, too */
  int passed_on_count;
  const char *out;  /* a folder; NULL: none */
  uint64_t trials;  /* 0: as many as the study needs */
  double precision; /* of the headline, in percentage points; 0: as many trials as were said */
  uint64_t seed;
  bool replays;
  uint64_t replayed;      /* the number of the trial that is shown again */
  uint64_t shard, shards; /* from 1; 0: not a part */
  uint64_t jobs;          /* 0: as many as there are processors, where it is worth it */
  bool no_guesses;        /* half and double of what was guessed are not tried */
};

/* Both give an exit code. */
int study_runner_run(const struct study_order *order, const struct study *study);
int study_runner_merge(const struct study_order *order, const char *const *folders, size_t count);

#endif
