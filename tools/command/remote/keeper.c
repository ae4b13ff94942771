#include "tools/command/remote/keeper.h"

#ifdef __linux__
#include "tools/command/common/file_lock.h"
#include "tools/command/common/host_session.h"
#include "tools/command/remote/descriptor_message.h"
#include "tools/command/remote/host_process.h"
#include "tools/command/subcommands.h"
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>
#include <uv.h>

/* The keeper's descriptors, after the standard streams. */
enum { KEEPER_LISTENER = 3, KEEPER_LIFELINE, KEEPER_DESCRIPTOR_COUNT };
enum { KEEPER_IDLE_MILLISECONDS = 5 * 60 * 1000, EXIT_KILLED = 128 + SIGKILL };

/* --- the keeper --- */

/* Returns false if the sandbox must end: the client has left early, or the shell cannot go on. */
static bool pass_command(int client, int shell) {
  struct string_list request = {0};
  int descriptors[SESSION_DESCRIPTOR_COUNT];
  char answer = 0;
  if (send(client, "", 1, MSG_NOSIGNAL) != 1 ||
      !descriptor_message_receive(client, &request, descriptors, SESSION_DESCRIPTOR_COUNT))
    return false;
  bool is_sent = descriptor_message_send(shell, &request, descriptors, SESSION_DESCRIPTOR_COUNT);
  for (int i = 0; i < SESSION_DESCRIPTOR_COUNT; i++)
    (void)close(descriptors[i]);
  string_list_free(&request);
  struct pollfd both[] = {{.fd = client, .events = POLLIN}, {.fd = shell, .events = POLLIN}};
  return is_sent && poll(both, 2, -1) > 0 && both[0].revents == 0 && read(shell, &answer, 1) == 1;
}

/* The last client stays connected, so that it waits until this process and the sandbox are gone. */
static void pass_commands(void *shell) {
  struct pollfd listener = {.fd = KEEPER_LISTENER, .events = POLLIN};
  while (poll(&listener, 1, KEEPER_IDLE_MILLISECONDS) > 0) {
    int client = accept4(KEEPER_LISTENER, NULL, NULL, SOCK_CLOEXEC);
    if (client < 0 || !pass_command(client, *(const int *)shell))
      break;
    (void)close(client);
  }
  (void)kill(getpid(), SIGTERM);
}

int keeper_main(const struct remote_host *host, struct host_launch *launch) {
  static int ends[2]; /* the thread outlives the call */
  struct stat lifeline;
  uv_thread_t thread;
  if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0 ||
      uv_thread_create(&thread, pass_commands, &ends[0]) != 0)
    return EXIT_UNUSABLE;
  launch->channel = ends[1];
  if (fstat(KEEPER_LIFELINE, &lifeline) == 0 && S_ISFIFO(lifeline.st_mode))
    launch->lifeline = KEEPER_LIFELINE;
  string_list_add(&launch->arguments, SESSION_KEPT);
  return host_process_run(host, launch).end == HOST_COMMAND_NOT_STARTED ? EXIT_UNUSABLE
                                                                        : EXIT_AS_EXPECTED;
}

/* --- its clients --- */

/* Commands share a keeper only if each would have started the same sandbox, on the same run of the
 * host and for the same listener. Returns false if the path is too long. */
static bool name_keeper(const struct remote_host *host, bool is_confined,
                        const struct host_launch *launch, struct sockaddr_un *address) {
  struct stat lifeline = {.st_ino = 0};
  char facts[96];
  (void)fstat(launch->lifeline, &lifeline);
  snprintf(facts, sizeof facts, "%" PRIu64 " %" PRIu64 " %ju", host->generation, host->booted_at,
           (uintmax_t)lifeline.st_ino);
  uint64_t hash = session_hash(1, facts);
  for (const char *one = NULL; (one = string_list_next(&launch->arguments, one)) != NULL;)
    hash = session_hash(hash, one);
  for (const char *one = NULL; (one = string_list_next(&launch->environment, one)) != NULL;)
    hash = session_hash(hash, one);
  *address = (struct sockaddr_un){.sun_family = AF_UNIX};
  return snprintf(address->sun_path, sizeof address->sun_path, "%.*s/%s-%016" PRIx64,
                  session_parent_length(host->folder), host->folder,
                  is_confined ? "kept" : "unconfined", hash) < (int)sizeof address->sun_path;
}

/* A keeper that is ending still takes connections, so only its greeting counts. */
static int connect_to_keeper(const struct sockaddr_un *address) {
  char greeting = 0;
  int connection = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
  if (connection < 0 ||
      (connect(connection, (const struct sockaddr *)address, sizeof *address) == 0 &&
       read(connection, &greeting, 1) == 1))
    return connection;
  (void)close(connection);
  return -1;
}

static void start_keeper(const struct sockaddr_un *address, const struct remote_host *host,
                         bool is_confined, const struct host_launch *launch) {
  static uv_process_t process; /* libuv uses it until its loop has run */
  const char *mode = is_confined ? "confined" : "unconfined",
             *arguments[] = {launch->program, "--as", "keeper", host->name, mode, NULL};
  int listener = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
  uv_stdio_container_t streams[KEEPER_DESCRIPTOR_COUNT] = {
      [KEEPER_LISTENER] = {.flags = UV_INHERIT_FD, .data.fd = listener},
      [KEEPER_LIFELINE] = {.flags = UV_INHERIT_FD,
                           .data.fd = launch->lifeline >= 0 ? launch->lifeline : listener}};
  const uv_process_options_t options = {.file = launch->program,
                                        .args = (char **)arguments,
                                        .flags = UV_PROCESS_DETACHED,
                                        .stdio_count = KEEPER_DESCRIPTOR_COUNT,
                                        .stdio = streams};
  if (listener < 0)
    return;
  (void)unlink(address->sun_path);
  if (bind(listener, (const struct sockaddr *)address, sizeof *address) == 0 &&
      listen(listener, 1) == 0) {
    host_process_stop_inheritance();
    (void)uv_spawn(uv_default_loop(), &process, &options);
    uv_close((uv_handle_t *)&process, NULL);
  }
  (void)close(listener);
}

void keeper_use(const struct remote_host *host, bool is_confined, const struct string_list *request,
                struct host_launch *launch) {
  struct sockaddr_un address;
  char lock[sizeof address.sun_path + 8];
  if (request->items.used > MESSAGE_BYTES_MAX || !name_keeper(host, is_confined, launch, &address))
    return;
  snprintf(lock, sizeof lock, "%s.lock", address.sun_path);
  if (file_lock(lock, S_IRUSR | S_IWUSR) < 0) /* it is held until this process ends */
    return;
  launch->channel = connect_to_keeper(&address);
  if (launch->channel < 0) {
    start_keeper(&address, host, is_confined, launch);
    launch->channel = connect_to_keeper(&address);
  }
  if (launch->channel < 0)
    return;
  string_list_free(&launch->arguments);
  string_list_add(&launch->arguments, launch->program);
  string_list_add(&launch->arguments, "--as");
  string_list_add(&launch->arguments, "messenger");
}

/* The shell reports the exit code. This one counts only if the shell was killed. */
int keeper_messenger_main(char **arguments) {
  static const int descriptors[] = {0, 1, 2, SESSION_REPORT_DESCRIPTOR};
  struct string_list request = {0};
  char nothing = 0;
  (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
  for (; *arguments != NULL; arguments++)
    string_list_add(&request, *arguments);
  bool is_sent = descriptor_message_send(SESSION_CHANNEL_DESCRIPTOR, &request, descriptors,
                                         SESSION_DESCRIPTOR_COUNT);
  string_list_free(&request);
  return is_sent && read(SESSION_CHANNEL_DESCRIPTOR, &nothing, 1) <= 0 ? EXIT_KILLED
                                                                       : EXIT_UNUSABLE;
}
#endif
