#ifndef TOOLS_COMMAND_REHEARSE_REHEARSAL_STAGE_H
#define TOOLS_COMMAND_REHEARSE_REHEARSAL_STAGE_H
/* Carries out one run of a rehearsal: a new server, the user's command, and the limits that end a
 * command which does not end by itself. */
#include "sim/scenario/language/gap_record.h"
#include "sim/testing/rehearsal/rehearsal_judge.h"
#include "sim/testing/rehearsal/script_facts.h"
#include "tools/command/rehearse/rehearsal_real_time.h"
#include "tools/command/sandbox/script_sandbox.h"

enum rehearsal_ending {
  ENDING_EXITED,
  ENDING_WAITS,    /* REHEARSAL_WAIT_HOURS of simulated time without a change by the command */
  ENDING_SILENT,   /* REHEARSAL_SILENT_MINUTES of real time without a call */
  ENDING_POLLS,    /* a real minute after its migrations have ended */
  ENDING_TOO_LONG, /* the time limit */
  ENDING_ASKS,
  ENDING_REPLACED_CLUSTER,
  ENDING_INTERRUPTED,
  ENDING_BROKEN /* an error has been printed */
};

enum { REHEARSAL_WAIT_HOURS = 3, REHEARSAL_SILENT_MINUTES = 2 };

/* Only a rehearsal records these rows of differences.def. */
#define REHEARSAL_JOB_GAP      "a host that goes down before a job was awaited"
#define REHEARSAL_SURVIVAL_GAP "going on after the restart of the own computer"

#define REHEARSAL_TASK_GAP     "a scheduled task that never runs"

struct rehearsal_order {
  char **command;
  uint64_t time_limit; /* microseconds on the stopwatch of the run */
  bool shows_output;
  struct gap_record *gaps;               /* receives those of the run */
  struct script_sandbox *sandbox;        /* or NULL */
  const struct real_time *healthy_clock; /* NULL unless `command` preloads libfaketime */
  const char *clock_files[2];            /* of that library, which the sandbox must share */
};

struct rehearsal_outcome {
  struct rehearsal_judge judge; /* its world is gone */
  enum rehearsal_ending ending;
  int exit_code, signal;         /* with ENDING_EXITED; see rehearsed_process.h */
  bool is_repairing;             /* Storage Spaces Direct, when the command ended */
  bool has_failed_move;          /* see rehearsal_moves_met_fault(); false in a healthy run */
  struct text tail;              /* of the command's output */
  struct change_summary changes; /* of a healthy run in the sandbox */
  struct script_facts facts;
  struct real_time clock;
  struct gap_record gaps; /* without those that --allow-gap accepts */
  size_t gaps_before_finding;
  bool precedes_finding[FACT_COUNT];
};

/* Whether one of the rehearsal's limits has ended the command. */
static inline bool rehearsal_was_cut_short(const struct rehearsal_outcome *outcome) {
  return outcome->ending >= ENDING_WAITS && outcome->ending <= ENDING_TOO_LONG;
}

/* Runs the command on a copy of `world`. `healthy` is as for rehearsal_judge_begin(). */
void rehearsal_stage_run(const struct rehearsal_order *order, const struct world *world,
                         const struct rehearsal_judge *healthy, struct rehearsal_outcome *outcome);

void rehearsal_add_gaps(const struct gap_record *from, struct gap_record *to);

void rehearsal_outcome_free(struct rehearsal_outcome *outcome);

#endif
