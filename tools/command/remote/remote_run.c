#include "tools/command/remote/remote_run.h"
#include "tools/command/subcommands.h"

#ifdef __linux__
#include "sim/testing/protocol/remote_socket.h"
#include "tools/command/common/file_lock.h"
#include "tools/command/common/host_session.h"
#include "tools/command/remote/host_process.h"
#include "tools/command/remote/keeper.h"
#include "tools/command/sandbox/confinement.h"
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <uv.h>

enum { COMMANDS_DEFAULT = 16, COMMANDS_MAX = 1024, TURN_PAUSE_MILLISECONDS = 100 };
enum { EXIT_SIGNAL = 128 };

/* --- guards --- */

static bool is_in_container(void) {
  static const char *const marks[] = {"/.dockerenv", "/run/.containerenv",
                                      "/run/systemd/container"};
  for (size_t i = 0; i < sizeof marks / sizeof marks[0]; i++)
    if (access(marks[i], F_OK) == 0)
      return true;
  /* containerd and CRI-O create none of the files. */
  return session_variable("KUBERNETES_SERVICE_HOST")[0] != '\0';
}

static const char *refusal(bool is_confined) {
  char host[REMOTE_HOST_SIZE];
  unsigned port = 0;
  if (!remote_is_named())
    return "WSFCSIM_SERVER is not set; run this as the command of 'wsfcsim serve'";
  if (remote_address_split(session_variable("WSFCSIM_SERVER"), host, &port))
    return "WSFCSIM_SERVER is a TCP address, which the sandbox cannot reach; expected the path of "
           "the server's local socket";
  if (!is_confined && geteuid() == 0 && !is_in_container())
    return "outside a container, root may not run scripts unconfined; use the sandbox or another "
           "account";
  return NULL;
}

/* --- the number of commands at once --- */

static long command_limit(void) {
  const char *text = session_variable("WSFCSIM_MAX_COMMANDS");
  char *end = NULL;
  long limit = text[0] == '\0' ? COMMANDS_DEFAULT : strtol(text, &end, 10);
  return (end == NULL || *end == '\0') && limit >= 1 && limit <= COMMANDS_MAX ? limit : 0;
}

/* Locks one of `limit` files until the process ends. They are beside the hosts' folder, where no
 * script reaches them. Returns false if all are locked. */
static bool take_turn(const struct remote_host *host, long limit) {
  char path[FILE_PATH_SIZE + 32];
  for (long i = 0; i < limit; i++) {
    snprintf(path, sizeof path, "%.*s/turn-%ld", session_parent_length(host->folder), host->folder,
             i);
    if (file_lock(path, 0600) != FILE_LOCK_IN_USE)
      return true;
  }
  return false;
}

/* --- running --- */

struct result {
  char status[32]; /* for the status file */
  int exit_code;
};

/* A host that is off prints nothing. Whoever reads the status file passes on all other output as
 * the host's, so only a caller without that file gets a message about it. */
static struct result result_of(const struct remote_run *run, const struct remote_host *host,
                               struct host_outcome outcome, bool is_confined) {
  struct result result = {.exit_code = session_exit_status(outcome.code)};
  switch (outcome.end) {
  case HOST_COMMAND_EXITED:
    snprintf(result.status, sizeof result.status, "exit %ld", outcome.code);
    break;
  case HOST_COMMAND_NOT_STARTED:
    (void)complain(is_confined ? "remote: bubblewrap cannot make a sandbox here. In a container, "
                                 "give --unconfined or set WSFCSIM_UNCONFINED=1"
                               : "remote: the command cannot be started");
    return (struct result){"refused", run->refusal_code};
  case HOST_COMMAND_LOST:
    if (run->status_file == NULL)
      (void)complain("remote: the connection to %s was lost", host->name);
    return (struct result){"lost", EXIT_NO_ANSWER};
  case HOST_COMMAND_INTERRUPTED:
    return (struct result){"interrupted", EXIT_SIGNAL + (int)outcome.code};
  }
  return result;
}

static void add_request(const struct remote_run *run, const struct remote_host *host,
                        bool is_confined, struct host_launch *launch) {
  struct string_list request = {0};
  if (run->uses_crlf)
    string_list_add(&request, SESSION_CRLF_OPTION);
  for (const char *const *option = run->options; option != NULL && *option != NULL; option++)
    string_list_add(&request, *option);
  string_list_add(&request, run->program);
  for (const char *const *argument = run->arguments; *argument != NULL; argument++)
    string_list_add(&request, *argument);
  launch->lifeline = run->lifeline > 0 ? run->lifeline : -1;
  if (run->keeps_powershell)
    keeper_use(host, is_confined, &request, launch);
  for (const char *item = NULL; (item = string_list_next(&request, item)) != NULL;)
    string_list_add(&launch->arguments, item);
  launch->arguments.items.failed = launch->arguments.items.failed || request.items.failed;
  string_list_free(&request);
}

static struct result run_on_host(const struct remote_run *run) {
  char error[REMOTE_ERROR_SIZE];
  struct result refused = {"refused", run->refusal_code};
  struct remote_host host;
  struct host_launch launch;
  bool is_confined = !run->unconfined && !confinement_is_off();
  long limit = command_limit();
  const char *problem =
      limit == 0 ? "WSFCSIM_MAX_COMMANDS: expected a number from 1 to 1024" : refusal(is_confined);
  while (problem == NULL) {
    if (!remote_host_find(run->node, &host, error))
      problem = error;
    else if (!host.answers || take_turn(&host, limit))
      break;
    else
      uv_sleep(TURN_PAUSE_MILLISECONDS);
  }
  if (problem != NULL) {
    (void)complain("remote: %s", problem);
    return refused;
  }
  if (!host.answers) {
    if (run->status_file == NULL)
      (void)complain("remote: %s does not answer", run->node);
    return (struct result){"off", EXIT_NO_ANSWER};
  }
  bool is_ready = host_launch_prepare(&host, is_confined, &launch);
  if (is_ready)
    add_request(run, &host, is_confined, &launch);
  struct result result =
      is_ready ? result_of(run, &host, host_process_run(&host, &launch), is_confined) : refused;
  host_launch_free(&launch);
  return result;
}

/* The file is only appended to, so it can be a pipe, and a wrong path destroys nothing. */
int remote_run(const struct remote_run *run) {
  FILE *file = run->status_file != NULL ? fopen(run->status_file, "ae") : NULL;
  if (run->status_file != NULL && file == NULL)
    return complain("remote: --status-file: %s: %s", run->status_file, strerror(errno));
  struct result result = run_on_host(run);
  if (file == NULL)
    return result.exit_code;
  bool written = fprintf(file, "%s\n", result.status) > 0;
  if (fclose(file) != 0 || !written)
    return complain("remote: --status-file: %s: %s", run->status_file, strerror(errno));
  return result.exit_code;
}

int remote_run_keeper(const char *node, bool is_confined) {
  char error[REMOTE_ERROR_SIZE];
  struct remote_host host;
  struct host_launch launch;
  if (refusal(is_confined) != NULL || !remote_host_find(node, &host, error) || !host.answers)
    return EXIT_UNUSABLE;
  int result = host_launch_prepare(&host, is_confined, &launch) ? keeper_main(&host, &launch)
                                                                : EXIT_UNUSABLE;
  host_launch_free(&launch);
  return result;
}
#else
int remote_run(const struct remote_run *run) {
  (void)complain("remote: this command needs Linux, because its sandbox is bubblewrap; use "
                 "'wsfcsim powershell --node' here");
  return run->refusal_code;
}
#endif
