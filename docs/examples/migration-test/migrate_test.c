/* Criterion runs each test in a process of its own, so each gets a new cluster.  CMake builds this
 * file three times.  HAS_CODES says whether the cluster of CLUSTER_FILE accepts the migration
 * codes.  With the library wsfcsim-real, the suite "anywhere" runs on a real cluster instead. */
#include "migrate.h"
#include "vm.h"
#include <criterion/criterion.h>
#include <criterion/hooks.h>
#include <criterion/options.h>
#include <criterion/stats.h>
#include <stdio.h>
#include <stdlib.h>
#include <wsfcsim.h>

/* Runs a line of the scenario language.  The test fails unless the line succeeds. */
#define CLUSTER(line) cr_assert(WsfcsimRun(line) == 0, "%s", WsfcsimReason())

/* Calls migrate() with a time limit of ten minutes, and compares its status. */
#define MIGRATE(name, node, expected)                                                              \
  do {                                                                                             \
    DWORD status = migrate(name, node, 600);                                                       \
    cr_assert(status == (expected), "migrate() returned %u, not %s", (unsigned)status, #expected); \
  } while (0)

/* This runs before every suite.  Without the variable, wsfcsim has a built-in cluster. */
__attribute__((constructor)) static void choose_cluster(void) {
  if (!WsfcsimIsSimulated())
    return;
#ifdef _WIN32
  _putenv_s("WSFCSIM_SCENARIO", CLUSTER_FILE);
#else
  setenv("WSFCSIM_SCENARIO", CLUSTER_FILE, 1);
#endif
}

/* --- tests for a simulated or a real cluster --- */

enum { LINE_SIZE = 1024 };

/* Like CLUSTER(), with the arguments of printf(). */
#define CLUSTER_F(...)                                                                             \
  do {                                                                                             \
    char formatted[LINE_SIZE];                                                                     \
    (void)snprintf(formatted, sizeof formatted, __VA_ARGS__);                                      \
    CLUSTER(formatted);                                                                            \
  } while (0)

/* These are the names in CLUSTER_FILE.  On a real cluster, the environment replaces them. */
static const char *vm = "SQL01", *source = "NODE1", *destination = "NODE2";
static bool may_have_moved;

/* All tests share a real cluster. */
ReportHook(PRE_ALL)(struct criterion_test_set *tests) {
  (void)tests;
  if (!WsfcsimIsSimulated())
    criterion_options.jobs = 1;
}

/* Criterion prints a failed assertion of a teardown, but does not count it. */
ReportHook(POST_ALL)(struct criterion_global_stats *stats) {
  if (stats->asserts_failed > 0 && stats->tests_failed == 0)
    stats->tests_failed = 1;
}

static const char *required_name(const char *variable) {
  const char *name = getenv(variable);
  if (name == NULL || name[0] == '\0')
    cr_skip_test("On a real cluster, set %s.", variable);
  return name;
}

static void expect_vm_on(const char *node) {
  CLUSTER_F("check group '%s' OwnerNode '%s'", vm, node);
  CLUSTER_F("check vm '%s' VmState Running", vm);
}

static void find_vm(void) {
  if (!WsfcsimIsSimulated()) {
    vm = required_name("TEST_VM");
    source = required_name("TEST_SOURCE");
    destination = required_name("TEST_DESTINATION");
  }
  expect_vm_on(source);
  may_have_moved = true;
}

static void await_end_of_migration(void) {
  CLUSTER_F("await vm '%s' MigrationState not Setup within 10min", vm);
  CLUSTER_F("await vm '%s' MigrationState not 'Data Transfer' within 10min", vm);
  CLUSTER_F("await vm '%s' MigrationState not Move within 10min", vm);
  CLUSTER_F("await group '%s' State not Pending within 10min", vm);
}

/* Criterion runs this also after a failed assertion.  It does not rely on migrate(), which may be
 * the cause, and may have left a migration under way. */
static void put_vm_back(void) {
  char is_back[LINE_SIZE];
  struct vm handles;
  if (!may_have_moved)
    return;
  await_end_of_migration();
  (void)snprintf(is_back, sizeof is_back, "check group '%s' OwnerNode '%s'", vm, source);
  if (WsfcsimRun(is_back) == 0)
    return;
  DWORD status = vm_open(&handles, vm);
  if (status == ERROR_SUCCESS)
    status = vm_start_migration(&handles, source);
  vm_close(&handles);
  cr_assert(status == ERROR_SUCCESS, "%s cannot return to %s: %u", vm, source, (unsigned)status);
  CLUSTER_F("await group '%s' OwnerNode '%s' within 10min", vm, source);
  await_end_of_migration();
}

TestSuite(anywhere, .init = find_vm, .fini = put_vm_back);

Test(anywhere, moves_the_vm) {
  MIGRATE(vm, destination, ERROR_SUCCESS);
  expect_vm_on(destination);
}

Test(anywhere, moves_the_vm_there_and_back) {
  MIGRATE(vm, destination, ERROR_SUCCESS);
  MIGRATE(vm, source, ERROR_SUCCESS);
  expect_vm_on(source);
}

Test(anywhere, leaves_the_vm_if_the_node_is_unknown) {
  cr_assert(migrate(vm, "NO-SUCH-NODE", 600) != ERROR_SUCCESS);
  expect_vm_on(source);
}

/* --- tests with lines that only a simulation can run or judge --- */

static void require_simulation(void) {
  if (!WsfcsimIsSimulated())
    cr_skip_test("This test requires a simulated cluster.");
}

TestSuite(migrate, .init = require_simulation);

Test(migrate, keeps_the_downtime_short) {
  MIGRATE("SQL01", "NODE2", ERROR_SUCCESS);
  CLUSTER("check downtime SQL01 below 1s");
  CLUSTER("check never group SQL01 State Failed");
}

Test(migrate, refuses_a_vm_that_is_off) {
  CLUSTER("Stop-VM SQL01");
  MIGRATE("SQL01", "NODE2", ERROR_INVALID_STATE);
}

Test(migrate, refuses_a_wrong_node) {
  MIGRATE("SQL01", "NODE9", ERROR_CLUSTER_NODE_NOT_FOUND);
  CLUSTER("check never vm SQL01 MigrationState Setup");
}

/* Only the control code has the argument hHostNode. */
Test(migrate, asks_the_node_that_hosts_the_vm, .disabled = !HAS_CODES) {
  CLUSTER("Move-ClusterVirtualMachineRole SQL01 -Node NODE2");
  cr_assert(WsfcsimRun("control 'Virtual Machine SQL01' CLUSCTL_RESOURCE_VM_START_MIGRATION "
                       "text=NODE3 node=NODE1") == ERROR_HOST_NODE_NOT_RESOURCE_OWNER);
  MIGRATE("SQL01", "NODE3", ERROR_SUCCESS);
}

Test(migrate, cancels_a_migration_that_hangs) {
  CLUSTER("fault vm SQL01 hangs when SQL01 enters copying memory");
  MIGRATE("SQL01", "NODE2", WAIT_TIMEOUT);
  CLUSTER("check faults happened");
  CLUSTER("await vm SQL01 MigrationState Canceled within 1min");
  CLUSTER("check group SQL01 OwnerNode NODE1");
}

/* Another VM takes the only migration slot of NODE1. */
static void occupy_all_slots(void) {
  CLUSTER("Set-VMHost -ComputerName NODE1 -MaximumVirtualMachineMigrations 1");
  CLUSTER("vm WEB01 on NODE1 memory=8GB");
  CLUSTER("Add-ClusterVirtualMachineRole -VMName WEB01");
  CLUSTER("Move-ClusterVirtualMachineRole WEB01 -Node NODE3 -Wait 0");
}

/* Without a free slot, a group move waits in a queue, but the control code's attempt fails. */
Test(migrate, waits_for_a_slot_if_it_can) {
  occupy_all_slots();
  if (HAS_CODES)
    MIGRATE("SQL01", "NODE2", ERROR_OPERATION_ABORTED);
  else
    MIGRATE("SQL01", "NODE2", ERROR_SUCCESS);
}

Test(migrate, leaves_no_move_in_the_queue) {
  occupy_all_slots();
  if (HAS_CODES) {
    MIGRATE("SQL01", "NODE2", ERROR_OPERATION_ABORTED);
  } else {
    CLUSTER("fault vm WEB01 hangs when WEB01 enters copying memory");
    MIGRATE("SQL01", "NODE2", WAIT_TIMEOUT);
  }
  CLUSTER("Move-ClusterVirtualMachineRole WEB01 -Cancel");
  CLUSTER("advance 10min");
  CLUSTER("check group SQL01 OwnerNode NODE1");
}

Test(migrate, reports_a_staged_failure) {
  CLUSTER("fault migration SQL01 fails=0x80070569");
  MIGRATE("SQL01", "NODE2", ERROR_OPERATION_ABORTED);
  CLUSTER("check faults happened");
  CLUSTER("check group SQL01 OwnerNode NODE1");
}

/* The cluster is healthy, but the call does not reach it. */
Test(migrate, reports_a_lost_connection) {
  const char *code = "CLUSCTL_RESOURCE_VM_START_MIGRATION";
  cr_assert(WsfcsimFailCalls(code, 1, RPC_S_SERVER_UNAVAILABLE) == 0, "%s", WsfcsimReason());
  MIGRATE("SQL01", "NODE2", RPC_S_SERVER_UNAVAILABLE);
  cr_assert(WsfcsimCallCount("MoveClusterGroupEx") == 0, "migrate() fell back on a group move");
}

Test(migrate, reports_a_crash_of_the_source) {
  CLUSTER("fault host NODE1 crash when SQL01 enters copying memory");
  MIGRATE("SQL01", "NODE2", ERROR_OPERATION_ABORTED);
  CLUSTER("check faults happened");
}
