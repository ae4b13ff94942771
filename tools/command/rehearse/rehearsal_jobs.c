#include "tools/command/rehearse/rehearsal_jobs.h"

#ifndef _WIN32
#include "tools/command/rehearse/rehearsal_worker.h"
#include "tools/command/remote/command_remains.h"
#include "tools/command/subcommands.h"
#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>
#include <uv.h>

enum { JOB_LOOK_MILLISECONDS = 20 };

/* The file has no name, so nothing can leave it behind. No command inherits it. */
static FILE *open_job_file(void) {
  FILE *file = tmpfile();
  if (file != NULL)
    (void)fcntl(fileno(file), F_SETFD, FD_CLOEXEC);
  return file;
}

static void close_job_files(struct rehearsal_job *job) {
  if (job->attempt != NULL)
    (void)fclose(job->attempt);
  if (job->errors != NULL)
    (void)fclose(job->errors);
  job->attempt = job->errors = NULL;
}

/* Runs in the job, and returns its exit code. */
static int work_as_job(const struct rehearsal_jobs *jobs, enum rehearsal_run run) {
  const struct rehearsal_job *job = &jobs->of_run[run];
  struct rehearsal_attempt attempt = {.result = EXIT_UNUSABLE};
  if (dup2(fileno(job->errors), STDERR_FILENO) < 0 || uv_loop_fork(uv_default_loop()) != 0)
    return EXIT_UNUSABLE;
#ifdef __linux__
  command_remains_begin(false); /* a fork does not inherit it */
#endif
  if (script_sandbox_separate(jobs->sandbox))
    jobs->attempt(jobs->context, run, &attempt);
  script_sandbox_close(jobs->sandbox);
  return rehearsal_attempt_write(&attempt, job->attempt) ? EXIT_AS_EXPECTED : EXIT_UNUSABLE;
}

static bool start_rehearsal_job(struct rehearsal_jobs *jobs, enum rehearsal_run run) {
  struct rehearsal_job *job = &jobs->of_run[run];
  job->attempt = open_job_file();
  job->errors = open_job_file();
  bool can_start =
      job->attempt != NULL && job->errors != NULL && script_sandbox_prepare_forks(jobs->sandbox);
  job->process = can_start ? rehearsal_worker_fork() : -1;
  if (job->process == 0)
    _exit(work_as_job(jobs, run));
  if (job->process < 0) {
    close_job_files(job);
    return false;
  }
  job->state = REHEARSAL_JOB_RUNNING;
  return true;
}

/* Notes the jobs that have ended, and starts others in their place. Returns how many run now. */
static size_t tend_jobs(struct rehearsal_jobs *jobs) {
  size_t running = 0;
  for (struct rehearsal_job *job = jobs->of_run; job < jobs->of_run + REHEARSAL_RUN_COUNT; job++) {
    if (job->state == REHEARSAL_JOB_RUNNING && waitpid(job->process, &job->status, WNOHANG) != 0)
      job->state = REHEARSAL_JOB_ENDED;
    running += job->state == REHEARSAL_JOB_RUNNING;
  }
  for (enum rehearsal_run run = 0; run < REHEARSAL_RUN_COUNT && running < jobs->most; run++) {
    if (jobs->of_run[run].state != REHEARSAL_JOB_WANTED)
      continue;
    if (!start_rehearsal_job(jobs, run))
      break;
    running++;
  }
  return running;
}

static void collect_job(struct rehearsal_job *job, enum rehearsal_run run,
                        struct rehearsal_attempt *attempt) {
  rewind(job->errors);
  for (int byte = 0; (byte = getc(job->errors)) != EOF;)
    (void)putc(byte, stderr);
  rewind(job->attempt);
  if (WIFSIGNALED(job->status))
    attempt->result = complain("rehearse: the job of the run %s was killed by signal %d",
                               rehearsal_run_name(run), WTERMSIG(job->status));
  else if (job->status != 0 || !rehearsal_attempt_read(attempt, job->attempt))
    attempt->result = complain("rehearse: the result of the run %s is lost, because memory or "
                               "space in /tmp ran out",
                               rehearsal_run_name(run));
}

bool rehearsal_jobs_await(struct rehearsal_jobs *jobs, enum rehearsal_run run,
                          struct rehearsal_attempt *attempt) {
  struct rehearsal_job *job = &jobs->of_run[run];
  while (job->state == REHEARSAL_JOB_WANTED || job->state == REHEARSAL_JOB_RUNNING) {
    if (rehearsal_worker_is_interrupted()) {
      attempt->result = EXIT_STOPPED;
      return true;
    }
    /* A run in this process ends all its children, so it must not have a job beside it. */
    if (tend_jobs(jobs) == 0 && job->state == REHEARSAL_JOB_WANTED)
      job->state = REHEARSAL_JOB_NONE;
    else if (job->state != REHEARSAL_JOB_ENDED)
      uv_sleep(JOB_LOOK_MILLISECONDS);
  }
  if (job->state == REHEARSAL_JOB_ENDED)
    collect_job(job, run, attempt);
  return job->state == REHEARSAL_JOB_ENDED;
}

void rehearsal_jobs_end(struct rehearsal_jobs *jobs) {
  struct rehearsal_job *const end = jobs->of_run + REHEARSAL_RUN_COUNT;
  for (const struct rehearsal_job *job = jobs->of_run; job < end; job++)
    if (job->state == REHEARSAL_JOB_RUNNING)
      (void)kill(job->process, SIGTERM);
  for (struct rehearsal_job *job = jobs->of_run; job < end; job++) {
    if (job->state == REHEARSAL_JOB_RUNNING)
      (void)waitpid(job->process, NULL, 0);
    close_job_files(job);
    job->state = REHEARSAL_JOB_NONE;
  }
#ifdef __linux__
  if (jobs->most > 0)
    (void)command_remains_remove(0); /* those of a job that was killed */
#endif
}
#endif
