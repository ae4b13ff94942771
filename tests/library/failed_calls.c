/* WsfcsimFailCalls() and WsfcsimCallCount().  This also runs through a server, and under Wine. */
#include <clusapi.h>
#include <stdio.h>
#include <string.h>
#include <wsfcsim.h>
#ifndef _WIN32
#include <pthread.h>
#endif

#define START   "CLUSCTL_RESOURCE_VM_START_MIGRATION"
#define OFFLINE RPC_S_SERVER_UNAVAILABLE

static int problems;
static HCLUSTER cluster;
static HRESOURCE vm;

static void expect(int holds, int line, const char *what) {
  if (!holds) {
    printf("line %d: %s\n", line, what);
    problems++;
  }
}
#define EXPECT(condition) expect(condition, __LINE__, #condition)

/* The call fails once in the manner of its kind of result, and is counted. */
#define FAILS_ONCE(function, arguments, failure)                                                   \
  do {                                                                                             \
    LONGLONG before = WsfcsimCallCount(#function);                                                 \
    EXPECT(WsfcsimFailCalls(#function, 1, OFFLINE) == 0);                                          \
    SetLastError(0);                                                                               \
    EXPECT(function arguments == (failure) && GetLastError() == OFFLINE);                          \
    EXPECT(function arguments != (failure));                                                       \
    EXPECT(WsfcsimCallCount(#function) == before + 2);                                             \
  } while (0)

static DWORD start(void) {
  return ClusterResourceControl(vm, NULL, CLUSCTL_RESOURCE_VM_START_MIGRATION, u"NODE2",
                                sizeof u"NODE2", NULL, 0, NULL);
}

static DWORD send_code(DWORD code) {
  WCHAR answer[128];
  DWORD size = 0;
  return ClusterResourceControl(vm, NULL, code, NULL, 0, answer, sizeof answer, &size);
}

static void every_kind_of_result(void) {
  HNODE node = OpenClusterNode(cluster, u"NODE2");
  HCLUSENUM nodes = ClusterOpenEnum(cluster, CLUSTER_ENUM_NODE);
  HCHANGE port =
      CreateClusterNotifyPort(INVALID_HANDLE_VALUE, cluster, CLUSTER_CHANGE_GROUP_ADDED, 0);
  WCHAR name[64];
  DWORD units = 64, change = 0;
  DWORD_PTR key = 0;
  FAILS_ONCE(OpenClusterGroup, (cluster, u"SQL01"), NULL);
  FAILS_ONCE(GetClusterInformation, (cluster, name, &units, NULL), OFFLINE);
  FAILS_ONCE(GetClusterNodeState, (node), ClusterNodeStateUnknown);
  FAILS_ONCE(ClusterGetEnumCount, (nodes), 0);
  FAILS_ONCE(GetClusterNotify, (port, &key, &change, name, &units, 0), OFFLINE);
  EXPECT(WsfcsimFailCalls("CanResourceBeDependent", 1, OFFLINE) == 0);
  EXPECT(!CanResourceBeDependent(vm, vm) && GetLastError() == OFFLINE);
  FAILS_ONCE(CloseClusterNode, (node), FALSE); /* the handle stays open for the second call */
  FAILS_ONCE(ClusterCloseEnum, (nodes), OFFLINE);
  EXPECT(WsfcsimFailCalls("ClusterRegGetBatchNotification", 1, OFFLINE) == 0);
  EXPECT(ClusterRegGetBatchNotification(NULL, NULL) == OFFLINE);
  EXPECT(CloseClusterNotifyPort(port));
}

static void a_failed_call_does_not_reach_the_cluster(void) {
  EXPECT(WsfcsimFailCalls(START, 2, OFFLINE) == 0);
  EXPECT(send_code(CLUSCTL_RESOURCE_GET_NAME) == 0);
  EXPECT(send_code(CLUSCTL_USER_CODE(99, CLUS_OBJECT_RESOURCE)) == ERROR_INVALID_FUNCTION);
  EXPECT(start() == OFFLINE && start() == OFFLINE);
  EXPECT(WsfcsimRun("check vm SQL01 MigrationState None") == 0);
  EXPECT(start() == 0);
  EXPECT(WsfcsimCallCount(START) == 3 && WsfcsimCallCount("ClusterResourceControl") == 5);
  EXPECT(WsfcsimCallCount("CLUSCTL_RESOURCE_VM_CONFIG_UPDATE") == 3); /* the same number */
  EXPECT(WsfcsimCallCount("CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION") == 0);
  EXPECT(WsfcsimRun("advance 5min") == 0);
}

static void lines_neither_count_nor_fail(void) {
  EXPECT(WsfcsimFailCalls(START, 1, OFFLINE) == 0);
  EXPECT(WsfcsimRun("control 'Virtual Machine SQL01' " START " text=NODE1\nadvance 5min") == 0);
  EXPECT(WsfcsimFailCalls("MoveClusterGroupEx", 1, OFFLINE) == 0);
  EXPECT(WsfcsimRun("Move-ClusterVirtualMachineRole SQL01 -Node NODE2") == 0);
  EXPECT(WsfcsimCallCount(START) == 3 && WsfcsimCallCount("MoveClusterGroupEx") == 0);
  EXPECT(start() == OFFLINE);
}

static void requests_for_one_call(void) {
  /* A function with a reason is its base function.  Its failure is still staged from above. */
  EXPECT(MoveClusterGroupEx2(NULL, NULL, 0, NULL, 0, u"a reason") == OFFLINE);
  EXPECT(WsfcsimCallCount("MoveClusterGroupEx") == 1);
  EXPECT(WsfcsimCallCount("movecluSTERgroupex2") == 1);

  const char *name = "CLUSCTL_RESOURCE_GET_NAME";
  EXPECT(WsfcsimFailCalls(name, 1, ERROR_BUSY) == 0);
  EXPECT(WsfcsimFailCalls("ClusterResourceControl", 2, OFFLINE) == 0);
  EXPECT(send_code(CLUSCTL_RESOURCE_GET_NAME) == ERROR_BUSY);
  EXPECT(send_code(CLUSCTL_RESOURCE_GET_NAME) == OFFLINE);
  EXPECT(send_code(CLUSCTL_RESOURCE_GET_NAME) == 0);

  EXPECT(WsfcsimFailCalls(name, 5, ERROR_BUSY) == 0);
  EXPECT(WsfcsimFailCalls(name, INFINITE, 0x80004005) == 0);
  EXPECT(send_code(CLUSCTL_RESOURCE_GET_NAME) == 0x80004005);
  EXPECT(WsfcsimFailCalls(name, 0, 0) == 0);
  EXPECT(send_code(CLUSCTL_RESOURCE_GET_NAME) == 0);
}

static void a_staged_failure_is_no_gap(void) {
  EXPECT(WsfcsimRun("clear gaps") == 0);
  EXPECT(WsfcsimFailCalls("OpenCluster", 1, ERROR_CALL_NOT_IMPLEMENTED) == 0);
  EXPECT(OpenCluster(NULL) == NULL && GetLastError() == ERROR_CALL_NOT_IMPLEMENTED);
  EXPECT(WsfcsimFailCalls("BackupClusterDatabase", 1, OFFLINE) == 0);
  EXPECT(BackupClusterDatabase(cluster, u"backup") == OFFLINE);
  char *gaps = WsfcsimGaps();
  EXPECT(strstr(gaps, "OpenCluster") == NULL && strstr(gaps, "BackupClusterDatabase") == NULL);
  WsfcsimFree(gaps);
  EXPECT(BackupClusterDatabase(cluster, u"backup") == ERROR_CALL_NOT_IMPLEMENTED);
  EXPECT(WsfcsimCallCount("BackupClusterDatabase") == 2);
  EXPECT(WsfcsimRun("clear gaps") == 0);
}

static void wrong_requests(void) {
  const char *const unknown[] = {NULL, "", "WsfcsimRun", "ResUtilEnumResources", "\xFF", "Open*"};
  for (size_t i = 0; i < sizeof unknown / sizeof unknown[0]; i++) {
    EXPECT(WsfcsimFailCalls(unknown[i], 1, OFFLINE) == ERROR_INVALID_PARAMETER);
    EXPECT(WsfcsimCallCount(unknown[i]) == -1 && strstr(WsfcsimReason(), "neither") != NULL);
  }
  EXPECT(WsfcsimCallCount("OpenClustr") == -1);
  EXPECT(strstr(WsfcsimReason(), "did you mean OpenCluster?") != NULL);
  EXPECT(WsfcsimCallCount("VM_START_MIGRATION") == -1);
  EXPECT(strstr(WsfcsimReason(), "full name") != NULL);
  EXPECT(WsfcsimFailCalls("OpenCluster", 1, 0) == ERROR_INVALID_PARAMETER);
  EXPECT(strstr(WsfcsimReason(), "status 0") != NULL);
  EXPECT(WsfcsimCallCount("OpenCluster") > 0 && WsfcsimReason()[0] == '\0');
}

#ifndef _WIN32
enum { THREADS = 8, FAILURES = 2000000 };

static void *call_until_success(void *failures) {
  while (send_code(CLUSCTL_RESOURCE_GET_ID) == OFFLINE)
    ++*(long *)failures;
  return NULL;
}

static void threads_share_the_failures(void) {
  pthread_t threads[THREADS];
  long failures[THREADS] = {0}, sum = 0;
  EXPECT(WsfcsimFailCalls("CLUSCTL_RESOURCE_GET_ID", FAILURES, OFFLINE) == 0);
  for (int i = 0; i < THREADS; i++)
    EXPECT(pthread_create(&threads[i], NULL, call_until_success, &failures[i]) == 0);
  for (int i = 0; i < THREADS; i++) {
    EXPECT(pthread_join(threads[i], NULL) == 0);
    sum += failures[i];
  }
  EXPECT(sum == FAILURES && WsfcsimCallCount("CLUSCTL_RESOURCE_GET_ID") == FAILURES + THREADS);
}
#endif

int main(void) {
  FAILS_ONCE(OpenCluster, (NULL), NULL); /* before there is a cluster */
  cluster = OpenCluster(NULL);
  vm = OpenClusterResource(cluster, u"Virtual Machine SQL01");
  every_kind_of_result();
  a_failed_call_does_not_reach_the_cluster();
  lines_neither_count_nor_fail();
  requests_for_one_call();
  wrong_requests(); /* before WsfcsimGaps(), after which the library prints no warning */
  a_staged_failure_is_no_gap();
#ifndef _WIN32
  threads_share_the_failures();
#endif
  puts(problems == 0 ? "as documented" : "FAILED");
  return problems != 0;
}
