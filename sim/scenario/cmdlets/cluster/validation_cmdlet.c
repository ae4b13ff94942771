/* Test-Cluster: those validation tests that simulated hosts can fail (docs/fidelity.md row
 * "validation"). */
#include "model/hardware/hardware.h"
#include "model/machines/migration_cause.h"
#include "model/nodes/link.h"
#include "model/nodes/network.h"
#include "model/nodes/quorum_loss.h"
#include "model/placement/placement.h"
#include "model/quorum/quorum.h"
#include "model/resources/storage.h"
#include "model/state/node_set.h"
#include "sim/requests/world_deeds.h"
#include "sim/requests/world_differences.h"
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/reading/migration_failure.h"
#include <stdio.h>

enum verdict { VERDICT_SUCCESS, VERDICT_WARNING, VERDICT_FAILURE };

/* The worst that it finds is added to `finding` as a sentence. */
typedef enum verdict validation(const struct cluster *cluster, uint64_t hosts,
                                struct text *finding);

static const char *host_name(const struct cluster *cluster, uint32_t node) {
  return cluster_name(cluster, OBJECT_NODE, node);
}

static enum verdict validate_quorum(const struct cluster *cluster, uint64_t hosts,
                                    struct text *finding) {
  for (; hosts != 0; hosts &= hosts - 1)
    if (!quorum_loss_is_survived(cluster, node_set_first(hosts))) {
      text_format(finding, "Without %s the cluster has no majority.",
                  host_name(cluster, node_set_first(hosts)));
      return VERDICT_WARNING;
    }
  return VERDICT_SUCCESS;
}

static enum verdict validate_resources(const struct cluster *cluster, uint64_t hosts,
                                       struct text *finding) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++) {
    const struct resource *resource = cluster_resource(cluster, i);
    if (resource->deleted || resource->state == RESOURCE_ONLINE ||
        !node_set_has(hosts, cluster_group(cluster, resource->group)->owner))
      continue;
    text_format(finding, "The resource '%s' is not online.",
                cluster_name(cluster, OBJECT_RESOURCE, i));
    return VERDICT_WARNING;
  }
  return VERDICT_SUCCESS;
}

static enum verdict validate_pair(const struct cluster *cluster, uint32_t a, uint32_t b) {
  uint32_t networks = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
    networks += network_connects(cluster, i, a, b);
  return !link_hears(cluster, a, b) ? VERDICT_FAILURE
         : networks < 2             ? VERDICT_WARNING
                                    : VERDICT_SUCCESS;
}

static enum verdict validate_networks(const struct cluster *cluster, uint64_t hosts,
                                      struct text *finding) {
  enum verdict worst = VERDICT_SUCCESS;
  for (; hosts != 0; hosts &= hosts - 1)
    for (uint64_t others = hosts & (hosts - 1); others != 0; others &= others - 1) {
      uint32_t a = node_set_first(hosts), b = node_set_first(others);
      enum verdict verdict = validate_pair(cluster, a, b);
      if (verdict <= worst)
        continue;
      worst = verdict;
      text_clear(finding);
      text_format(finding, "%s network connects %s and %s.",
                  worst == VERDICT_FAILURE ? "No" : "Only one", host_name(cluster, a),
                  host_name(cluster, b));
    }
  return worst;
}

static enum verdict validate_disks(const struct cluster *cluster, uint64_t hosts,
                                   struct text *finding) {
  for (; hosts != 0; hosts &= hosts - 1)
    if (!storage_reached(cluster, node_set_first(hosts))) {
      text_format(finding, "%s does not reach the shared storage.",
                  host_name(cluster, node_set_first(hosts)));
      return VERDICT_FAILURE;
    }
  return VERDICT_SUCCESS;
}

static enum verdict validate_vendors(const struct cluster *cluster, uint64_t hosts,
                                     struct text *finding) {
  uint32_t first = node_set_first(hosts);
  for (; hosts != 0; hosts &= hosts - 1)
    if (hardware_number(cluster, hardware_of_host(first), HW_HOST_VENDOR) !=
        hardware_number(cluster, hardware_of_host(node_set_first(hosts)), HW_HOST_VENDOR)) {
      text_format(finding, "%s and %s have processors of different vendors.",
                  host_name(cluster, first), host_name(cluster, node_set_first(hosts)));
      return VERDICT_WARNING;
    }
  return VERDICT_SUCCESS;
}

/* Describes the causes that `seen` does not have yet. */
static bool validate_move(const struct cluster *cluster, const struct move_plan *plan,
                          bool seen[LOG_ID_COUNT], struct text *finding) {
  struct incompatibility found = {0};
  while (compatibility_next(cluster, plan, &found)) {
    if (seen[found.cause])
      continue;
    seen[found.cause] = true;
    const char *detail = migration_failure_detail(cluster, plan->vm, &found);
    text_format(finding, "'%s' cannot move to %s because %s%s%s. ",
                cluster_name(cluster, OBJECT_VM, plan->vm), host_name(cluster, plan->destination),
                migration_cause_text(found.cause), detail[0] == '\0' ? "" : ": ", detail);
  }
  return found.count == 0;
}

static enum verdict validate_vms(const struct cluster *cluster, uint64_t hosts,
                                 struct text *finding) {
  bool seen[LOG_ID_COUNT] = {false};
  unsigned affected = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    bool passes = true;
    if (vm->group == CLUSTER_NONE || !node_set_has(hosts, vm->host))
      continue;
    for (uint64_t others = hosts & ~node_set_of(vm->host); others != 0; others &= others - 1) {
      struct move_plan plan = {.vm = i,
                               .destination = node_set_first(others),
                               .kind = compatibility_kind(vm),
                               .hardware_only = true};
      if (placement_possible(cluster, vm->group, plan.destination))
        passes = validate_move(cluster, &plan, seen, finding) && passes;
    }
    affected += !passes;
  }
  text_format(finding, "Virtual machines affected: %u.", affected);
  return affected == 0 ? VERDICT_SUCCESS : VERDICT_WARNING;
}

static const struct test {
  const char *category, *name, *description;
  validation *validate;
  bool of_members;  /* it is left out where no host is a member of a running cluster */
  bool of_hardware; /* while all hardware is the default, it runs only if it is named */
} tests[] = {
    {"Cluster Configuration", "Validate Quorum Configuration",
     "The cluster outlives the failure of any one node.", validate_quorum, true, false},
    {"Cluster Configuration", "Validate Resource Status", "Every resource is online.",
     validate_resources, true, false},
    {"Hyper-V Configuration", "Validate Matching Processor Manufacturers",
     "All hosts have processors of one vendor.", validate_vendors, false, true},
    {"Hyper-V Configuration", "Validate Virtual Machine Compatibility",
     "Every clustered VM can move to its possible owners.", validate_vms, true, true},
    {"Network", "Validate Network Communication", "Two networks connect each pair of hosts.",
     validate_networks, false, false},
    {"Storage", "Validate Disk Failover", "Every host reaches the shared storage.", validate_disks,
     false, false},
};

enum { TEST_COUNT = sizeof tests / sizeof tests[0] };

static bool is_named(const struct test *test, const struct cmdlet_parameter *names) {
  return cmdlet_names(names, test->category) || cmdlet_names(names, test->name);
}

static bool is_selected(const struct cmdlet *cmdlet, const struct test *test) {
  const struct cmdlet_parameter *ignored = cmdlet_argument(cmdlet, "Ignore");
  return is_named(test, cmdlet_argument(cmdlet, "Include")) &&
         (ignored == NULL || !is_named(test, ignored));
}

static bool includes_other_tests(const struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *included = cmdlet_argument(cmdlet, "Include");
  struct matched_values matched = {0};
  for (size_t i = 0; included != NULL && i < TEST_COUNT; i++) {
    (void)cmdlet_match(included, tests[i].category, &matched);
    (void)cmdlet_match(included, tests[i].name, &matched);
  }
  return included != NULL && cmdlet_unmatched(included, &matched) != NULL;
}

static bool is_left_out(const struct cmdlet *cmdlet, const struct test *test) {
  const struct cmdlet_parameter *included = cmdlet_argument(cmdlet, "Include");
  return test->of_hardware && !compatibility_matters(world_cluster(cmdlet->scenario->world)) &&
         (included == NULL || !is_named(test, included));
}

static void list_tests(struct cmdlet *cmdlet) {
  struct table table = {
      .column_count = 3,
      .columns = {{"Category", false}, {"DisplayName", false}, {"Description", false}}};
  for (size_t i = 0; i < TEST_COUNT; i++)
    if (!is_left_out(cmdlet, &tests[i]))
      table_add_row(&table,
                    (const char *const[]){tests[i].category, tests[i].name, tests[i].description});
  scenario_print_table(cmdlet->scenario, &table);
}

static bool add_host(struct cmdlet *cmdlet, const char *name, uint64_t *hosts) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  uint32_t node = cluster_find(cluster, OBJECT_NODE, name);
  if (node == CLUSTER_NONE || !cluster_host(cluster, node)->powered) {
    cmdlet_error(cmdlet, WIN32_RPC_S_SERVER_UNAVAILABLE, "The host '%s' cannot be validated.",
                 name);
    return false;
  }
  *hosts |= node_set_of(node);
  return true;
}

/* The hosts in -Node, or else the cluster's nodes. Reports an error and returns 0 if one is
 * unreachable. */
static uint64_t hosts_of(struct cmdlet *cmdlet) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  const struct cmdlet_parameter *names = cmdlet_argument(cmdlet, "Node");
  uint64_t hosts = 0;
  for (size_t i = 0; names != NULL && i < names->value_count; i++)
    if (!add_host(cmdlet, names->values[i], &hosts))
      return 0;
  for (uint32_t i = 0; names == NULL && i < cluster->count[OBJECT_NODE]; i++)
    if (cluster_node(cluster, i)->state != NODE_NONE &&
        !add_host(cmdlet, host_name(cluster, i), &hosts))
      return 0;
  if (hosts == 0)
    cmdlet_error(cmdlet, WIN32_CLUSTER_NOT_INSTALLED,
                 "There is no cluster; -Node names the hosts to validate.");
  return hosts;
}

static enum verdict run_test(struct cmdlet *cmdlet, const struct test *test, uint64_t hosts) {
  struct text finding = {.bytes = NULL}, *output = &cmdlet->scenario->output;
  enum verdict verdict = test->validate(world_cluster(cmdlet->scenario->world), hosts, &finding);
  if (verdict != VERDICT_SUCCESS)
    scenario_warn(cmdlet->scenario, "%s - %s: The test reported %s. %s", test->category, test->name,
                  verdict == VERDICT_FAILURE ? "failure" : "some warnings", text_get(&finding));
  output->failed = output->failed || finding.failed;
  text_free(&finding);
  return verdict;
}

static void run_tests(struct cmdlet *cmdlet, uint64_t hosts) {
  static const char *const results[] = {[VERDICT_SUCCESS] = "ClusterApproved",
                                        [VERDICT_WARNING] = "ClusterConditionallyApproved",
                                        [VERDICT_FAILURE] = "HadFailures, ClusterNotApproved"};
  bool has_members = (hosts & node_set_members(world_cluster(cmdlet->scenario->world))) != 0;
  enum verdict worst = VERDICT_SUCCESS;
  size_t applicable = 0, run = 0;
  for (const struct test *test = tests; test < tests + TEST_COUNT; test++) {
    if ((test->of_members && !has_members) || is_left_out(cmdlet, test))
      continue;
    applicable++;
    if (!is_selected(cmdlet, test))
      continue;
    run++;
    enum verdict verdict = run_test(cmdlet, test, hosts);
    worst = verdict > worst ? verdict : worst;
  }
  if (run == 0) {
    cmdlet_error(cmdlet, WIN32_SUCCESS,
                 "No test is selected that is modelled and applies; -List names the tests.");
    return;
  }
  world_note_validation(cmdlet->scenario->world, hosts);
  char result[64];
  snprintf(result, sizeof result, "%s%s", run < applicable ? "HadUnselectedTests, " : "",
           results[worst]);
  text_format(&cmdlet->scenario->output, "Test Result:\n%s\n", result);
  scenario_return(cmdlet->scenario, MEMBERS(member_text("Result", result)));
}

void cmdlet_test_cluster(struct cmdlet *cmdlet) {
  scenario_name_class(cmdlet->scenario, NULL); /* only the modules write a report file */
  if (cmdlet_argument(cmdlet, "List") != NULL) {
    list_tests(cmdlet);
    return;
  }
  uint64_t hosts = hosts_of(cmdlet);
  if (hosts == 0)
    return;
  if (includes_other_tests(cmdlet))
    world_meet_difference(cmdlet->scenario->world, DIFFERENCE_SKIPPED_TEST);
  run_tests(cmdlet, hosts);
}
