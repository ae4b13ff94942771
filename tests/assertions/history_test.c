/* Checks of the history see what a program has done through ClusAPI, and say when they cannot. */
#include <clusapi.h>
#include <criterion/criterion.h>
#include <string.h>
#include <wsfcsim.h>

static void expect_status(const char *line, DWORD expected) {
  DWORD status = WsfcsimRun(line);
  cr_expect(status == expected, "%s returned %u: %s", line, (unsigned)status, WsfcsimReason());
}

static void pause_and_resume(HNODE node, int times) {
  for (int i = 0; i < times; i++)
    cr_assert(PauseClusterNode(node) == 0 && ResumeClusterNode(node) == 0);
}

Test(history, has_the_calls_before_the_first_line_and_keeps_handles) {
  HNODE node = OpenClusterNode(OpenCluster(NULL), TEXT("NODE2"));
  pause_and_resume(node, 1);
  expect_status("check never node NODE2 State Paused", WSFCSIM_ASSERTION_FAILED);
  expect_status("check never node NODE1 State Paused", 0);
  cr_expect(GetClusterNodeState(node) == ClusterNodeUp);
}

Test(history, outlasts_checkpoints_and_invalid_lines) {
  expect_status("Suspend-ClusterNode NODE1\nResume-ClusterNode NODE1", 0);
  pause_and_resume(OpenClusterNode(OpenCluster(NULL), TEXT("NODE2")), 2000);
  expect_status("timing setup=9s nonsense=1s", WSFCSIM_INVALID_LINE);
  expect_status("check ever node NODE1 State Paused", 0);
}

Test(history, begins_again_with_another_cluster) {
  expect_status("Stop-VM SQL01", 0);
  WsfcsimFree(WsfcsimOpen(NULL, NULL, NULL));
  expect_status("check never vm SQL01 VmState Off", 0);
}

Test(history, that_is_too_long_is_an_error_and_no_pass) {
  HNODE node = OpenClusterNode(OpenCluster(NULL), TEXT("NODE2"));
  pause_and_resume(node, 126000);
  expect_status("check never node NODE1 State Paused", WSFCSIM_INVALID_LINE);
  cr_expect(strstr(WsfcsimReason(), "too long") != NULL);
  expect_status("timing setup=9s nonsense=1s", WSFCSIM_INVALID_LINE);
  expect_status("move SQL01 node=NODE2\nadvance 4s\ncheck vm SQL01 MigrationState 2", 0);
}
