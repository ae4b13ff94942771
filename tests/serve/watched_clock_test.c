/* The clocks of a server for a person who looks on. */
#include "tests/serve/server_with_clients.h"

Test(watched_clock, the_clock_watch_stands_after_a_line_that_has_changed_nothing) {
  begin(TWO_NODES "fault service B crash\n", "watch");
  (void)line(a, "Test-Connection A");
  (void)line(a, "Resume-ClusterNode A");
  uint64_t before = now();
  for (int i = 0; i < 2; i++)
    pass(SECOND);
  cr_expect_eq(now(), before);
  (void)line(a, "Add-ClusterGroup G");
  for (int i = 0; i < 2; i++)
    pass(SECOND);
  cr_expect_gt(now(), before);
  end();
}

Test(watched_clock, the_watch_clock_runs_only_while_something_happens) {
  begin(TWO_NODES "Move-ClusterVirtualMachineRole V B -Wait 0\n", "watch:10x");
  uint64_t began = now();
  pass(5 * SECOND);
  cr_expect_eq(now(), began); /* nobody has acted yet */
  (void)line(a, "Add-ClusterGroup G");
  pass(0);
  pass(SECOND / 10);
  cr_expect_eq(now(), began + SECOND);
  send_line(a, "advance 1h");
  pass(SECOND / 10);
  cr_expect_eq(now(), began + 2 * SECOND); /* the move is shown, and the rest is skipped */
  pass(6 * SECOND);
  cr_expect(a->answered && now() == began + 3601 * SECOND);
  pass(60 * SECOND);
  cr_expect_eq(now(), began + 3601 * SECOND);
  end();
}

Test(watched_clock, the_watch_clock_runs_while_a_goal_counts) {
  lab_name = "rest";
  begin(TWO_NODES "task \"Pause B.\"\ncheck for 10min node B State Paused\n", "watch:10x");
  (void)line(a, "Suspend-ClusterNode B");
  uint64_t began = now();
  pass(0);
  pass(60 * SECOND);
  pass(60 * SECOND);
  cr_expect_eq(now(), began + 600 * SECOND);
  cr_expect_not_null(strstr(line(a, "grade"), "lab solved"));
  end();
}

Test(watched_clock, a_paused_clock_holds_a_command_and_goes_on_by_steps) {
  begin(TWO_NODES, "paused");
  uint64_t began = now(), steps = 0;
  send_line(a, "Move-ClusterVirtualMachineRole V B");
  pass(600 * SECOND);
  cr_expect(!a->answered && now() == began);
  server_request(server, b->own, REQUEST_LINE, REQUEST_JUMPS, "advance 1s", &b->receiver);
  pass(0);
  cr_expect(b->answered && !a->answered && now() == began + SECOND);
  for (uint64_t before = now(); !a->answered && steps < 100; steps++, before = now()) {
    (void)ask(b, REQUEST_STEP, "");
    cr_expect_leq(now() - before, SECOND);
  }
  cr_expect(a->answered && steps > 3);
  end();
}
