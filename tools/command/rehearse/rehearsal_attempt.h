#ifndef TOOLS_COMMAND_REHEARSE_REHEARSAL_ATTEMPT_H
#define TOOLS_COMMAND_REHEARSE_REHEARSAL_ATTEMPT_H
/* All that a run has shown before it gets its verdict, and how a job passes that to its parent. */
#include "tools/command/rehearse/rehearsal_stage.h"
#include <stdio.h>

struct rehearsal_attempt {
  int result; /* the exit code of a rehearsal that ends with this run, or EXIT_AS_EXPECTED */
  uint64_t nanoseconds;
  bool aims_at_last; /* as in the set-up that has led to `outcome` */
  struct rehearsal_outcome outcome;
  /* Only from a job: what it has met for the summary, also in an outcome that was replaced */
  struct gap_record gaps;
  struct string_list not_found;
};

/* Returns false on failure. */
bool rehearsal_attempt_write(struct rehearsal_attempt *attempt, FILE *file);

/* The writer must be a fork of this process, so that pointers to constants and to the healthy run
 * stay valid. Returns false on failure. Free the attempt in both cases. */
bool rehearsal_attempt_read(struct rehearsal_attempt *attempt, FILE *file);

void rehearsal_attempt_free(struct rehearsal_attempt *attempt);

#endif
