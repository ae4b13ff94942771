#include "tools/command/remote/host_process.h"

#ifdef __linux__
#include "sim/pace/pace.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/host_session.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>
#include <uv.h>

enum {
  STREAM_COUNT = 3,
  PIPE_COUNT = SESSION_DESCRIPTOR_COUNT,
  SIGNAL_COUNT = 3,
  PROCESS_EXIT_SIGNAL = 128
};

/* The command gets pipes, and never the caller's descriptors: through /proc it could open the files
 * or the terminal behind those. A full pipe stops it, so its output needs no other buffer. */
struct relay {
  uv_thread_t thread;
  int from, to;
};

/* Static, because some threads outlive the call. */
static struct {
  struct remote_host host;
  struct host_outcome outcome;
  uv_process_t child;
  uv_signal_t signals[SIGNAL_COUNT];
  uv_async_t host_stopped, reader_gone;
  struct relay relays[STREAM_COUNT];
  int lifeline;
  uv_thread_t host_watcher, lifeline_watcher;
  uv_sem_t host_has_stopped; /* posted once, by the watcher */
} running;

/* --- streams --- */

/* The caller's descriptors may be non-blocking. */
static bool can_retry(int descriptor, short event) {
  if (errno == EAGAIN)
    (void)poll(&(struct pollfd){.fd = descriptor, .events = event}, 1, -1);
  return errno == EAGAIN || errno == EINTR;
}

static bool write_all(int descriptor, const char *bytes, size_t size) {
  while (size > 0) {
    ssize_t written = write(descriptor, bytes, size);
    if (written < 0 && !can_retry(descriptor, POLLOUT))
      return false;
    bytes += written > 0 ? written : 0;
    size -= written > 0 ? (size_t)written : 0;
  }
  return true;
}

static void relay_stream(void *context) {
  const struct relay *relay = context;
  char bytes[1 << 16];
  bool is_read = true;
  for (ssize_t count = 1; is_read && count != 0;) {
    count = read(relay->from, bytes, sizeof bytes);
    if (count < 0 && !can_retry(relay->from, POLLIN))
      break;
    is_read = count <= 0 || write_all(relay->to, bytes, (size_t)count);
  }
  if (relay->from == STDIN_FILENO)
    (void)close(relay->to);
  else if (!is_read)
    (void)uv_async_send(&running.reader_gone);
}

/* --- ending the command --- */

static void end_command(struct host_outcome outcome) {
  if (running.outcome.end == HOST_COMMAND_EXITED)
    running.outcome = outcome;
  (void)kill(-running.child.pid, SIGKILL);
}

static void on_signal(uv_signal_t *handle, int number) {
  (void)handle;
  end_command((struct host_outcome){HOST_COMMAND_INTERRUPTED, number});
}

static void on_reader_gone(uv_async_t *handle) {
  (void)handle;
  on_signal(NULL, SIGPIPE);
}

static void on_host_stopped(uv_async_t *handle) {
  (void)handle;
  end_command((struct host_outcome){.end = HOST_COMMAND_LOST});
}

static void watch_host(void *context) {
  (void)context;
  remote_host_await_stop(&running.host);
  uv_sem_post(&running.host_has_stopped);
  (void)uv_async_send(&running.host_stopped);
}

/* A keeper watches the host too, and can kill its PowerShell before our own watcher has heard why.
 */
static bool was_killed_with_host(void) {
  enum { PAUSES = 200, PAUSE_MILLISECONDS = 10 };
  if (running.outcome.end != HOST_COMMAND_EXITED ||
      running.outcome.code != PROCESS_EXIT_SIGNAL + SIGKILL)
    return false;
  for (int i = 0; i < PAUSES; i++) {
    if (uv_sem_trywait(&running.host_has_stopped) == 0)
      return true;
    uv_sleep(PAUSE_MILLISECONDS);
  }
  return false;
}

static void watch_lifeline(void *context) {
  char nothing = 0;
  (void)context;
  while (read(running.lifeline, &nothing, 1) < 0 && can_retry(running.lifeline, POLLIN))
    continue;
  (void)uv_async_send(&running.reader_gone);
}

static void on_exit_of_child(uv_process_t *child, int64_t status, int number) {
  end_command((struct host_outcome){HOST_COMMAND_EXITED,
                                    number != 0 ? PROCESS_EXIT_SIGNAL + number : (long)status});
  uv_stop(child->loop);
}

/* The first process of a sandbox outlives bwrap, and ends only after all the others. It would stay
 * as a zombie in a container whose first process reaps none. */
static void reap_group(void) {
  while (waitpid(-running.child.pid, NULL, 0) > 0 || errno == EINTR)
    continue;
}

static void read_report(int descriptor) {
  char report[64] = "", *end = NULL;
  const char *code = report + strlen(SESSION_STARTED);
  (void)fcntl(descriptor, F_SETFL, O_NONBLOCK);
  if (read(descriptor, report, sizeof report - 1) < (ssize_t)strlen(SESSION_STARTED))
    running.outcome.end = HOST_COMMAND_NOT_STARTED;
  long reported = strtol(code, &end, 10);
  if (end != code)
    running.outcome.code = reported;
}

/* --- starting it --- */

void host_process_stop_inheritance(void) {
  struct string_list descriptors = {0};
  uv_disable_stdio_inheritance();
  (void)folder_list("/proc/self/fd", &descriptors);
  for (const char *path = NULL; (path = string_list_next(&descriptors, path)) != NULL;)
    (void)fcntl((int)strtol(path_base_name(path), NULL, 10), F_SETFD, FD_CLOEXEC);
  string_list_free(&descriptors);
}

static bool errors_join_output(void) {
  struct stat output, errors;
  return fstat(STDOUT_FILENO, &output) == 0 && fstat(STDERR_FILENO, &errors) == 0 &&
         output.st_dev == errors.st_dev && output.st_ino == errors.st_ino;
}

/* `own` receives this process's end of each pipe. */
static bool spawn(uv_loop_t *loop, const struct host_launch *launch, int own[PIPE_COUNT]) {
  uv_stdio_container_t streams[PIPE_COUNT + 1] = {
      [SESSION_CHANNEL_DESCRIPTOR] = {.flags = UV_INHERIT_FD, .data.fd = launch->channel}};
  int stream_count = PIPE_COUNT + (launch->channel >= 0);
  for (int i = 0; i < PIPE_COUNT; i++) {
    int ends[2];
    if (pipe2(ends, O_CLOEXEC) != 0)
      return false;
    own[i] = ends[i == STDIN_FILENO];
    streams[i] = (uv_stdio_container_t){.flags = UV_INHERIT_FD, .data.fd = ends[i != STDIN_FILENO]};
  }
  /* Two relays to one file or terminal would change the order of the lines. */
  if (errors_join_output() &&
      dup3(streams[STDOUT_FILENO].data.fd, streams[STDERR_FILENO].data.fd, O_CLOEXEC) < 0)
    return false;
  char **arguments = string_list_vector(&launch->arguments),
       **environment = string_list_vector(&launch->environment);
  const uv_process_options_t options = {.exit_cb = on_exit_of_child,
                                        .file = text_get(&launch->arguments.items),
                                        .args = arguments,
                                        .env = environment,
                                        .flags = UV_PROCESS_DETACHED,
                                        .stdio_count = stream_count,
                                        .stdio = streams};
  host_process_stop_inheritance();
  (void)prctl(PR_SET_CHILD_SUBREAPER, 1);
  bool started =
      arguments != NULL && environment != NULL && uv_spawn(loop, &running.child, &options) == 0;
  for (int i = 0; i < stream_count; i++)
    (void)close(streams[i].data.fd);
  free(arguments);
  free(environment);
  return started;
}

static bool start_threads(const int own[PIPE_COUNT]) {
  for (int i = 0; i < STREAM_COUNT; i++) {
    struct relay *relay = &running.relays[i];
    relay->from = i == STDIN_FILENO ? i : own[i];
    relay->to = i == STDIN_FILENO ? own[i] : i;
    if (uv_thread_create(&relay->thread, relay_stream, relay) != 0)
      return false;
  }
  return uv_thread_create(&running.host_watcher, watch_host, NULL) == 0 &&
         (running.lifeline < 0 ||
          uv_thread_create(&running.lifeline_watcher, watch_lifeline, NULL) == 0);
}

struct host_outcome host_process_run(const struct remote_host *host,
                                     const struct host_launch *launch) {
  static const int numbers[SIGNAL_COUNT] = {SIGINT, SIGTERM, SIGHUP};
  uv_loop_t *loop = uv_default_loop();
  int own[PIPE_COUNT];
  running.host = *host;
  running.lifeline = launch->lifeline;
  (void)signal(SIGPIPE, SIG_IGN);
  (void)signal(SIGTTIN, SIG_IGN); /* in the background of a terminal, the command has no input */
  if (loop == NULL || uv_sem_init(&running.host_has_stopped, 0) != 0 ||
      uv_async_init(loop, &running.host_stopped, on_host_stopped) != 0 ||
      uv_async_init(loop, &running.reader_gone, on_reader_gone) != 0 || !spawn(loop, launch, own))
    return (struct host_outcome){.end = HOST_COMMAND_NOT_STARTED};
  for (int i = 0; i < SIGNAL_COUNT; i++)
    if (uv_signal_init(loop, &running.signals[i]) == 0 &&
        (numbers[i] != SIGHUP || !pace_hang_up_is_ignored()))
      (void)uv_signal_start(&running.signals[i], on_signal, numbers[i]);
  bool relays = start_threads(own);
  if (!relays)
    end_command((struct host_outcome){.end = HOST_COMMAND_NOT_STARTED});
  (void)uv_run(loop, UV_RUN_DEFAULT);
  for (int i = 0; i < SIGNAL_COUNT; i++) /* a signal still ends the wait for a slow reader */
    (void)uv_signal_stop(&running.signals[i]);
  reap_group();
  for (int i = STDOUT_FILENO; i < STREAM_COUNT; i++)
    if (relays && running.outcome.end != HOST_COMMAND_INTERRUPTED)
      (void)uv_thread_join(&running.relays[i].thread);
  if (running.outcome.end == HOST_COMMAND_EXITED)
    read_report(own[SESSION_REPORT_DESCRIPTOR]);
  if (launch->channel >= 0 && was_killed_with_host())
    running.outcome = (struct host_outcome){.end = HOST_COMMAND_LOST};
  return running.outcome;
}
#endif
