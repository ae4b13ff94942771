#ifndef TOOLS_COMMAND_REHEARSE_REHEARSAL_JOBS_H
#define TOOLS_COMMAND_REHEARSE_REHEARSAL_JOBS_H
/* Carries out runs side by side. A job is a fork of the worker, with one run and its own sandbox.
 * It shows nothing itself, so the worker can judge and print the runs in their usual order. */
#include "sim/testing/rehearsal/rehearsal_setup.h"
#include "tools/command/rehearse/rehearsal_attempt.h"

enum rehearsal_job_state {
  REHEARSAL_JOB_NONE,
  REHEARSAL_JOB_WANTED, /* set by the owner */
  REHEARSAL_JOB_RUNNING,
  REHEARSAL_JOB_ENDED
};

struct rehearsal_job {
  enum rehearsal_job_state state;
  int process, status; /* as from waitpid() */
  FILE *attempt, *errors;
};

/* Zero means that no run has a job. */
struct rehearsal_jobs {
  size_t most; /* at a time */
  struct script_sandbox *sandbox;
  void (*attempt)(void *context, enum rehearsal_run run, struct rehearsal_attempt *attempt);
  void *context;
  struct rehearsal_job of_run[REHEARSAL_RUN_COUNT];
};

/* Starts the wanted jobs in their order, until that of `run` has ended or the rehearsal is
 * interrupted. Then prints that job's errors, and fills `attempt`. Returns false if the run has no
 * job or none could be started; the caller must then carry it out itself. */
bool rehearsal_jobs_await(struct rehearsal_jobs *jobs, enum rehearsal_run run,
                          struct rehearsal_attempt *attempt);

/* Interrupts the jobs that were not awaited, and waits until they have removed their files. */
void rehearsal_jobs_end(struct rehearsal_jobs *jobs);

#endif
