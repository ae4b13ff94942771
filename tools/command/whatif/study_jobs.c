#include "tools/command/whatif/study_jobs.h"
#include "sim/text/text.h"
#include "tools/command/subcommands.h"
#include "tools/command/whatif/study_progress.h"
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

enum { PATH_ROOM = 4096, LINE_ROOM = 256 };

struct job {
  const struct study_jobs *of;
  struct job *first; /* the array of all jobs */
  uv_process_t process;
  uv_pipe_t output, errors;
  char line[LINE_ROOM]; /* incomplete line of output */
  size_t used, done, all;
  struct study_jobs_end *end; /* shared by all jobs */
};

static void take_line(struct job *job) {
  const struct study_jobs *jobs = job->of;
  size_t done = 0, all = 0;
  if (sscanf(job->line, STUDY_PROGRESS_OF_PART, &job->done, &job->all) != 2 || jobs->tell == NULL)
    return;
  for (size_t i = 0; i < jobs->jobs; i++) {
    done += job->first[i].done;
    all += job->first[i].all;
  }
  jobs->tell(jobs->context, done, all);
}

static void make_room(uv_handle_t *handle, size_t wanted, uv_buf_t *buffer) {
  static char room[4096]; /* one is read at a time */
  (void)handle;
  (void)wanted;
  *buffer = uv_buf_init(room, sizeof room);
}

static void read_output(uv_stream_t *stream, ssize_t size, const uv_buf_t *buffer) {
  struct job *job = stream->data;
  if (size < 0)
    uv_close((uv_handle_t *)stream, NULL);
  for (ssize_t i = 0; i < size; i++) {
    if (job->used < LINE_ROOM - 1)
      job->line[job->used++] = buffer->base[i];
    if (buffer->base[i] != '\n')
      continue;
    job->line[job->used] = '\0';
    job->used = 0;
    take_line(job);
  }
}

/* Error output printed so far.  All jobs report the same mistake in a study; it is shown once. */
static struct text said;

static void read_errors(uv_stream_t *stream, ssize_t size, const uv_buf_t *buffer) {
  if (size < 0) {
    uv_close((uv_handle_t *)stream, NULL);
    return;
  }
  struct text piece = {0};
  text_add_n(&piece, buffer->base, (size_t)size);
  if (strstr(text_get(&said), text_get(&piece)) == NULL) {
    fputs(text_get(&piece), stderr);
    text_add(&said, text_get(&piece));
  }
  text_free(&piece);
}

static void stop_all(struct job *first) {
  first->end->stopped = true;
  for (size_t i = 0; i < first->of->jobs; i++)
    if (uv_is_active((const uv_handle_t *)&first[i].process))
      (void)uv_process_kill(&first[i].process, SIGINT);
}

static const char *signal_name(int number) {
  static const struct {
    int number;
    const char *name;
  } names[] = {{SIGKILL, " (SIGKILL)"}, {SIGABRT, " (SIGABRT)"}, {SIGSEGV, " (SIGSEGV)"},
               {SIGFPE, " (SIGFPE)"},   {SIGILL, " (SIGILL)"},   {SIGHUP, " (SIGHUP)"}};
  for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
    if (names[i].number == number)
      return names[i].name;
  return "";
}

static void end_job(uv_process_t *process, int64_t status, int signal) {
  struct job *job = process->data;
  size_t number = (size_t)(job - job->first) + 1;
  uv_close((uv_handle_t *)process, NULL);
  if (signal == SIGINT || signal == SIGTERM || status == EXIT_STOPPED) {
    if (!job->end->stopped)
      stop_all(job->first);
  } else if (signal != 0) {
    job->end->died = true;
    (void)complain("whatif: job %zu of %zu was killed by signal %d%s; its trials are missing",
                   number, job->of->jobs, signal, signal_name(signal));
  } else if (status == EXIT_UNUSABLE) {
    job->end->refused = true;
  } else if (status != EXIT_AS_EXPECTED && status != EXIT_PARTIAL) {
    job->end->died = true;
    (void)complain("whatif: job %zu of %zu ended with exit code %" PRId64, number, job->of->jobs,
                   status);
  }
}

static int start(uv_loop_t *loop, struct job *job, const char *program, size_t number) {
  const struct study_jobs *jobs = job->of;
  char part[64], trials[24], seed[24], folder[PATH_ROOM];
  char **arguments = calloc((size_t)jobs->argument_count + 12, sizeof *arguments);
  if (arguments == NULL)
    return UV_ENOMEM;
  snprintf(part, sizeof part, "%zu/%zu", number + 1, jobs->jobs);
  snprintf(folder, sizeof folder, "%s/%zu", jobs->folder, number + 1);
  snprintf(trials, sizeof trials, "%zu", jobs->trials);
  snprintf(seed, sizeof seed, "%" PRIu64, jobs->seed);
  char *const more[] = {"--shard", part,       "--out",
                        folder,    "--trials", trials,
                        "--seed",  seed,       jobs->no_guesses ? "--no-guesses" : NULL};
  arguments[0] = (char *)program;
  arguments[1] = "whatif";
  memcpy(arguments + 2, jobs->arguments, (size_t)jobs->argument_count * sizeof *arguments);
  memcpy(arguments + 2 + jobs->argument_count, more, sizeof more);
  uv_stdio_container_t streams[] = {
      {.flags = UV_IGNORE},
      {.flags = UV_CREATE_PIPE | UV_WRITABLE_PIPE, .data.stream = (uv_stream_t *)&job->output},
      {.flags = UV_CREATE_PIPE | UV_WRITABLE_PIPE, .data.stream = (uv_stream_t *)&job->errors}};
  uv_process_options_t options = {
      .exit_cb = end_job, .file = program, .args = arguments, .stdio_count = 3, .stdio = streams};
  (void)uv_pipe_init(loop, &job->output, 0);
  (void)uv_pipe_init(loop, &job->errors, 0);
  job->process.data = job->output.data = job;
  int result = uv_spawn(loop, &job->process, &options);
  if (result == 0)
    result = uv_read_start((uv_stream_t *)&job->output, make_room, read_output);
  else
    uv_close((uv_handle_t *)&job->output, NULL);
  if (result == 0)
    result = uv_read_start((uv_stream_t *)&job->errors, make_room, read_errors);
  else
    uv_close((uv_handle_t *)&job->errors, NULL);
  free(arguments);
  return result;
}

/* The jobs do not receive a signal that was sent to this process alone. */
static void interrupt_all(uv_signal_t *signal, int number) {
  (void)number;
  stop_all(signal->data);
}

static void watch_signal(uv_loop_t *loop, uv_signal_t *watcher, int number, struct job *all) {
  (void)uv_signal_init(loop, watcher);
  watcher->data = all;
  (void)uv_signal_start(watcher, interrupt_all, number);
  uv_unref((uv_handle_t *)watcher);
}

struct study_jobs_end study_jobs_run(const struct study_jobs *jobs) {
  char program[PATH_ROOM];
  size_t size = sizeof program;
  uv_loop_t loop;
  uv_signal_t interruption, termination;
  struct study_jobs_end end = {0};
  struct job *all = calloc(jobs->jobs, sizeof *all);
  int result = all == NULL ? UV_ENOMEM : uv_exepath(program, &size);
  if (result == 0)
    result = uv_loop_init(&loop);
  if (result == 0) {
    watch_signal(&loop, &interruption, SIGINT, all);
    watch_signal(&loop, &termination, SIGTERM, all);
    for (size_t i = 0; i < jobs->jobs && result == 0; i++) {
      all[i] = (struct job){.of = jobs, .first = all, .end = &end};
      result = start(&loop, &all[i], program, i);
    }
    if (result != 0 || study_progress_is_stopped(NULL))
      stop_all(all);
    (void)uv_run(&loop, UV_RUN_DEFAULT);
    uv_close((uv_handle_t *)&interruption, NULL);
    uv_close((uv_handle_t *)&termination, NULL);
    (void)uv_run(&loop, UV_RUN_DEFAULT);
    (void)uv_loop_close(&loop);
  }
  free(all);
  text_free(&said);
  if (result != 0) {
    end.refused = true;
    (void)complain("whatif: cannot start a job: %s", uv_strerror(result));
  }
  return end;
}
