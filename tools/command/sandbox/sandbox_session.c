#include "tools/command/sandbox/sandbox_session.h"
#include "tools/command/sandbox/script_sandbox.h"
#include "tools/command/subcommands.h"

#ifdef __linux__
#include "sim/pace/pace.h"
#include "sim/testing/protocol/remote_host.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/host_session.h"
#include "tools/command/common/pwsh_arguments.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/sandbox/sandbox_init.h"
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>
#include <uv.h>

enum { PARENT_END_SIGNAL = SIGUSR1 };

/* The terminal sends most of these to us, because the sandbox has no controlling terminal. */
static const int passed_signals[] = {SIGINT,   SIGTERM, SIGHUP,           SIGQUIT,
                                     SIGWINCH, SIGTSTP, PARENT_END_SIGNAL};

enum { PASSED_SIGNAL_COUNT = sizeof passed_signals / sizeof passed_signals[0] };
enum { REFRESH_MILLISECONDS = 250 };

struct confined_session {
  const char *subcommand;
  struct script_sandbox *sandbox;
  uv_signal_t signals[PASSED_SIGNAL_COUNT];
  uv_timer_t refresh;
  uv_process_t bubblewrap;
  pid_t group;      /* of the processes in the sandbox, or 0 */
  int early_signal; /* one that came before there was a group, or 0 */
  int exit_code;
};

/* --- signals --- */

/* The outer bwrap must get no signal. Ctrl-C would end it, and with it the whole session. */
static void pass_signal(uv_signal_t *handle, int number) {
  struct confined_session *session = handle->data;
  if (session->group <= 1) {
    if (number != SIGWINCH && number != SIGTSTP)
      session->early_signal = number;
  } else if (number != SIGTSTP) {
    (void)kill(-session->group, number == PARENT_END_SIGNAL ? SIGKILL : number);
  } else { /* a group without a terminal ignores Ctrl-Z */
    (void)kill(-session->group, SIGSTOP);
    (void)uv_signal_stop(handle);
    (void)raise(SIGTSTP);
    (void)uv_signal_start(handle, pass_signal, SIGTSTP);
    (void)kill(-session->group, SIGCONT);
  }
}

static void catch_signals(struct confined_session *session) {
  (void)signal(SIGPIPE, SIG_IGN);
  for (size_t i = 0; i < PASSED_SIGNAL_COUNT; i++) {
    (void)uv_signal_init(uv_default_loop(), &session->signals[i]);
    session->signals[i].data = session;
    if (passed_signals[i] != SIGHUP || !pace_hang_up_is_ignored())
      (void)uv_signal_start(&session->signals[i], pass_signal, passed_signals[i]);
  }
}

/* Only the script is killed, so this process can still keep its files and clean up. */
void sandbox_session_end_with_parent(void) {
  (void)prctl(PR_SET_PDEATHSIG, PARENT_END_SIGNAL);
}

/* bwrap's child is the leader of the group, and ignores signals. So the group gets none before the
 * command exists. Returns 0 if bwrap has failed before that. */
static pid_t await_group(int report, int info) {
  static const char key[] = "\"child-pid\":";
  char description[1024] = "";
  if (read(report, &(char){0}, 1) != 1 || read(info, description, sizeof description - 1) <= 0)
    return 0;
  const char *found = strstr(description, key);
  return found != NULL ? (pid_t)strtol(found + strlen(key), NULL, 10) : 0;
}

/* --- the session --- */

/* Remote tools share the hosts' drives with the server's other clients. The drives get another
 * folder at each reset, so this finds the one above them. */
static const char *find_server_drives(struct remote_host *host) {
  char error[REMOTE_ERROR_SIZE];
  struct string_list names = {0};
  bool found = remote_is_named() && remote_host_names(&names, error) && names.items.used > 0 &&
               remote_host_find(string_list_next(&names, NULL), host, error);
  string_list_free(&names);
  if (found)
    host->folder[session_parent_length(host->folder)] = '\0';
  return found ? host->folder : NULL;
}

static void note_session_end(uv_process_t *process, int64_t status, int number) {
  struct confined_session *session = process->data;
  session->exit_code = number != 0 ? SIGNAL_EXIT_CODE + number : (int)status;
  session->group = 0;
  uv_stop(process->loop);
}

static void refresh_files(uv_timer_t *timer) {
  script_sandbox_refresh(timer->data);
}

static int start_bubblewrap(struct confined_session *session, char *const *command, int report,
                            int info) {
  struct string_list words = {0};
  uv_stdio_container_t streams[] = {{.flags = UV_INHERIT_FD, .data.fd = STDIN_FILENO},
                                    {.flags = UV_INHERIT_FD, .data.fd = STDOUT_FILENO},
                                    {.flags = UV_INHERIT_FD, .data.fd = STDERR_FILENO},
                                    {.flags = UV_INHERIT_FD, .data.fd = report},
                                    {.flags = UV_INHERIT_FD, .data.fd = info}};
  script_sandbox_wrap(session->sandbox, SANDBOX_SESSION, command, &words);
  char **wrapped = string_list_vector(&words);
  const uv_process_options_t options = {.exit_cb = note_session_end,
                                        .file = string_list_next(&words, NULL),
                                        .args = wrapped,
                                        .flags = UV_PROCESS_DETACHED,
                                        .stdio_count = sizeof streams / sizeof streams[0],
                                        .stdio = streams};
  session->bubblewrap.data = session;
  int result =
      wrapped != NULL ? uv_spawn(uv_default_loop(), &session->bubblewrap, &options) : UV_ENOMEM;
  free(wrapped);
  string_list_free(&words);
  (void)close(report);
  (void)close(info);
  return result;
}

/* Returns whether the command has started. */
static bool run_confined(struct confined_session *session, char *const *command) {
  uv_file report[2];
  uv_file info[2];
  if (uv_pipe(report, 0, 0) != 0 || uv_pipe(info, 0, 0) != 0)
    return confinement_refuse(session->subcommand, "too many files are open.");
  int result = start_bubblewrap(session, command, report[1], info[1]);
  session->group = await_group(report[0], info[0]);
  bool has_started = session->group != 0;
  session->refresh.data = session->sandbox;
  (void)uv_timer_start(&session->refresh, refresh_files, REFRESH_MILLISECONDS,
                       REFRESH_MILLISECONDS);
  if (result == 0)
    (void)uv_run(uv_default_loop(), UV_RUN_DEFAULT);
  (void)close(report[0]);
  (void)close(info[0]);
  return has_started || confinement_refuse(session->subcommand, "bubblewrap has failed.");
}

/* The signals stay blocked, so that a late Ctrl-C does not cost the summary. */
static void close_handles(struct confined_session *session) {
  sigset_t signals;
  (void)sigemptyset(&signals);
  for (size_t i = 0; i < PASSED_SIGNAL_COUNT; i++)
    (void)sigaddset(&signals, passed_signals[i]);
  (void)sigprocmask(SIG_BLOCK, &signals, NULL);
  if (session->bubblewrap.type == UV_PROCESS)
    uv_close((uv_handle_t *)&session->bubblewrap, NULL);
  uv_close((uv_handle_t *)&session->refresh, NULL);
  for (size_t i = 0; i < PASSED_SIGNAL_COUNT; i++)
    uv_close((uv_handle_t *)&session->signals[i], NULL);
  (void)uv_run(uv_default_loop(), UV_RUN_DEFAULT);
}

static void greet_at_prompt(enum confinement confinement, char *const *command) {
  if (isatty(STDIN_FILENO) && strcmp(path_base_name(command[0]), "pwsh") == 0 &&
      pwsh_shows_prompt(command + 1))
    print_format(stderr,
                 "This is a sandbox without a network. What you delete here is not really deleted, "
                 "and what you write %s.\n",
                 confinement == CONFINEMENT_KEEPS ? "appears when you exit" : "is thrown away");
}

/* Signals are caught from before the first temporary file until all changes are kept. */
int sandbox_session_run(const char *subcommand, enum confinement confinement, char *const *command,
                        struct change_summary *summary) {
  struct confined_session session = {.subcommand = subcommand};
  struct remote_host host;
  if (!script_sandbox_enter(subcommand))
    return EXIT_UNUSABLE;
  catch_signals(&session);
  (void)uv_timer_init(uv_default_loop(), &session.refresh);
  session.sandbox = script_sandbox_open(subcommand, command);
  bool is_ready =
      session.sandbox != NULL &&
      script_sandbox_begin_run(session.sandbox, (const char *[]){find_server_drives(&host), NULL});
  (void)uv_run(uv_default_loop(), UV_RUN_NOWAIT);
  int result = session.early_signal != 0 ? SIGNAL_EXIT_CODE + session.early_signal : EXIT_UNUSABLE;
  bool has_run = false;
  if (is_ready && session.early_signal == 0) {
    greet_at_prompt(confinement, command);
    has_run = run_confined(&session, command);
  }
  script_sandbox_end_run(session.sandbox, has_run && confinement == CONFINEMENT_KEEPS,
                         has_run ? summary : NULL);
  script_sandbox_close(session.sandbox);
  close_handles(&session);
  return has_run ? session.exit_code : result;
}
#else
void sandbox_session_end_with_parent(void) {}

int sandbox_session_run(const char *subcommand, enum confinement confinement, char *const *command,
                        struct change_summary *summary) {
  (void)confinement;
  (void)command;
  (void)summary;
  (void)script_sandbox_enter(subcommand); /* which refuses */
  return EXIT_UNUSABLE;
}
#endif

int sandbox_session_conclude(enum confinement confinement, struct change_summary *summary,
                             int status) {
  change_summary_print(summary, confinement == CONFINEMENT_KEEPS
                                    ? "the script ran in a sandbox. This happened to your files:"
                                    : "--sandbox keeps nothing, so your files are unchanged:");
  status = change_summary_exit_code(summary, status);
  change_summary_free(summary);
  return status;
}

int sandbox_session_main(const char *subcommand, char *const *command) {
  struct change_summary summary = {0};
  int status = sandbox_session_run(subcommand, CONFINEMENT_KEEPS, command, &summary);
  return sandbox_session_conclude(CONFINEMENT_KEEPS, &summary, status);
}
