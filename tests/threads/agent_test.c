/* A correct test of cluster software, in several shapes.  The agent moves SQL01 to NODE2 when NODE3
 * is down.  The test crashes NODE3, awaits the move, and ends.  Use three.scn.
 * Usage: agent_test AGENT thread|process ENDING; the two tables at the end have the names.
 * A call that fails, in any thread and at any time, ends the process with the code 3. */
#include <clusapi.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>
#include <wsfcsim.h>
#ifndef _WIN32
#include <poll.h>
#include <sys/wait.h>
#endif

#define REQUIRE(condition) require(condition, #condition)

/* Longer than a server holds its clock for a client that it has woken. */
enum { THINKING_MS = 80 };

static void (*wait_for_news)(void);
static pthread_t agent;
static bool is_thread;
static HCLUSTER cluster;
static HCHANGE port;
static atomic_bool is_ready, has_reacted, is_stopping;

static void require(bool holds, const char *what) {
  if (holds)
    return;
  (void)fprintf(stderr, "FAILED %s: error %u; %s\n", what, (unsigned)GetLastError(),
                WsfcsimReason());
  _Exit(3);
}

static void rest(long milliseconds) {
  nanosleep(&(struct timespec){.tv_nsec = 1000000 * milliseconds}, NULL);
}

/* --- how the agent waits --- */

static DWORD read_port(HCHANGE from, DWORD milliseconds) {
  static _Thread_local WCHAR name[256];
  static _Thread_local DWORD units, change;
  static _Thread_local DWORD_PTR key;
  units = 256;
  return GetClusterNotify(from, &key, &change, name, &units, milliseconds);
}

static void listen_for(DWORD milliseconds) {
  DWORD status = read_port(port, milliseconds);
  REQUIRE(status == ERROR_SUCCESS || status == WAIT_TIMEOUT || is_stopping);
}

static void listen_for_ever(void) {
  listen_for(INFINITE);
}

static void listen_for_a_minute(void) {
  listen_for(60000);
}

static void pause_between_polls(void) {
  rest(1);
}

static void poll_at_once(void) {}

static void run_a_line(void) {
  REQUIRE(WsfcsimRun("check still node NODE1 State Up") == 0);
}

static void wait_for_event(void) {
  HANDLE event = NULL;
  REQUIRE(GetNotifyEventHandle(port, &event) == ERROR_SUCCESS || is_stopping);
#ifdef _WIN32
  (void)WaitForSingleObject(event, 10);
#else
  static _Thread_local struct pollfd readable = {.events = POLLIN};
  readable.fd = (int)(intptr_t)event;
  (void)poll(&readable, 1, 10);
#endif
  listen_for(0);
}

/* --- the agent --- */

static void *run_agent(void *tell_ready) {
  HCLUSTER own = OpenCluster(NULL);
  HNODE node = OpenClusterNode(own, u"NODE3");
  HRESOURCE vm = OpenClusterResource(own, u"Virtual Machine SQL01");
  port = CreateClusterNotifyPort(INVALID_HANDLE_VALUE, own, CLUSTER_CHANGE_NODE_STATE, 0);
  REQUIRE(node != NULL && vm != NULL && port != NULL);
  is_ready = true;
  if (tell_ready != NULL)
    close(*(int *)tell_ready);
  while (!is_stopping) {
    CLUSTER_NODE_STATE state = GetClusterNodeState(node);
    REQUIRE(state != ClusterNodeStateUnknown);
    if (state == ClusterNodeDown && !has_reacted) {
      rest(THINKING_MS);
      REQUIRE(ClusterResourceControl(vm, NULL, CLUSCTL_RESOURCE_VM_START_MIGRATION, u"NODE2",
                                     sizeof u"NODE2", NULL, 0, NULL) == ERROR_SUCCESS);
      has_reacted = true;
      if (!is_thread)
        break;
    }
    wait_for_news();
  }
  return NULL;
}

/* Returns when the agent has made its first calls. */
static void start_agent(void) {
  if (is_thread) {
    REQUIRE(pthread_create(&agent, NULL, run_agent, NULL) == 0);
    while (!is_ready)
      rest(1);
    return;
  }
#ifndef _WIN32
  int ready[2];
  REQUIRE(pipe(ready) == 0);
  if (fork() == 0)
    _Exit(run_agent(&ready[1]) != NULL);
  close(ready[1]);
  REQUIRE(read(ready[0], &(char){0}, 1) == 0);
#endif
}

/* --- how the test ends --- */

static void check_and_close(void) {
  REQUIRE(WsfcsimRun("check role SQL01 OwnerNode NODE2") == 0);
  REQUIRE(CloseClusterNode(OpenClusterNode(cluster, u"NODE1")) && CloseCluster(cluster));
}

static void clean_up(void) {
  is_stopping = true;
  if (is_thread)
    REQUIRE(CloseClusterNotifyPort(port) && pthread_join(agent, NULL) == 0);
  check_and_close();
}

static void leave_agent_running(void) {}

static void (*exit_handler_work)(void) = leave_agent_running;

/* It is registered before the first call, as the destructor of a global object is. */
static void exit_handler(void) {
  rest(3);
  exit_handler_work();
}

static void clean_up_in_exit_handler(void) {
  exit_handler_work = clean_up;
}

static void listen_in_vain(void) {
  (void)read_port(
      CreateClusterNotifyPort(INVALID_HANDLE_VALUE, cluster, CLUSTER_CHANGE_GROUP_ADDED, 0),
      INFINITE);
  REQUIRE(!"the wait has ended");
}

static void *exit_soon(void *nothing) {
  rest(10);
  exit(nothing != NULL);
}

static void start_detached(void *(*work)(void *), void *context) {
  pthread_t thread;
  REQUIRE(pthread_create(&thread, NULL, work, context) == 0 && pthread_detach(thread) == 0);
}

static void exit_in_another_thread(void) {
  start_detached(exit_soon, NULL);
  listen_in_vain();
}

static void exit_during_await(void) {
  start_detached(exit_soon, NULL);
  for (;;)
    REQUIRE(WsfcsimRun("await node NODE1 State Down within 1h") == WSFCSIM_ASSERTION_FAILED);
}

#ifndef _WIN32
void at_end_of_program(void (*work)(void));
void at_end_of_wrapper(void (*work)(void));
void at_end_of_later_library(void (*work)(void));

static void clean_up_in_global(void) {
  at_end_of_program(clean_up);
}

static void clean_up_in_wrapper(void) {
  at_end_of_wrapper(clean_up);
}

static void clean_up_in_later_library(void) {
  at_end_of_later_library(clean_up);
}

/* A wait that was cancelled must not take the next notification from the port. */
static void cancel_agent(void) {
  rest(2);
  if (is_thread) {
    REQUIRE(pthread_cancel(agent) == 0 && pthread_join(agent, NULL) == 0);
    while (read_port(port, 0) == ERROR_SUCCESS)
      continue;
    REQUIRE(WsfcsimRun("Suspend-ClusterNode NODE1") == 0 && read_port(port, 0) == ERROR_SUCCESS);
  }
  check_and_close();
}

static void *listen_until_closed(void *own_port) {
  (void)read_port(own_port, INFINITE);
  return NULL;
}

/* The child wakes a listener of its own.  A database stays with the parent. */
static void use_cluster_in_child(void) {
  HCLUSTER own = OpenCluster(NULL);
  REQUIRE((own == NULL) == (getenv("WSFCSIM_DB") != NULL));
#ifdef __SANITIZE_THREAD__ /* it supports no new threads here */
  return;
#endif
  for (int round = 0; own != NULL && round < 2; round++) {
    pthread_t listener;
    HCHANGE change =
        CreateClusterNotifyPort(INVALID_HANDLE_VALUE, own, CLUSTER_CHANGE_GROUP_ADDED, 0);
    REQUIRE(pthread_create(&listener, NULL, listen_until_closed, change) == 0);
    rest(5);
    REQUIRE(CloseClusterNotifyPort(change) && pthread_join(listener, NULL) == 0);
  }
}

static void fork_a_child(void) {
  int status = -1;
  while (is_thread && !has_reacted)
    rest(1);
  rest(2);
  pid_t child = fork();
  if (child == 0) {
    use_cluster_in_child();
#ifdef __SANITIZE_ADDRESS__ /* it would report the memory of the threads that stayed behind */
    _Exit(0);
#endif
    exit(0);
  }
  REQUIRE(waitpid(child, &status, 0) == child && status == 0);
  clean_up();
}

static void exit_by_signal(int number) {
  exit(number != SIGTERM); /* NOLINT(bugprone-signal-handler): many programs do so */
}

static void *signal_soon(void *thread) {
  rest(30);
  pthread_kill(*(pthread_t *)thread, SIGTERM); /* NOLINT(bugprone-bad-signal-to-kill-thread) */
  return NULL;
}

static void expect_signal(void) {
  static pthread_t self;
  self = pthread_self();
  (void)signal(SIGTERM, exit_by_signal);
  start_detached(signal_soon, &self);
}

static void exit_by_signal_in_wait(void) {
  expect_signal();
  listen_in_vain();
}

static void exit_by_signal_in_call(void) {
  HNODE node = OpenClusterNode(cluster, u"NODE1");
  expect_signal();
  for (;;)
    REQUIRE(GetClusterNodeState(node) == ClusterNodeUp);
}
#endif

struct choice {
  const char *name;
  void (*function)(void);
};

static const struct choice agents[] = {{"listener", listen_for_ever},
                                       {"timed", listen_for_a_minute},
                                       {"poller", pause_between_polls},
                                       {"spinner", poll_at_once},
                                       {"event", wait_for_event},
                                       {"checker", run_a_line},
                                       {NULL, NULL}};

static const struct choice endings[] = {{"return", clean_up},
                                        {"agent-stays", leave_agent_running},
                                        {"exit-handler", clean_up_in_exit_handler},
                                        {"exit-in-thread", exit_in_another_thread},
                                        {"exit-in-await", exit_during_await},
#ifndef _WIN32
                                        {"global", clean_up_in_global},
                                        {"wrapper", clean_up_in_wrapper},
                                        {"later-library", clean_up_in_later_library},
                                        {"cancel", cancel_agent},
                                        {"fork", fork_a_child},
                                        {"signal-in-wait", exit_by_signal_in_wait},
                                        {"signal-in-call", exit_by_signal_in_call},
#endif
                                        {NULL, NULL}};

static const struct choice *choose(const struct choice *choice, const char *name) {
  while (choice->name != NULL && strcmp(choice->name, name) != 0)
    choice++;
  REQUIRE(choice->name != NULL);
  return choice;
}

int main(int count, char **arguments) {
  REQUIRE(count == 4 && atexit(exit_handler) == 0);
  wait_for_news = choose(agents, arguments[1])->function;
  is_thread = strcmp(arguments[2], "thread") == 0;
  start_agent();
  cluster = OpenCluster(NULL);
  REQUIRE(WsfcsimRun("fault host NODE3 crash\n"
                     "await role SQL01 OwnerNode NODE2 within 10min") == 0);
#ifndef _WIN32
  int status = 0;
  REQUIRE(is_thread || (wait(&status) > 0 && status == 0));
#endif
  puts("PASSED"); /* into a buffer, which only a whole exit writes */
  choose(endings, arguments[3])->function();
  return 0;
}
