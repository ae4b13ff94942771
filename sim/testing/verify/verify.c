/* One run of the kit: finding the cluster's objects, running the checks, restoring. */
#include "model/reports/describe.h"
#include "sim/backends/interruption.h"
#include "sim/scenario/real_cluster/real_cluster.h"
#include "sim/testing/verify/connection_watch.h"
#include "sim/testing/verify/scratch_role.h"
#include "sim/testing/verify/test_vm.h"
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum need { NEED_READ, NEED_ROLE, NEED_VM };

static const struct {
  const char *id, *rule, *source;
  kit_check *function;
  enum need need;
  uint32_t argument;
} checks[] = {
#define CHECK(id, need, function, argument, rule, source)                                          \
  {id, rule, source, function, NEED_##need, argument},
#include "sim/testing/verify/checks.def"
#undef CHECK
};

struct kit_run {
  struct kit kit;
  const struct verify_options *options;
  struct scenario_options scenario_options;
  struct change_record *record; /* NULL in a run that only reads */
  char vm_node[NAME_BYTES_MAX];
  uint32_t role_status; /* why the scratch role could not be created, or 0 */
};

__attribute__((format(printf, 2, 3))) static bool unusable(struct kit_run *run, const char *format,
                                                           ...) {
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(run->kit.result->error, sizeof run->kit.result->error, format, arguments);
  va_end(arguments);
  return false;
}

__attribute__((format(printf, 2, 3))) static void note(struct kit_run *run, const char *format,
                                                       ...) {
  char text[1024];
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(text, sizeof text, format, arguments);
  va_end(arguments);
  string_list_add(&run->kit.result->notes, text);
  if (run->options->on_note != NULL)
    run->options->on_note(text);
}

/* --- finding the cluster's objects --- */

static void find_nodes(struct kit_run *run) {
  struct kit *kit = &run->kit;
  kit->result->nodes = kit_list(kit, CLUSTER_ENUM_NODE);
  for (const char *name = NULL; kit->node_count < NODES_MAX &&
                                (name = string_list_next(&kit->result->nodes, name)) != NULL;) {
    struct kit_object *node = &kit->nodes[kit->node_count];
    int64_t state = kit_open(kit, CONTROL_OBJECT_NODE, name, MAXIMUM_ALLOWED, node) == WIN32_SUCCESS
                        ? kit->api->GetClusterNodeState(node->handle)
                        : ClusterNodeStateUnknown;
    if (state == ClusterNodeUp) {
      kit->node_count++;
      continue;
    }
    kit_close(kit, node);
    note(run, "The node %s is %s, and is not used.", name, describe_node_state(state));
  }
}

/* The first one is usually a core object, which does not go away during the run. */
static void open_sample(struct kit *kit, enum control_object kind, DWORD type) {
  struct string_list names = kit_list(kit, type);
  for (const char *name = NULL;
       kit->samples[kind].handle == NULL && (name = string_list_next(&names, name)) != NULL;)
    if (strncmp(name, SCRATCH_ROLE, strlen(SCRATCH_ROLE)) != 0)
      (void)kit_open(kit, kind, name, GENERIC_READ, &kit->samples[kind]);
  string_list_free(&names);
}

static bool connect_kit(struct kit_run *run) {
  struct kit *kit = &run->kit;
  WCHAR name[SCENARIO_NAME_UNITS];
  DWORD units = SCENARIO_NAME_UNITS;
  kit->cluster = real_cluster_open(kit->scenario);
  if (kit->cluster == NULL)
    return unusable(run, "%s", kit->scenario->error);
  uint32_t status = kit->api->GetClusterInformation(kit->cluster, name, &units, NULL);
  if (status != WIN32_SUCCESS)
    return unusable(run, "the cluster cannot be opened: %s (%u)", win32_status_name(status),
                    status);
  scenario_narrow(name, kit->result->cluster);
  if (real_cluster_take_level(kit->scenario, kit->cluster))
    kit->result->level = functional_level(kit->scenario->level)->name;
  find_nodes(run);
  if (kit->node_count == 0)
    return unusable(run, "no node of the cluster %s is up and can be opened", kit->result->cluster);
  kit->samples[CONTROL_OBJECT_CLUSTER] =
      (struct kit_object){.kind = CONTROL_OBJECT_CLUSTER, .handle = kit->cluster};
  (void)kit_open(kit, CONTROL_OBJECT_NODE, kit->nodes[0].name, GENERIC_READ,
                 &kit->samples[CONTROL_OBJECT_NODE]);
  open_sample(kit, CONTROL_OBJECT_GROUP, CLUSTER_ENUM_GROUP);
  open_sample(kit, CONTROL_OBJECT_RESOURCE, CLUSTER_ENUM_RESOURCE);
  open_sample(kit, CONTROL_OBJECT_NETWORK, CLUSTER_ENUM_NETWORK);
  open_sample(kit, CONTROL_OBJECT_NETINTERFACE, CLUSTER_ENUM_NETINTERFACE);
  return true;
}

static void disconnect_kit(struct kit *kit) {
  test_vm_close(kit);
  kit_close(kit, &kit->role);
  for (size_t i = 0; i < KIT_RESOURCES; i++)
    kit_close(kit, &kit->resources[i]);
  for (size_t i = 0; i < kit->node_count; i++)
    kit_close(kit, &kit->nodes[i]);
  for (size_t i = 0; i < sizeof kit->samples / sizeof kit->samples[0]; i++)
    kit_close(kit, &kit->samples[i]);
  if (kit->cluster != NULL)
    (void)kit->api->CloseCluster(kit->cluster);
}

/* --- before the first change --- */

/* The VM is put back only if this run may change it too. */
static bool remove_leftover(struct kit_run *run, const struct scratch_leftover *leftover) {
  struct kit *kit = &run->kit;
  const char *vm = run->options->vm;
  if (leftover->foreign[0] != '\0')
    return unusable(run,
                    "the role " SCRATCH_ROLE
                    " exists and has the resource '%s', which is not the kit's; "
                    "move that resource away or rename the role",
                    leftover->foreign);
  if (vm != NULL && object_name_is(leftover->vm, vm) && test_vm_put_back(kit, leftover->node))
    note(run, "An earlier run did not finish. Its test VM %s runs on %s again.", vm,
         leftover->node);
  else if (leftover->vm[0] != '\0')
    note(run,
         "An earlier run did not finish. Check its test VM %s, which was running on %s before.",
         leftover->vm, leftover->node);
  uint32_t status = scratch_delete(kit);
  if (status != WIN32_SUCCESS)
    return unusable(run, "the role " SCRATCH_ROLE " of an earlier run cannot be removed: %s (%u)",
                    win32_status_name(status), status);
  note(run, "The role " SCRATCH_ROLE " of an earlier run was removed.");
  return true;
}

static bool vm_is_ready(struct kit_run *run) {
  struct kit *kit = &run->kit;
  int64_t state = kit_state(kit, &kit->vm, run->vm_node);
  uint64_t migration = kit_number(kit, &kit->vm, true, "MigrationState");
  if (state != ClusterResourceOnline)
    return unusable(run, "the test VM %s is %s; start it first", kit->vm_role.name,
                    describe_resource_state(state));
  if (migration >= 1 && migration <= 3)
    return unusable(run, "the test VM %s is migrating; wait until that has ended",
                    kit->vm_role.name);
  /* It could leave a paused node, but not return to it. */
  kit_choose_nodes(kit, &kit->vm_role, NULL);
  return kit->source != NULL ||
         unusable(run, "the test VM %s is on %s, which is not Up", kit->vm_role.name, run->vm_node);
}

/* The guard then refuses every change, which says nothing about the cluster. */
static bool is_unrecorded(const struct kit_run *run) {
  return run->record != NULL && run->record->guard.refused_as_unrecorded;
}

static bool begin_changes(struct kit_run *run, const struct scratch_leftover *leftover) {
  struct kit *kit = &run->kit;
  const char *vm = run->options->vm;
  if (!change_record_may_write(kit->api, kit->cluster, kit->nodes[0].name))
    return unusable(run,
                    "this account may only read the cluster; run verify without --allow-changes");
  if ((vm != NULL && !test_vm_open(kit, vm)) ||
      (leftover->found && !remove_leftover(run, leftover)) || (vm != NULL && !vm_is_ready(run)))
    return false;
  run->record = change_record_begin(run->scenario_options.elsewhere, kit->result->error,
                                    sizeof kit->result->error);
  if (run->record == NULL)
    return false;
  run->record->point.store = run->options->restore_store;
  kit->api = kit->scenario->backend.api = connection_watch(run->record->guarded.api, &kit->lost);
  run->role_status = scratch_create(kit, vm, run->vm_node);
  return !is_unrecorded(run) || unusable(run, "%s", run->record->point.error);
}

static bool begin(struct kit_run *run) {
  if (!connect_kit(run))
    return false;
  struct scratch_leftover leftover = scratch_find_leftover(&run->kit);
  if (run->kit.lost != 0)
    return false;
  if (run->options->allow_changes)
    return begin_changes(run, &leftover);
  if (leftover.found)
    note(run, "The role " SCRATCH_ROLE
              " is left from an earlier run; a run with --allow-changes removes it.");
  return true;
}

/* --- the checks --- */

static bool meets_need(struct kit_run *run, enum need need) {
  struct kit *kit = &run->kit;
  if (need == NEED_READ)
    return true;
  if (need == NEED_VM && run->options->vm == NULL)
    return kit_skip(kit, "it needs --allow-changes and --vm");
  if (run->record == NULL)
    return kit_skip(kit, "it needs --allow-changes");
  if (!kit_prepared(kit, "creating the role " SCRATCH_ROLE, run->role_status))
    return false;
  return need == NEED_ROLE ? scratch_fill(kit) : test_vm_prepare(kit);
}

/* Returns NULL while checks can be run. */
static const char *why_ended(const struct kit_run *run) {
  return run->kit.lost != 0    ? "the connection to the cluster was lost"
         : is_unrecorded(run)  ? "the restore file cannot be written"
         : interruption_seen() ? "the run was interrupted"
                               : NULL;
}

static void run_check(struct kit_run *run, size_t index) {
  struct kit *kit = &run->kit;
  struct verify_check *check = &kit->result->checks[index];
  const char *switches[SWITCH_COUNT];
  uint64_t began = win32_backend_clock();
  memcpy(switches, kit->result->switches, sizeof switches);
  kit->check = check;
  kit->compared = kit->decided = false;
  if (why_ended(run) == NULL && meets_need(run, checks[index].need))
    checks[index].function(kit, checks[index].argument);
  if (why_ended(run) != NULL) {
    kit->decided = false;
    memcpy(kit->result->switches, switches, sizeof switches);
    (void)kit_skip(kit, "%s", why_ended(run));
  } else if (!kit->decided && kit->compared) {
    check->outcome = VERIFY_AGREES;
  } else {
    (void)kit_skip(kit, "there was nothing to compare");
  }
  if (checks[index].need == NEED_ROLE && kit->role.handle != NULL && why_ended(run) == NULL)
    scratch_empty(kit);
  if (checks[index].need == NEED_VM && kit->vm.handle != NULL && why_ended(run) == NULL)
    change_record_step(run->record);
  check->seconds = (double)(win32_backend_clock() - began) / 1e6;
  if (run->options->on_check != NULL)
    run->options->on_check(check, run->options->context);
}

static void run_checks(struct kit_run *run) {
  struct kit *kit = &run->kit;
  for (size_t i = 0; i < VERIFY_CHECK_COUNT; i++)
    run_check(run, i);
  if (kit->migration.attempted)
    note(run, "The cluster does not support START_MIGRATION, so migrations were checked with "
              "MoveClusterGroupEx and CancelClusterGroupOperation.");
  if (is_unrecorded(run))
    (void)unusable(run, "%s", run->record->point.error);
  kit->result->end = kit->lost != 0 || is_unrecorded(run) ? VERIFY_CUT_OFF
                     : interruption_seen()                ? VERIFY_INTERRUPTED
                                                          : VERIFY_COMPLETE;
  /* Before the scratch role goes, which tells the next run where the VM belongs. */
  if (run->record != NULL && kit->vm.handle != NULL && kit->lost == 0)
    (void)test_vm_put_back(kit, run->vm_node);
}

static void begin_result(struct verify_result *result) {
  *result =
      (struct verify_result){.end = VERIFY_UNUSABLE, .level = "unknown", .error = "out of memory"};
  for (size_t i = 0; i < VERIFY_CHECK_COUNT; i++)
    result->checks[i] = (struct verify_check){
        .id = checks[i].id, .rule = checks[i].rule, .source = checks[i].source};
}

void verify_cluster(const struct backend *backend, const struct verify_options *options,
                    struct verify_result *result) {
  struct kit_run *run = calloc(1, sizeof *run);
  begin_result(result);
  if (run == NULL || (run->kit.scenario = scenario_new(&run->scenario_options)) == NULL) {
    free(run);
    return;
  }
  run->options = options;
  run->scenario_options.elsewhere = backend;
  run->kit.scenario->backend = *backend;
  run->kit.api = run->kit.scenario->backend.api = connection_watch(backend->api, &run->kit.lost);
  run->kit.result = result;
  result->is_simulator = options->is_simulator;
  if (result->is_simulator)
    note(run, "This library is wsfcsim's simulator, so the results say nothing about Windows.");
  if (begin(run))
    run_checks(run);
  if (run->kit.lost != 0 && result->cluster[0] != '\0')
    (void)unusable(run, "the connection to the cluster was lost: %s (%u)",
                   win32_status_name(run->kit.lost), run->kit.lost);
  disconnect_kit(&run->kit);
  if (run->record != NULL)
    change_record_end(run->record, true, &result->changes);
  change_record_free(run->record);
  scenario_free(run->kit.scenario);
  free(run);
}

void verify_simulator(const struct verify_options *options, struct verify_result *result) {
  static const char *const lab[] = {"host NODE1 memory=64GiB",
                                    "host NODE2 memory=64GiB",
                                    "host NODE3 memory=64GiB",
                                    "network LAN bandwidth=10Gbit",
                                    "vm SQL01 on NODE1 memory=4GiB",
                                    "New-Cluster -Name LAB -Node NODE1,NODE2,NODE3",
                                    "Set-ClusterQuorum -FileShareWitness \\\\files\\witness",
                                    "Add-ClusterVirtualMachineRole -VMName SQL01",
                                    "advance 1min"};
  const struct scenario_options none = {0};
  struct scenario *scenario = scenario_new(&none);
  bool ok = scenario != NULL;
  begin_result(result);
  for (size_t i = 0; ok && i < sizeof lab / sizeof lab[0]; i++) {
    scenario->issued = false;
    scenario->started_at = scenario->world == NULL ? 0 : world_now(scenario->world);
    ok = scenario_execute(scenario, lab[i]);
  }
  if (ok) /* without its world, so that the kit has nothing but ClusAPI */
    verify_cluster(&(struct backend){.api = scenario->backend.api}, options, result);
  scenario_free(scenario);
}

size_t verify_count(const struct verify_result *result, enum verify_outcome outcome) {
  size_t count = 0;
  for (size_t i = 0; i < VERIFY_CHECK_COUNT; i++)
    count += result->checks[i].outcome == outcome;
  return count;
}

void verify_result_free(struct verify_result *result) {
  string_list_free(&result->nodes);
  string_list_free(&result->notes);
  change_lists_free(&result->changes);
}
