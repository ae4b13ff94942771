/* Restarts, failovers and the retry, as the properties count them. */
#include "model/resources/failure_policy.h"
#include "model/resources/resource.h"
#include "tests/support/small_lab.h"
#include "tests/support/test.h"

/* One resource that is Online on the first of `nodes`. */
static struct cluster *one_resource(uint32_t nodes) {
  struct world_shape shape = {.nodes = nodes, .resources = 1, .policies = true};
  struct cluster *c = explore_world(&shape, 0, NULL);
  lab_do(c, EVENT_ONLINE_GROUP, 0, 0, 0);
  lab_do(c, EVENT_RESOURCE_STARTED, 0, 0, 0);
  cr_assert_eq(cluster_resource(c, 0)->state, RESOURCE_ONLINE);
  return c;
}

static void fail_and_restart(struct cluster *c) {
  lab_do(c, EVENT_RESOURCE_FAILED, 0, 0, 0);
  lab_do(c, EVENT_RESTART_RESOURCE, 0, 0, 0);
  lab_do(c, EVENT_RESOURCE_STARTED, 0, 0, 0);
}

/* FOV-012 FOV-013: with threshold t, failure t + 1 within the period is one too many. */
Test(failure_policy, threshold) {
  for (uint32_t threshold = 0; threshold < 5; threshold++)
    for (unsigned period_over = 0; period_over < 2; period_over++) {
      struct cluster *c = one_resource(2);
      cluster_resource(c, 0)->restart_threshold = threshold;
      for (uint32_t i = 0; i < threshold; i++) {
        check_row(i, failure_policy_restarts_left(c, 0) == threshold - i);
        fail_and_restart(c);
        check_row(i, cluster_group(c, 0)->owner == 0);
      }
      check_row(threshold, failure_policy_restarts_left(c, 0) == 0);
      if (period_over)
        lab_do(c, EVENT_RESTART_PERIOD_OVER, 0, 0, 0);
      lab_do(c, EVENT_RESOURCE_FAILED, 0, 0, 0);
      bool stays = period_over && threshold > 0;
      check_row(threshold, (cluster_group(c, 0)->owner == 0) == stays);
      free(c);
    }
}

/* FOV-009..011 FOV-014 FOV-016: what follows the last restart. */
Test(failure_policy, action) {
  static const struct {
    enum restart_action action;
    uint32_t retry_period;
    enum resource_wait wait;
    uint32_t owner;
  } rows[] = {{RESTART_ACTION_DONT_RESTART, 3600000, WAIT_NONE, 0},
              {RESTART_ACTION_RESTART_NO_NOTIFY, 3600000, WAIT_RETRY, 0},
              {RESTART_ACTION_RESTART_NO_NOTIFY, FOREVER, WAIT_NONE, 0},
              {RESTART_ACTION_RESTART_NOTIFY, 3600000, WAIT_NONE, 1}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct cluster *c = one_resource(2);
    cluster_resource(c, 0)->restart_action = rows[i].action;
    cluster_resource(c, 0)->restart_threshold = 0;
    cluster_resource(c, 0)->retry_period = rows[i].retry_period;
    lab_do(c, EVENT_RESOURCE_FAILED, 0, 0, 0);
    check_row(i, cluster_resource(c, 0)->wait == rows[i].wait);
    check_row(i, cluster_group(c, 0)->owner == rows[i].owner);
    free(c);
  }
}

/* FOV-016 and the switch retry-on-failure: the retry fails. */
Test(failure_policy, retry_that_fails) {
  for (uint8_t series = 0; series < 2; series++) {
    struct cluster *c = one_resource(1);
    c->switches[SWITCH_RETRY_ON_FAILURE] = series ? RETRY_SERIES : RETRY_ONCE;
    cluster_resource(c, 0)->restart_threshold = 0;
    lab_do(c, EVENT_RESOURCE_FAILED, 0, 0, 0);
    cr_assert_eq(cluster_resource(c, 0)->wait, WAIT_RETRY, "no other node");
    lab_do(c, EVENT_RESTART_RESOURCE, 0, 0, 0);
    lab_do(c, EVENT_RESOURCE_FAILED, 0, 0, 0);
    check_row(series, cluster_resource(c, 0)->wait == (series ? WAIT_RETRY : WAIT_NONE));
    cr_assert_eq(lab_do(c, EVENT_ONLINE_RESOURCE, 0, 0, 0), WIN32_IO_PENDING);
    cr_assert_not(cluster_resource(c, 0)->retried, "everything is there again");
    free(c);
  }
}

static void use_up_restarts(struct cluster *c, uint32_t resource) {
  lab_fail_start(c, resource);
  while (cluster_resource(c, resource)->wait == WAIT_RESTART) {
    lab_do(c, EVENT_RESTART_RESOURCE, resource, 0, 0);
    lab_fail_start(c, resource);
  }
}

/* STA-028.  No host has memory for a machine: it starts when one has, whether the retry has been
 * made or not; not where nobody wants retries, and not before 2012, where nothing says what it
 * lacks. */
Test(failure_policy, machine_without_memory) {
  static const struct {
    enum functional_level level;
    uint32_t retry_period;
    bool retried, starts;
  } rows[] = {{LEVEL_WS2022, 3600000, false, true},
              {LEVEL_WS2022, 3600000, true, true},
              {LEVEL_WS2022, FOREVER, false, false},
              {LEVEL_WS2008R2, 3600000, true, false}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct cluster *c = lab_of(2, 1, 0);
    uint32_t machine = cluster_vm(c, 0)->resource;
    struct resource *resource = cluster_resource(c, machine);
    c->level = rows[i].level;
    resource->restart_action = RESTART_ACTION_RESTART_NOTIFY;
    resource->restart_threshold = 1;
    resource->retry_period = rows[i].retry_period;
    lab_do(c, EVENT_TAKE_HOST_MEMORY, LAB_DESTINATION, 0, cluster_host(c, LAB_DESTINATION)->memory);
    lab_do(c, EVENT_HOST_CRASHED, LAB_SOURCE, 0, 0);
    lab_lose(c, LAB_SOURCE);
    use_up_restarts(c, machine);
    if (rows[i].retried) {
      check_row(i, lab_do(c, EVENT_RESTART_RESOURCE, machine, 0, 0) == WIN32_SUCCESS);
      use_up_restarts(c, machine);
    }
    check_row(i, resource->state == RESOURCE_FAILED);
    check_row(
        i, resource_status_information(c, machine) ==
               (rows[i].level == LEVEL_WS2008R2 ? 0 : RESOURCE_FAILED_DUE_TO_INSUFFICIENT_MEMORY));
    lab_do(c, EVENT_TAKE_HOST_MEMORY, LAB_DESTINATION, 0, 0);
    check_row(i, (resource->state == RESOURCE_ONLINE_PENDING) == rows[i].starts);
    check_row(i, (resource_status_information(c, machine) != 0) ==
                     (!rows[i].starts && rows[i].level != LEVEL_WS2008R2));
    free(c);
  }
}

/* FOV-020..023: failovers that a resource causes count, those of a lost node do not. */
Test(failure_policy, failovers) {
  struct cluster *c = one_resource(3);
  cluster_resource(c, 0)->restart_threshold = 0;
  cluster_group(c, 0)->failover_threshold = UINT32_MAX;
  cr_assert_eq(failure_policy_failovers_left(c, 0), 2, "three nodes");
  for (uint32_t owner = 1; owner < 3; owner++) {
    lab_do(c, EVENT_RESOURCE_FAILED, 0, 0, 0);
    check_row(owner, cluster_group(c, 0)->owner == owner);
    lab_do(c, EVENT_RESOURCE_STARTED, 0, 0, 0);
  }
  cr_assert_eq(failure_policy_failovers_left(c, 0), 0);
  lab_do(c, EVENT_RESOURCE_FAILED, 0, 0, 0);
  cr_assert_eq(cluster_group(c, 0)->owner, 2);
  cr_assert_eq(cluster_group(c, 0)->state, GROUP_FAILED);
  lab_do(c, EVENT_HOST_CRASHED, 2, 0, 0);
  lab_lose(c, 2);
  cr_assert_eq(cluster_group(c, 0)->owner, 0, "the node is lost");
  cr_assert_eq(cluster_resource(c, 0)->state, RESOURCE_ONLINE_PENDING);
  lab_do(c, EVENT_FAILOVER_PERIOD_OVER, 0, 0, 0);
  cr_assert_eq(failure_policy_failovers_left(c, 0), 2);
  free(c);
}

/* What may fail, and when nobody is there to notice. */
Test(failure_policy, refusals) {
  struct cluster *c = one_resource(2);
  lab_do(c, EVENT_OFFLINE_GROUP, 0, 0, 0);
  lab_do(c, EVENT_RESOURCE_STOPPED, 0, 0, 0);
  cr_assert_eq(lab_do(c, EVENT_FAIL_RESOURCE, 0, 0, 0), WIN32_INVALID_STATE);
  cr_assert_eq(lab_do(c, EVENT_RESTART_RESOURCE, 0, 0, 0), WIN32_INVALID_STATE);
  cr_assert_eq(lab_do(c, EVENT_FAIL_OVER_GROUP, 0, 0, 0), WIN32_INVALID_STATE);
  cr_assert_eq(lab_do(c, EVENT_FAIL_OVER_GROUP, 0, 7, 0), WIN32_INVALID_PARAMETER);
  lab_do(c, EVENT_ONLINE_GROUP, 0, 0, 0);
  lab_do(c, EVENT_HOST_CRASHED, 0, 0, 0);
  cr_assert_eq(lab_do(c, EVENT_FAIL_RESOURCE, 0, 0, 0), WIN32_HOST_NODE_NOT_AVAILABLE);
  cr_assert_eq(lab_do(c, EVENT_RESOURCE_STARTED, 0, 0, 0), WIN32_INVALID_STATE);
  free(c);
}
