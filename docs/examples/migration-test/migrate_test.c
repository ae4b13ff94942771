/* Criterion runs each test in a process of its own, so each gets a new cluster.  CMake builds this
 * file twice: HAS_CODES says whether the cluster of CLUSTER_FILE accepts the migration codes. */
#include "migrate.h"
#include <criterion/criterion.h>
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
#ifdef _WIN32
  _putenv_s("WSFCSIM_SCENARIO", CLUSTER_FILE);
#else
  setenv("WSFCSIM_SCENARIO", CLUSTER_FILE, 1);
#endif
}

Test(migrate, moves_the_vm) {
  MIGRATE("SQL01", "NODE2", ERROR_SUCCESS);
  CLUSTER("check group SQL01 OwnerNode NODE2");
  CLUSTER("check vm SQL01 VmState Running");
}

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
  CLUSTER("fault vm WEB01 hangs when WEB01 enters copying memory");
  if (HAS_CODES)
    MIGRATE("SQL01", "NODE2", ERROR_OPERATION_ABORTED);
  else
    MIGRATE("SQL01", "NODE2", WAIT_TIMEOUT);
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
