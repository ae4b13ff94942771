#include "tools/command/serve/serve_loop.h"
#include "sim/pace/pace.h"
#include "sim/testing/server/server_dlls.h"
#include "sim/text/file_identity.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/wsl_guard.h"
#include "tools/command/sandbox/bubblewrap.h"
#include "tools/command/sandbox/sandbox_init.h"
#include "tools/command/subcommands.h"
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#ifndef _WIN32
#include <sys/resource.h>
#endif

/* macOS allows no more than 10,240. */
enum { OPEN_FILES_WANTED = 10240 };

size_t serve_open_files_limit(void) {
#ifndef _WIN32
  struct rlimit limit;
  if (getrlimit(RLIMIT_NOFILE, &limit) == 0 && limit.rlim_cur < OPEN_FILES_WANTED) {
    rlim_t before = limit.rlim_cur;
    limit.rlim_cur = limit.rlim_max < OPEN_FILES_WANTED ? limit.rlim_max : OPEN_FILES_WANTED;
    return (size_t)(setrlimit(RLIMIT_NOFILE, &limit) == 0 ? limit.rlim_cur : before);
  }
#endif
  return OPEN_FILES_WANTED;
}

/* The command keeps its cluster until it has ended.  Ctrl-C at a terminal reaches it anyway, and an
 * interactive command would get it twice. */
static void on_signal(uv_signal_t *handle, int number) {
  struct serve_loop *serving = handle->data;
  if (!serving->child_runs)
    serving->over = true;
  else if (number != SIGINT || uv_guess_handle(0) != UV_TTY)
    (void)uv_process_kill(&serving->child, number);
}

static void on_exit_of_child(uv_process_t *child, int64_t status, int number) {
  struct serve_loop *serving = child->data;
  serving->exit_code = number != 0 ? SIGNAL_EXIT_CODE + number : (int)status;
  serving->child_runs = false;
  serving->over = true;
  if (child->type == UV_PROCESS)
    uv_close((uv_handle_t *)child, NULL);
}

/* Another wsfcsim makes the sandbox, so that the server keeps the user's own namespaces. */
static int spawn_command(struct serve_loop *serving, const char *subcommand) {
  char program[FILE_PATH_SIZE];
  size_t size = sizeof program;
  struct string_list words = {0};
  uv_stdio_container_t streams[3];
  for (int i = 0; i < 3; i++)
    streams[i] = (uv_stdio_container_t){.flags = UV_INHERIT_FD, .data.fd = i};
  int result = serving->confines_command ? uv_exepath(program, &size) : 0;
  if (result != 0)
    return result;
  if (serving->confines_command)
    ADD_WORDS(&words, program, "--as", "sandbox", subcommand);
  bubblewrap_add_words(&words, serving->command);
  const uv_process_options_t options = {.exit_cb = on_exit_of_child,
                                        .file = text_get(&words.items),
                                        .args = string_list_vector(&words),
                                        .stdio_count = 3,
                                        .stdio = streams};
  result = options.args != NULL ? uv_spawn(serving->loop, &serving->child, &options) : UV_ENOMEM;
  free(options.args);
  string_list_free(&words);
  return result;
}

static void start_child(struct serve_loop *serving, const char *subcommand) {
  serving->child.data = serving;
  bool is_pwsh = strcmp(path_base_name(serving->command[0]), "pwsh") == 0;
  int result = is_pwsh ? wsl_guard_export(WSL_GUARD_MANAGEMENT) : 0;
  if (result == 0)
    result = spawn_command(serving, subcommand);
  serving->child_runs = result == 0;
  if (result == 0)
    return;
  (void)complain("%s: %s cannot be started: %s", subcommand, serving->command[0],
                 uv_strerror(result));
  on_exit_of_child(&serving->child, result == UV_ENOENT ? EXIT_NOT_FOUND : EXIT_NOT_EXECUTABLE, 0);
}

void serve_loop_begin(struct serve_loop *serving) {
  static const int numbers[] = {SIGINT, SIGTERM, SIGHUP};
#ifdef SIGPIPE
  (void)signal(SIGPIPE, SIG_IGN);
#endif
  (void)uv_timer_init(serving->loop, &serving->timer);
  for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
    (void)uv_signal_init(serving->loop, &serving->signals[i]);
    serving->signals[i].data = serving;
    if (numbers[i] != SIGHUP || !pace_hang_up_is_ignored())
      (void)uv_signal_start(&serving->signals[i], on_signal, numbers[i]);
  }
}

/* A timer that is already due runs before the loop blocks, so it must end the turn itself. */
static void on_timer(uv_timer_t *timer) {
  uv_stop(timer->loop);
}

/* Lets the server work, and then waits for its next request or for the time that it names. */
static void take_turn(struct serve_loop *serving, bool only_for_dlls) {
  uint64_t delay = server_run(serving->server);
  if (serving->http != NULL && http_flush(serving->http))
    delay = 0;
  if (delay == UINT64_MAX)
    (void)uv_timer_stop(&serving->timer);
  else
    (void)uv_timer_start(&serving->timer, on_timer, (delay + 999) / 1000, 0);
  bool waits = server_failure(serving->server) == NULL &&
               (!only_for_dlls || server_dlls_are_busy(serving->server));
  (void)uv_run(serving->loop, waits ? UV_RUN_ONCE : UV_RUN_NOWAIT);
}

void serve_loop_take_turn(struct serve_loop *serving) {
  take_turn(serving, false);
}

static bool goes_on(const struct serve_loop *serving) {
  return !serving->over && server_failure(serving->server) == NULL;
}

bool serve_loop_await_dlls(struct serve_loop *serving) {
  serving->over = false;
  while (goes_on(serving) && server_dlls_are_busy(serving->server))
    take_turn(serving, true);
  return goes_on(serving);
}

int serve_loop_run(struct serve_loop *serving) {
  if (serving->command[0] != NULL)
    start_child(serving, "serve");
  while (goes_on(serving))
    take_turn(serving, false);
  return serving->exit_code;
}

int serve_loop_run_command(struct serve_loop *serving, const char *subcommand) {
  start_child(serving, subcommand);
  while (!serving->over)
    (void)uv_run(serving->loop, UV_RUN_ONCE);
  return serving->exit_code;
}

void serve_loop_end(struct serve_loop *serving) {
  uv_close((uv_handle_t *)&serving->timer, NULL);
  while (serving->child_runs) /* after a failure; its calls fail with 1722 */
    (void)uv_run(serving->loop, UV_RUN_ONCE);
  for (size_t i = 0; i < sizeof serving->signals / sizeof serving->signals[0]; i++)
    uv_close((uv_handle_t *)&serving->signals[i], NULL);
  while (uv_run(serving->loop, UV_RUN_DEFAULT) != 0)
    continue;
}
