/* Invoke-CauRun, Invoke-CauScan and Test-CauSetup. */
#include "model/nodes/node.h"
#include "model/state/node_set.h"
#include "sim/requests/world_updating.h"
#include "sim/scenario/cmdlets/setting_value.h"
#include "sim/scenario/cmdlets/updating/run_report.h"
#include "sim/scenario/cmdlets/updating/run_waiting.h"
#include "sim/scenario/language/calendar.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/language/scenario_gaps.h"
#include <stdio.h>
#include <string.h>

/* --- parameters --- */

static bool expected(struct cmdlet *cmdlet, const struct cmdlet_parameter *parameter,
                     const char *value, const char *what) {
  return scenario_bad(cmdlet->scenario, parameter->column, "-%s '%s': expected %s", parameter->name,
                      value, what);
}

/* No simulated update is merely recommended.  Any other argument might select other updates. */
static bool check_plugin_arguments(struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *tables = cmdlet_argument(cmdlet, "CauPluginArguments");
  for (size_t i = 0; tables != NULL && i < tables->value_count; i++) {
    const char *at = tables->values[i];
    if (at[0] != '\0' && strncmp(at, "@{", 2) != 0)
      return expected(cmdlet, tables, at,
                      "a hash table such as @{IncludeRecommendedUpdates='True'}");
    for (; *at != '\0'; at += strcspn(at, ";")) {
      char key[64];
      at += strspn(at, "@{}; '\"");
      (void)snprintf(key, sizeof key, "%.*s", (int)strcspn(at, "=; '\""), at);
      if (key[0] != '\0' && !object_name_is(key, "IncludeRecommendedUpdates"))
        scenario_note_gap(cmdlet->scenario, "feature", "CAU plug-in argument %s", key);
    }
  }
  return true;
}

static bool check_plugin(struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *plugins = cmdlet_argument(cmdlet, "CauPluginName");
  for (size_t i = 0; plugins != NULL && i < plugins->value_count; i++)
    if (!object_name_is(plugins->values[i], RUN_REPORT_PLUGIN)) {
      scenario_note_gap(cmdlet->scenario, "feature", "CAU plug-in %s", plugins->values[i]);
      return scenario_bad(cmdlet->scenario, plugins->column,
                          "the plug-in '%s' is not modelled; only " RUN_REPORT_PLUGIN " is",
                          plugins->values[i]);
    }
  return check_plugin_arguments(cmdlet);
}

static bool read_span(struct cmdlet *cmdlet, const char *name, uint64_t *span) {
  const struct cmdlet_parameter *parameter = cmdlet_argument(cmdlet, name);
  *span = UPDATING_NEVER;
  return parameter == NULL || calendar_parse_span(parameter->values[0], span) ||
         expected(cmdlet, parameter, parameter->values[0],
                  "a time span such as 04:30:00 or 1.00:00:00");
}

static bool read_settings(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t run) {
  uint32_t members = node_set_count(nodes_in_cluster(world_cluster(cmdlet->scenario->world)));
  char range[SETTING_EXPECTED_SIZE];
  for (uint32_t i = 0; i < item_count(); i++) {
    enum hardware_item item = item_at(i);
    const char *name = item_name_in(item, "Invoke-CauRun");
    const struct cmdlet_parameter *given = name == NULL ? NULL : cmdlet_argument(cmdlet, name);
    uint64_t value = 0;
    if (given == NULL)
      continue;
    bool valid = setting_parse(item, given->values[0], &value);
    if (item == HW_RUN_MAX_FAILED_NODES && members > 0 && (!valid || value >= members)) {
      (void)snprintf(range, sizeof range, "0 to %u, one less than the number of nodes",
                     members - 1);
      return expected(cmdlet, given, given->values[0], range);
    }
    if (!valid)
      return expected(cmdlet, given, given->values[0], setting_expected(item, range));
    hardware_edit_set(edit, run, item, value);
  }
  return true;
}

/* The words of the setting are the names of the switches. */
static bool read_pause_mode(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t run) {
  const struct cmdlet_parameter *chosen = NULL;
  char word[ITEM_CHOICE_SIZE];
  for (uint64_t mode = 1; item_choice(HW_RUN_PAUSE_MODE, mode, word) != NULL; mode++) {
    const struct cmdlet_parameter *given = cmdlet_argument(cmdlet, word);
    if (given == NULL)
      continue;
    if (chosen != NULL)
      return scenario_bad(cmdlet->scenario, given->column, "-%s cannot be combined with -%s",
                          given->name, chosen->name);
    chosen = given;
    hardware_edit_set(edit, run, HW_RUN_PAUSE_MODE, mode);
  }
  return true;
}

static bool read_node_order(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t run) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  const struct cmdlet_parameter *order = cmdlet_argument(cmdlet, "NodeOrder");
  uint64_t named = 0;
  for (uint32_t place = 0; order != NULL && place < order->value_count; place++) {
    const char *name = order->values[place];
    uint32_t node = cluster_find(cluster, OBJECT_NODE, name);
    if (node == CLUSTER_NONE || cluster_node(cluster, node)->state == NODE_NONE) {
      cmdlet_error(cmdlet, WIN32_CLUSTER_NODE_NOT_FOUND,
                   "'%s' in -NodeOrder is not a node of the cluster.", name);
      return false;
    }
    if (node_set_has(named, node)) {
      cmdlet_error(cmdlet, WIN32_INVALID_PARAMETER, "'%s' is in -NodeOrder twice.", name);
      return false;
    }
    named |= node_set_of(node);
    uint32_t entry = hardware_edit_add(edit, run, HW_RUN_NODE);
    hardware_edit_set(edit, entry, HW_RUN_NODE_HOST, node);
    hardware_edit_set(edit, entry, HW_RUN_NODE_PLACE, place);
  }
  return true;
}

/* --- Invoke-CauRun --- */

static bool start(struct cmdlet *cmdlet) {
  struct world *world = cmdlet->scenario->world;
  struct hardware_edit edit;
  uint64_t stop_after = 0;
  uint32_t run = world_prepare_updating_run(world, &edit);
  if (!check_plugin(cmdlet) || !read_span(cmdlet, "StopAfter", &stop_after) ||
      !read_settings(cmdlet, &edit, run) || !read_pause_mode(cmdlet, &edit, run) ||
      !read_node_order(cmdlet, &edit, run))
    return false;
  hardware_edit_set(&edit, run, HW_RUN_STOP_AFTER, stop_after);
  uint32_t status = world_start_updating_run(
      world, &edit, cmdlet_argument(cmdlet, "RequireAllNodesOnline") != NULL);
  if (status == WIN32_ALREADY_EXISTS)
    cmdlet_error_as(cmdlet, "RunInProgress", "ResourceBusy",
                    "An updating run is already in progress on the cluster. Wait for its end, or "
                    "cancel it with Stop-CauRun.");
  else if (status == WIN32_INVALID_FUNCTION)
    cmdlet_error(cmdlet, WIN32_SUCCESS,
                 "Cluster-Aware Updating needs Windows Server 2012 or later.");
  else if (status == WIN32_CLUSTER_NODE_DOWN)
    cmdlet_error(cmdlet, status, "Not all nodes are online, and -RequireAllNodesOnline is given.");
  else if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The updating run could not be started.");
  return status == WIN32_SUCCESS;
}

/* CAU-012.  Without a run there is no lock to remove. */
static void recover(struct cmdlet *cmdlet) {
  struct event stop = {.kind = EVENT_STOP_UPDATING_RUN, .argument = 1};
  if (world_happens(cmdlet->scenario->world, &stop) == WIN32_SUCCESS)
    scenario_warn(cmdlet->scenario,
                  "The updating run was ended. The node that it was updating may still be paused.");
}

void cmdlet_invoke_cau_run(struct cmdlet *cmdlet) {
  struct scenario *scenario = cmdlet->scenario;
  uint64_t warn_after = 0;
  uint32_t run = CLUSTER_NONE;
  if (cmdlet_argument(cmdlet, "ForceRecovery") != NULL) {
    recover(cmdlet);
    return;
  }
  if (!read_span(cmdlet, "WarnAfter", &warn_after) || (!scenario->issued && !start(cmdlet)) ||
      !run_waiting_for_end(cmdlet, &run))
    return;
  run_report_print_nodes(scenario, run, true);
  if (world_now(scenario->world) - scenario->started_at > warn_after)
    scenario_warn(scenario, "The updating run took longer than -WarnAfter.");
  run_report_print_problems(cmdlet, run);
}

/* --- Invoke-CauScan --- */

void cmdlet_invoke_cau_scan(struct cmdlet *cmdlet) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  struct table table = {
      .column_count = 3,
      .columns = {{"NodeName", false}, {"UpdateTitle", false}, {"RebootRequired", false}}};
  if (!check_plugin(cmdlet))
    return;
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++) {
    const char *name = cluster_name(cluster, OBJECT_NODE, node);
    uint32_t host = hardware_of_host(node);
    if (cluster_node(cluster, node)->state == NODE_NONE)
      continue;
    if (!node_takes_part(cluster, node)) {
      cmdlet_error(cmdlet, WIN32_CLUSTER_NODE_DOWN, "Node '%s' could not be scanned.", name);
      continue;
    }
    for (unsigned i = 1; i <= hardware_number(cluster, host, HW_HOST_UPDATES); i++) {
      struct update_texts update = run_report_update(i);
      scenario_add_row(cmdlet->scenario, &table,
                       MEMBERS(member_text("NodeName", name),
                               member_text("UpdateTitle", update.title),
                               member_bool("RebootRequired",
                                           hardware_number(cluster, host, HW_HOST_UPDATES_RESTART)),
                               member_text("UpdateId", update.id),
                               member_text("UpdateDescription", RUN_REPORT_UPDATE_DESCRIPTION),
                               member_text("SourcePlugin", RUN_REPORT_PLUGIN)));
    }
  }
  scenario_print_table(cmdlet->scenario, &table);
}

/* --- Test-CauSetup --- */

/* Simulated hosts have remote management and no firewall, so only a node that is down can fail. */
void cmdlet_test_cau_setup(struct cmdlet *cmdlet) {
  static const char message[] = "Test-CauSetup completed successfully.";
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  for (uint64_t down = nodes_in_cluster(cluster) & ~nodes_taking_part(cluster); down != 0;
       down &= down - 1)
    scenario_warn(cmdlet->scenario, "The Cluster service is not running on node '%s'.",
                  cluster_name(cluster, OBJECT_NODE, node_set_first(down)));
  scenario_return(cmdlet->scenario, MEMBERS(member_text("Message", message)));
  text_format(&cmdlet->scenario->output, "%s\n", message);
}
