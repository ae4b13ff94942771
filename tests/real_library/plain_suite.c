/* A suite without Criterion for wsfcsim-real, on Linux and under Wine.  It needs a served cluster
 * with the running VM SQL01.  Usage: plain_suite OWNER OTHER_NODE */
#include <wsfcsim.h>

#include <pthread.h>
#include <stdio.h>
#include <string.h>

#ifdef __MINGW32__ /* the clusapi.h of mingw-w64 10 does not compile */
void *WINAPI OpenCluster(LPCWSTR name);
void *WINAPI OpenClusterResource(void *cluster, LPCWSTR name);
DWORD WINAPI ClusterResourceControl(void *resource, void *node, DWORD code, void *in, DWORD in_size,
                                    void *out, DWORD out_size, DWORD *returned);
#define CLUSCTL_RESOURCE_VM_START_MIGRATION 0x01600004
#else
#include <clusapi.h>
#endif

enum { TEXT_SIZE = 256, SHORT_WAIT_MS = 300 };

static int failures;

static void expect(int holds, const char *what) {
  if (!holds)
    printf("FAILED %s: %s\n", what, WsfcsimReason());
  failures += !holds;
}
#define EXPECT(condition) expect(condition, #condition)

static DWORD run_with(const char *begin, const char *node, const char *end) {
  char line[TEXT_SIZE];
  (void)snprintf(line, sizeof line, "%s %s %s", begin, node, end);
  return WsfcsimRun(line);
}

static int answer_has(char *answer, const char *part) {
  int has = strstr(answer, part) != NULL;
  WsfcsimFree(answer);
  return has;
}

static void migrate_to(const char *node) {
  WCHAR wide[TEXT_SIZE] = {0};
  DWORD units = 0;
  for (; node[units] != '\0'; units++)
    wide[units] = (WCHAR)node[units];
  EXPECT(ClusterResourceControl(OpenClusterResource(OpenCluster(NULL), u"Virtual Machine SQL01"),
                                NULL, CLUSCTL_RESOURCE_VM_START_MIGRATION, wide,
                                (units + 1) * sizeof(WCHAR), NULL, 0, NULL) == 0);
  EXPECT(run_with("await group SQL01 OwnerNode", node, "within 2min") == 0);
  EXPECT(WsfcsimRun("await vm SQL01 MigrationState None within 1min") == 0);
}

static void judges_assertions(const char *owner, const char *other) {
  EXPECT(run_with("# a comment\r\ncheck group SQL01 OwnerNode", owner, "\n") == 0);
  EXPECT(run_with("check group SQL01 OwnerNode", other, "") == WSFCSIM_ASSERTION_FAILED);
  EXPECT(strstr(WsfcsimReason(), owner) != NULL);
  EXPECT(WsfcsimRun("check group NOBODY State not Online") == WSFCSIM_ASSERTION_FAILED);
  EXPECT(WsfcsimRun("chekc group SQL01 State Online") == WSFCSIM_INVALID_LINE);
  EXPECT(WsfcsimRun("check group SQL01 State not Faild") == WSFCSIM_INVALID_LINE);
  EXPECT(WsfcsimRun("await vm SQL01 VmState not Of within 1s") == WSFCSIM_INVALID_LINE);
  EXPECT(run_with("check group SQL01 OwnerNode not", other, "") == 0);
  EXPECT(WsfcsimRun("await role SQL01 OwnerNode not NDOE2 within 1s") == WSFCSIM_INVALID_LINE);
  EXPECT(WsfcsimRun("check role SQL01 OwnerNode not NDOE2") == WSFCSIM_INVALID_LINE);
  EXPECT(strstr(WsfcsimReason(), "no host 'NDOE2'") != NULL);
  EXPECT(WsfcsimRun("check resource SQL01 State Online") == WSFCSIM_ASSERTION_FAILED);
  EXPECT(strstr(WsfcsimReason(), "did you mean 'Virtual Machine SQL01'?") != NULL);
  EXPECT(WsfcsimRun(NULL) == WSFCSIM_INVALID_LINE);
  EXPECT(answer_has(WsfcsimCommand("check vm SQL01 VmState Running"), "\"succeeded\":true"));
  EXPECT(answer_has(WsfcsimCommandEx("check vm SQL01 VmState Off", NULL, NULL), "\"failed\":true"));
  ULONGLONG began = WsfcsimTickCount();
  EXPECT(WsfcsimRun("await vm SQL01 VmState Off within 300ms") == WSFCSIM_ASSERTION_FAILED);
  EXPECT(WsfcsimTickCount() - began >= SHORT_WAIT_MS / 2);
}

static void refuses_what_needs_a_simulation(void) {
  static const char status[] = "\"status\":536870913";
  char reason[TEXT_SIZE] = "";
  EXPECT(WsfcsimRun("fault host NODE1 crash") == WSFCSIM_NEEDS_SIMULATION);
  EXPECT(WsfcsimRun("check downtime SQL01 below 1s") == WSFCSIM_NEEDS_SIMULATION);
  /* The false check is not reached. */
  EXPECT(WsfcsimRun("check vm SQL01 VmState Off\nadvance 1s") == WSFCSIM_NEEDS_SIMULATION);
  EXPECT(strstr(WsfcsimReason(), "advance 1s: ") != NULL);
  EXPECT(WsfcsimFailCalls("OpenCluster", 1, ERROR_ACCESS_DENIED) == WSFCSIM_NEEDS_SIMULATION);
  EXPECT(WsfcsimCallCount("OpenCluster") == -1 && WsfcsimReason()[0] != '\0');
  EXPECT(answer_has(WsfcsimCommand("Stop-ClusterGroup SQL01"), status));
  EXPECT(answer_has(WsfcsimCommandEx("Stop-ClusterGroup SQL01", NULL, NULL), status));
  EXPECT(!answer_has(WsfcsimCommand("check vm SQL01 VmState Running\nStop-ClusterGroup SQL01"),
                     "\"succeeded\":true"));
  EXPECT(answer_has(WsfcsimOpen(NULL, NULL, NULL), status));
  EXPECT(answer_has(WsfcsimGaps(), status));
  EXPECT(!WsfcsimWriteValidationReport("report.htm", "", reason, sizeof reason) && reason[0] != 0);
}

/* The main thread must be able to assert while this one waits. */
static void *await_other_owner(void *node) {
  return run_with("await group SQL01 OwnerNode", node, "within 2min") == 0 ? node : NULL;
}

int main(int argc, char **argv) {
  pthread_t waiter;
  void *result = NULL;
  if (argc != 3 || WsfcsimIsSimulated()) {
    puts("expected two nodes, and the library wsfcsim-real");
    return 2;
  }
  WsfcsimDriveClock(TRUE);
  migrate_to(argv[2]);
  migrate_to(argv[1]);
  refuses_what_needs_a_simulation();
  EXPECT(pthread_create(&waiter, NULL, await_other_owner, argv[2]) == 0);
  judges_assertions(argv[1], argv[2]);
  migrate_to(argv[2]);
  EXPECT(pthread_join(waiter, &result) == 0 && result != NULL);
  migrate_to(argv[1]);
  if (failures == 0)
    puts("as documented");
  return failures != 0;
}
