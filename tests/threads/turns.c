/* Which `await` gives other threads a turn, and what it sees of their work.  Each case must give
 * the same result linked and served.  Usage: turns CASE, with three.scn. */
#include <clusapi.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <wsfcsim.h>

#define NEVER_COMES "await node NODE1 State Down within "

static void rest(long milliseconds) {
  nanosleep(&(struct timespec){.tv_nsec = 1000000 * milliseconds}, NULL);
}

static void expect(DWORD status, const char *lines) {
  if (WsfcsimRun(lines) == status)
    return;
  printf("FAILED: expected %u of\n%s\n%s\n", (unsigned)status, lines, WsfcsimReason());
  exit(1);
}

static void expect_failure(const char *lines, bool names_cure) {
  expect(WSFCSIM_ASSERTION_FAILED, lines);
  if ((strstr(WsfcsimReason(), "--clock 20x") != NULL) == names_cure)
    return;
  printf("FAILED: expected %s cure in: %s\n", names_cure ? "a" : "no", WsfcsimReason());
  exit(1);
}

static pthread_t start(void *(*work)(void *), void *context) {
  pthread_t thread;
  if (pthread_create(&thread, NULL, work, context) != 0)
    exit(2);
  return thread;
}

/* --- who counts as another user; the fault keeps a server from being idle --- */

static void *close_cluster(void *cluster) {
  CloseCluster(cluster);
  return NULL;
}

static void *open_cluster(void *nothing) {
  CloseCluster(OpenCluster(NULL));
  return nothing;
}

/* A fault that never happens would fail the program. */
static void meet_the_fault(void) {
  expect(0, "advance 1d");
}

static void only_threads_that_call_count(void) {
  expect(0, "fault host NODE2 crash in 1d");
  pthread_join(start(close_cluster, OpenCluster(NULL)), NULL);
  expect_failure(NEVER_COMES "10ms", false);
  pthread_join(start(open_cluster, NULL), NULL);
  expect_failure(NEVER_COMES "10ms", true);
  expect_failure("fault host NODE3 crash\nawait settled within 1s", false);
  meet_the_fault();
  WsfcsimFree(WsfcsimOpen(NULL, NULL, NULL));
  expect_failure("fault host NODE2 crash in 1d\n" NEVER_COMES "10ms", false);
  meet_the_fault();
}

/* With five seconds for each `await`, this would outlast the test's time limit. */
static void only_hopeless_waits_take_real_time(void) {
  pthread_join(start(open_cluster, NULL), NULL);
  for (int i = 0; i < 100; i++)
    expect(0, "fault host NODE3 crash for=3h\nawait node NODE3 State Down within 1min\n"
              "await node NODE3 State Up within 4h\nadvance 3h");
  expect(0, "fault host NODE3 crash in 1d");
  for (int i = 0; i < 200; i++)
    expect_failure(NEVER_COMES "1min", true);
  meet_the_fault();
}

/* --- an agent that runs lines when NODE3 is down --- */

static atomic_bool agent_has_called;
static long thinking_ms = 80;

static void *react(void *lines) {
  HNODE node = OpenClusterNode(OpenCluster(NULL), u"NODE3");
  agent_has_called = true;
  while (GetClusterNodeState(node) != ClusterNodeDown)
    rest(1);
  rest(thinking_ms);
  expect(0, lines);
  return NULL;
}

static void await_reaction(char *reaction, DWORD status, const char *await) {
  char lines[200];
  pthread_t agent = start(react, reaction);
  while (!agent_has_called)
    rest(1);
  (void)snprintf(lines, sizeof lines, "fault host NODE3 crash\n%s", await);
  expect(status, lines);
  pthread_join(agent, NULL);
}

static void a_value_that_passes_is_seen(void) {
  await_reaction("Move-ClusterVirtualMachineRole SQL01 -Node NODE2", 0,
                 "await vm SQL01 MigrationState Move within 10min");
}

static void a_value_after_the_limit_is_too_late(void) {
  await_reaction("advance 11min\nSuspend-ClusterNode NODE2", WSFCSIM_ASSERTION_FAILED,
                 "await node NODE2 State Paused within 10min");
}

static void downtime_has_no_jump(void) {
  expect(0, "Stop-ClusterGroup SQL01");
  await_reaction("Start-ClusterGroup SQL01", 0, "await role SQL01 State Online within 1h");
  expect(0, "await settled within 1h\ncheck downtime SQL01 below 5min");
}

static void *listen_in_vain(void *port) {
  WCHAR name[256];
  DWORD units = 256, change = 0;
  DWORD_PTR key = 0;
  (void)GetClusterNotify(port, &key, &change, name, &units, INFINITE);
  return NULL;
}

/* The limit leaves about 20 simulated seconds for the agent's second of thinking. */
static void the_clock_is_no_faster_than_real_time(void) {
  HCHANGE port = CreateClusterNotifyPort(INVALID_HANDLE_VALUE, OpenCluster(NULL),
                                         CLUSTER_CHANGE_GROUP_ADDED, 0);
  pthread_t listener = start(listen_in_vain, port);
  thinking_ms = 900;
  await_reaction("Suspend-ClusterNode NODE2", 0, "await node NODE2 State Paused within 40s");
  CloseClusterNotifyPort(port);
  pthread_join(listener, NULL);
}

/* Two calls of an agent, with the cluster's work between them. */
static void *stop_then_move(void *nothing) {
  HCLUSTER cluster = OpenCluster(NULL);
  HNODE lost = OpenClusterNode(cluster, u"NODE3");
  HGROUP group = OpenClusterGroup(cluster, u"SQL01");
  agent_has_called = true;
  while (GetClusterNodeState(lost) != ClusterNodeDown)
    rest(1);
  OfflineClusterGroup(group);
  while (GetClusterGroupState(group, NULL, NULL) != ClusterGroupOffline)
    rest(1);
  MoveClusterGroup(group, OpenClusterNode(cluster, u"NODE2"));
  return nothing;
}

static void calls_are_no_part_of_the_waiting_line(void) {
  pthread_t agent = start(stop_then_move, NULL);
  while (!agent_has_called)
    rest(1);
  expect(0, "fault host NODE3 crash\nawait role SQL01 OwnerNode NODE2 within 1h");
  pthread_join(agent, NULL);
  expect(0, "check never moved group SQL01 unless role SQL01 State Offline");
}

/* --- the cluster is replaced during a turn --- */

static void *replace_cluster(void *is_replaced) {
  CloseCluster(OpenCluster(NULL));
  agent_has_called = true;
  rest(50);
  char *answer = WsfcsimOpen(NULL, NULL, NULL);
  *(bool *)is_replaced = strstr(answer, "\"ok\":true") != NULL;
  WsfcsimFree(answer);
  return NULL;
}

static void a_turn_refuses_no_other_cluster(void) {
  bool is_replaced = false;
  pthread_t thread = start(replace_cluster, &is_replaced);
  while (!agent_has_called)
    rest(1);
  (void)WsfcsimRun(NEVER_COMES "300ms");
  pthread_join(thread, NULL);
  if (!is_replaced)
    exit(1);
  expect(WSFCSIM_INVALID_LINE, "check node NODE3 State Up");
}

int main(int count, char **arguments) {
  static const struct {
    const char *name;
    void (*run)(void);
  } cases[] = {{"users", only_threads_that_call_count},
               {"hopeless", only_hopeless_waits_take_real_time},
               {"passing", a_value_that_passes_is_seen},
               {"late", a_value_after_the_limit_is_too_late},
               {"downtime", downtime_has_no_jump},
               {"pace", the_clock_is_no_faster_than_real_time},
               {"history", calls_are_no_part_of_the_waiting_line},
               {"replaced", a_turn_refuses_no_other_cluster}};
  for (size_t i = 0; count == 2 && i < sizeof cases / sizeof cases[0]; i++)
    if (strcmp(arguments[1], cases[i].name) == 0) {
      cases[i].run();
      return 0;
    }
  return 2;
}
