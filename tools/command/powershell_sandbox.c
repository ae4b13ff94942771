#include "tools/command/powershell_sandbox.h"
#include "tools/command/subcommands.h"

#ifdef __linux__
#include "sim/scenario/gap_summary.h"
#include "sim/scenario/language/scenario_file.h"
#include "sim/whatif/wording.h"
#include "tools/command/common/powershell_modules.h"
#include "tools/command/common/program_files.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/rehearse/rehearsed_process.h"
#include "tools/command/remote/bubblewrap.h"
#include "tools/command/remote/host_session.h"
#include "tools/command/remote/pwsh_arguments.h"
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Outside /tmp, where a script's clean-up would meet it. */
#define GAP_FILE_INSIDE "/.wsfcsim-gaps"

/* The descriptors 3 and 4 are one pipe. bwrap describes its child on the first, and the shell in
 * the sandbox says on the second that the command starts. */
#define STARTED_WORD "started"
static char start_script[] = "echo " STARTED_WORD " >&4; exec \"$@\" 4>&-";

/* The terminal sends these to us, because the sandbox has no controlling terminal. */
static const int passed_signals[] = {SIGINT, SIGTERM, SIGHUP, SIGQUIT, SIGWINCH};

enum { PASSED_SIGNAL_COUNT = sizeof passed_signals / sizeof passed_signals[0] };

struct confined_session {
  uv_signal_t signals[PASSED_SIGNAL_COUNT];
  uv_process_t bubblewrap;
  pid_t group;      /* of the processes in the sandbox, or 0 */
  int early_signal; /* one that came before there was a group, or 0 */
  int exit_code;
};

int powershell_sandbox_check(void) {
  static const char *const variables[] = {"WSFCSIM_DB", "WSFCSIM_SERVER"};
  for (size_t i = 0; i < sizeof variables / sizeof variables[0]; i++)
    if (session_variable(variables[i])[0] != '\0')
      return complain("powershell: --sandbox: %s is set, but the sandbox cannot change a cluster "
                      "outside it; unset that, and name a scenario",
                      variables[i]);
  return EXIT_AS_EXPECTED;
}

/* --- what the session sees --- */

/* NOLINTNEXTLINE(misc-no-recursion): a scenario's includes have a limited depth */
static void add_included_files(const struct scenario_file *file, struct string_list *paths) {
  for (size_t i = 0; i < file->included_count; i++) {
    wording_add_once(paths, file->included[i].path);
    add_included_files(&file->included[i], paths);
  }
}

static int list_scenario_files(struct string_list *paths) {
  const char *path = session_variable("WSFCSIM_SCENARIO");
  struct scenario_file file;
  char error[512];
  if (path[0] == '\0')
    return EXIT_AS_EXPECTED;
  bool reads = scenario_file_read(path, &file, error, sizeof error);
  string_list_add(paths, path);
  if (reads)
    add_included_files(&file, paths);
  scenario_file_free(&file);
  return reads ? EXIT_AS_EXPECTED : complain("%s", error);
}

static int prepare_confinement(char *const *command, const char *gap_file,
                               struct script_sandbox **sandbox) {
  const char *const options[] = {
      "--bind",        gap_file,        GAP_FILE_INSIDE, "--setenv", GAP_FILE_VARIABLE,
      GAP_FILE_INSIDE, "--new-session", "--info-fd",     "3",        NULL};
  char path[FILE_PATH_SIZE];
  struct string_list inputs = {0};
  int result = program_in_path("pwsh", path) ? list_scenario_files(&inputs)
                                             : complain("powershell: " POWERSHELL_MISSING);
  if (result == EXIT_AS_EXPECTED)
    result = script_sandbox_open("powershell", command, &inputs, sandbox);
  string_list_free(&inputs);
  if (result != EXIT_AS_EXPECTED)
    return result;
  /* The pwsh in PATH may be a wrapper, whose own files the sandbox does not show. */
  if (!powershell_modules_find(path) ||
      powershell_modules_prepend("PATH", path, "/programs/sandbox") != 0)
    return complain("powershell: --sandbox: PATH cannot be set");
  return script_sandbox_begin_run(*sandbox, options) ? EXIT_AS_EXPECTED : EXIT_UNUSABLE;
}

/* --- signals --- */

/* The outer bwrap must get no signal. Ctrl-C would end it, and with it the whole session. */
static void pass_signal(uv_signal_t *handle, int number) {
  struct confined_session *session = handle->data;
  if (session->group > 1)
    (void)kill(-session->group, number);
  else if (number != SIGWINCH)
    session->early_signal = number;
}

/* Ctrl-Z would stop only this process, while the session goes on reading from the terminal. */
static void catch_signals(struct confined_session *session) {
  (void)signal(SIGTSTP, SIG_IGN);
  for (size_t i = 0; i < PASSED_SIGNAL_COUNT; i++) {
    (void)uv_signal_init(uv_default_loop(), &session->signals[i]);
    session->signals[i].data = session;
    (void)uv_signal_start(&session->signals[i], pass_signal, passed_signals[i]);
  }
}

/* bwrap's child is the leader of the group, and ignores signals. So the group gets none before the
 * command exists. Returns 0 if bwrap has failed before that. */
static pid_t await_group(int pipe) {
  static const char key[] = "\"child-pid\":";
  char report[1024] = "";
  size_t used = 0;
  for (ssize_t size = 0; (size = read(pipe, report + used, sizeof report - 1 - used)) > 0;)
    used += (size_t)size;
  const char *found = strstr(report, key);
  if (found == NULL || strstr(report, STARTED_WORD) == NULL)
    return 0;
  return (pid_t)strtol(found + strlen(key), NULL, 10);
}

/* --- the session --- */

static void note_session_end(uv_process_t *process, int64_t status, int number) {
  struct confined_session *session = process->data;
  session->exit_code = number != 0 ? SIGNAL_EXIT_CODE + number : (int)status;
  session->group = 0;
  uv_stop(process->loop);
}

static int run_confined(struct confined_session *session, const struct script_sandbox *sandbox,
                        char *const *command) {
  uv_file info[2];
  struct string_list words = {0};
  int result = uv_pipe(info, 0, 0);
  if (result != 0)
    return complain("powershell: --sandbox: %s", uv_strerror(result));
  uv_stdio_container_t streams[] = {{.flags = UV_INHERIT_FD, .data.fd = STDIN_FILENO},
                                    {.flags = UV_INHERIT_FD, .data.fd = STDOUT_FILENO},
                                    {.flags = UV_INHERIT_FD, .data.fd = STDERR_FILENO},
                                    {.flags = UV_INHERIT_FD, .data.fd = info[1]},
                                    {.flags = UV_INHERIT_FD, .data.fd = info[1]}};
  script_sandbox_wrap(sandbox, (char *[]){"/bin/sh", "-c", start_script, "sh", NULL}, &words);
  bubblewrap_add_words(&words, (const char *const *)command);
  char **wrapped = string_list_vector(&words);
  const uv_process_options_t options = {.exit_cb = note_session_end,
                                        .file = string_list_next(&words, NULL),
                                        .args = wrapped,
                                        .flags = UV_PROCESS_DETACHED,
                                        .stdio_count = sizeof streams / sizeof streams[0],
                                        .stdio = streams};
  session->bubblewrap.data = session;
  result =
      wrapped != NULL ? uv_spawn(uv_default_loop(), &session->bubblewrap, &options) : UV_ENOMEM;
  free(wrapped);
  string_list_free(&words);
  (void)close(info[1]);
  session->group = await_group(info[0]);
  (void)close(info[0]);
  if (result != 0)
    return complain("powershell: --sandbox: bwrap cannot be started: %s", uv_strerror(result));
  bool has_started = session->group != 0;
  (void)uv_run(uv_default_loop(), UV_RUN_DEFAULT);
  return has_started ? session->exit_code
                     : complain("powershell: --sandbox: bubblewrap has failed, so nothing was run");
}

static void close_handles(struct confined_session *session) {
  if (session->bubblewrap.type == UV_PROCESS)
    uv_close((uv_handle_t *)&session->bubblewrap, NULL);
  for (size_t i = 0; i < PASSED_SIGNAL_COUNT; i++)
    uv_close((uv_handle_t *)&session->signals[i], NULL);
  (void)uv_run(uv_default_loop(), UV_RUN_DEFAULT);
}

int powershell_sandbox_run(char *const *command, const char *gap_file, struct text *changes) {
  struct confined_session session = {0};
  struct script_sandbox *sandbox = NULL;
  struct sandbox_files before = {0}, after = {0};
  catch_signals(&session); /* first, so that no signal leaves the copies behind */
  int result = prepare_confinement(command, gap_file, &sandbox);
  (void)uv_run(uv_default_loop(), UV_RUN_NOWAIT);
  if (session.early_signal != 0)
    result = SIGNAL_EXIT_CODE + session.early_signal;
  if (result == EXIT_AS_EXPECTED) {
    if (isatty(STDIN_FILENO) && pwsh_shows_prompt(command + 1))
      print_text(
          stderr,
          "This is a sandbox. It has copies of your files, and throws them away at the end.\n");
    script_sandbox_list_files(sandbox, &before);
    result = run_confined(&session, sandbox, command);
    script_sandbox_list_files(sandbox, &after);
    sandbox_files_compare(&before, &after, changes);
  }
  sandbox_files_free(&before);
  sandbox_files_free(&after);
  script_sandbox_end_run(sandbox);
  script_sandbox_close(sandbox);
  close_handles(&session);
  return result;
}
#else
int powershell_sandbox_check(void) {
  return complain("powershell: --sandbox needs Linux, because the sandbox is bubblewrap");
}

int powershell_sandbox_run(char *const *command, const char *gap_file, struct text *changes) {
  (void)command;
  (void)gap_file;
  (void)changes;
  return powershell_sandbox_check();
}
#endif
