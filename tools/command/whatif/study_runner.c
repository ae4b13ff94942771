#include "tools/command/whatif/study_runner.h"
#include "sim/planning/whatif/shard.h"
#include "sim/requests/world.h"
#include "sim/scenario/language/other_release.h"
#include "tools/command/common/options.h"
#include "tools/command/common/temporary_folder.h"
#include "tools/command/subcommands.h"
#include "tools/command/whatif/study_folder.h"
#include "tools/command/whatif/study_jobs.h"
#include "tools/command/whatif/study_precision.h"
#include "tools/command/whatif/study_progress.h"
#include "tools/command/whatif/study_report.h"
#include "tools/command/whatif/trial_guard.h"
#include <stdio.h>
#include <stdlib.h>

enum {
  TRIALS_OF_A_JOB = 50, /* minimum, because each job has to build the cluster first */
  RUNNER_ERROR_SIZE = 1024
};

/* `merged` owns the study if it was read from shards. */
struct run {
  struct study merged;
  struct findings findings;
};

static void free_run(struct run *run) {
  findings_free(&run->findings);
  study_free(&run->merged);
}

/* --- in this process --- */

static int run_here(const struct study_order *order, const struct study *study,
                    const struct study_trials *trials, struct study_progress_line *line,
                    struct run *run) {
  const struct study_progress progress = {.protect = trial_guard_run,
                                          .tell = study_progress_tell,
                                          .stop = study_progress_is_stopped,
                                          .context = line};
  char error[RUNNER_ERROR_SIZE];
  *run = (struct run){0};
  if (!findings_open(&run->findings, study, trials->seed, !order->no_guesses))
    return complain("whatif: out of memory");
  bool ok = findings_run(&run->findings, trials, &progress, error, sizeof error);
  return ok ? EXIT_AS_EXPECTED : complain("%s", error);
}

/* --- parallel jobs --- */

static int merge(const char *const *folders, size_t count, bool partial, struct run *run) {
  char error[RUNNER_ERROR_SIZE];
  return shard_merge(folders, count, partial, &run->merged, &run->findings, error, sizeof error)
             ? EXIT_AS_EXPECTED
             : complain("whatif: %s", error);
}

/* Runs one job per shard, each with a subfolder of `below`, and merges them. */
static int run_parts(const struct study_order *order, const struct study_trials *trials,
                     const char *below, size_t jobs, struct study_progress_line *line,
                     struct run *run) {
  char(*names)[STUDY_PATH_ROOM + 32] = calloc(jobs, sizeof *names);
  const char **folders = calloc(jobs, sizeof *folders);
  if (names == NULL || folders == NULL) {
    free(names);
    free(folders);
    return complain("out of memory");
  }
  for (size_t i = 0; i < jobs; i++) {
    snprintf(names[i], sizeof names[i], "%s/%zu", below, i + 1);
    folders[i] = names[i];
  }
  struct study_jobs_end ended =
      study_jobs_run(&(struct study_jobs){.arguments = order->passed_on,
                                          .argument_count = order->passed_on_count,
                                          .trials = trials->count,
                                          .seed = trials->seed,
                                          .no_guesses = order->no_guesses,
                                          .jobs = jobs,
                                          .folder = below,
                                          .tell = study_progress_tell,
                                          .context = line});
  study_progress_catch_interrupts(); /* libuv has restored the default actions */
  if (ended.stopped)
    study_progress_stop();
  int end = ended.refused ? EXIT_UNUSABLE : merge(folders, jobs, ended.stopped || ended.died, run);
  run->findings.has_gaps = ended.died;
  for (size_t i = 0; i < jobs; i++)
    study_folder_remove_part(folders[i]);
  free(names);
  free(folders);
  return end;
}

/* A database gets one job by default, because it could change between the reads of several jobs. */
static size_t jobs_worth(const struct study_order *order, const struct study *study,
                         size_t trials) {
  size_t worth = study->database != NULL ? 1 : trials / TRIALS_OF_A_JOB;
  size_t jobs = option_count_jobs(order->jobs, worth);
  return jobs < trials ? jobs : trials;
}

static int run_trials(const struct study_order *order, const struct study *study,
                      const struct study_trials *trials, struct study_progress_line *line,
                      struct run *run) {
  size_t jobs = jobs_worth(order, study, trials->count);
  char folder[STUDY_PATH_ROOM];
  *run = (struct run){0};
  if (jobs <= 1 || study_progress_is_stopped(NULL) ||
      temporary_folder_make(NULL, "wsfcsim", folder) != 0)
    return run_here(order, study, trials, line, run);
  int end = run_parts(order, trials, folder, jobs, line, run);
  run->findings.study = run->findings.asked.study = study; /* the copy's folder is gone */
  study_folder_remove(folder);
  return end;
}

/* --- --precision --- */

static int run_more(const struct study_order *order, const struct study *study,
                    struct study_progress_line *line, struct run *run) {
  struct study_order again = *order;
  struct run more;
  size_t before = run->findings.asked.trials;
  const struct study_trials trials = {
      .count = study_precision_next(before) - before, .seed = order->seed + before, .shards = 1};
  again.no_guesses = true;
  int end = run_trials(&again, study, &trials, line, &more);
  if (end == EXIT_AS_EXPECTED) {
    findings_cut(&more.findings);
    if (!findings_append(&run->findings, &more.findings))
      end = complain("whatif: out of memory");
  }
  free_run(&more);
  return end;
}

static int run_until_precise(const struct study_order *order, const struct study *study,
                             struct study_progress_line *line, struct run *run) {
  const struct study_trials first = {
      .count = study_precision_next(0), .seed = order->seed, .shards = 1};
  int end = run_trials(order, study, &first, line, run);
  while (end == EXIT_AS_EXPECTED && !study_progress_is_stopped(NULL) &&
         !study_precision_is_reached(&run->findings, order->precision) &&
         study_precision_next(run->findings.asked.trials) > run->findings.asked.trials)
    end = run_more(order, study, line, run);
  return end;
}

/* --- entry points --- */

static int run_shard(const struct study_order *order, const struct study *study,
                     struct study_trials *trials, struct study_progress_line *line) {
  struct run run;
  if (order->shards > trials->count)
    return complain("whatif: --shard: there are only %zu trials", trials->count);
  trials->shard = (size_t)order->shard - 1;
  trials->shards = (size_t)order->shards;
  int end = run_here(order, study, trials, line, &run);
  /* An interrupted shard is written too; the merge detects the missing trials. */
  if (end == EXIT_AS_EXPECTED)
    end = study_folder_write_part(order->out, &run.findings, trials);
  if (end == EXIT_AS_EXPECTED)
    end = study_report_failures(order, &run.findings, 0);
  free_run(&run);
  return end != EXIT_UNUSABLE && study_progress_is_stopped(NULL) ? EXIT_STOPPED : end;
}

int study_runner_run(const struct study_order *order, const struct study *study) {
  struct study_trials trials = {.seed = order->seed, .shards = 1};
  struct study_progress_line line;
  struct run run;
  trials.count = study_trial_count(study, order->trials);
  if (order->out != NULL &&
      study_folder_check(order->out, (size_t)order->shard) != EXIT_AS_EXPECTED)
    return EXIT_UNUSABLE;
  study_progress_begin(&line, order->shards > 0);
  if (order->shards > 0)
    return run_shard(order, study, &trials, &line);
  if (order->precision > 0 && !study_precision_is_possible(study))
    return EXIT_UNUSABLE;
  int end = order->precision > 0 ? run_until_precise(order, study, &line, &run)
                                 : run_trials(order, study, &trials, &line, &run);
  if (end == EXIT_AS_EXPECTED)
    end = study_report(order, study, &run.findings);
  free_run(&run);
  return end;
}

/* The processes that ran the shards have given no note about their study. */
static void tell_rules_of_shards(const struct run *run) {
  struct text note = {0};
  if (other_release_note(run->findings.rules, &note) ||
      other_release_note_of_file(&run->merged.file, &note))
    (void)complain("whatif: note: the shards keep their stored figures; their study was %s",
                   text_get(&note));
  text_free(&note);
}

int study_runner_merge(const struct study_order *order, const char *const *folders, size_t count) {
  struct run run = {0};
  int end = merge(folders, count, false, &run);
  if (end == EXIT_AS_EXPECTED)
    tell_rules_of_shards(&run);
  if (end == EXIT_AS_EXPECTED && order->out != NULL)
    end = study_folder_check(order->out, 0);
  if (end == EXIT_AS_EXPECTED)
    end = study_report(order, &run.merged, &run.findings);
  free_run(&run);
  return end;
}

/* --- a part of a larger report --- */

/* The study exists only in memory, so the jobs read a copy of it in `folder`. */
static int run_copy(const struct study_order *order, const struct findings *findings,
                    const struct study_trials *trials, const char *folder,
                    struct study_progress_line *line, struct run *run) {
  char path[STUDY_PATH_ROOM + 32];
  char *arguments[] = {path};
  struct study_order of_copy = {.passed_on = arguments, .passed_on_count = 1, .no_guesses = true};
  (void)snprintf(path, sizeof path, "%s/%s", folder, shard_files[SHARD_STUDY]);
  int end = study_folder_write_study(path, findings);
  if (end == EXIT_AS_EXPECTED)
    end = run_parts(&of_copy, trials, folder, jobs_worth(order, findings->study, trials->count),
                    line, run);
  study_folder_remove_part(folder);
  return end;
}

bool study_runner_share(const void *runner, struct findings *findings,
                        const struct study_trials *trials, const struct study_progress *progress,
                        char *error, size_t room) {
  const struct study *study = findings->study;
  struct run run = {0};
  char folder[STUDY_PATH_ROOM];
  if (jobs_worth(runner, study, trials->count) <= 1 || study_progress_is_stopped(NULL) ||
      temporary_folder_make(NULL, "wsfcsim", folder) != 0)
    return findings_run(findings, trials, progress, error, room);
  bool ok = run_copy(runner, findings, trials, folder, progress->context, &run) == EXIT_AS_EXPECTED;
  if (ok) {
    findings->asked = run.findings.asked;
    findings->asked.study = study;
    findings->has_gaps = run.findings.has_gaps;
    run.findings.asked = (struct study_result){0};
  } else {
    (void)snprintf(error, room, "the jobs could not run the trials");
  }
  free_run(&run);
  return ok;
}
