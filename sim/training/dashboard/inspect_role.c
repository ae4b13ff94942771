/* The inspection of a role and its resources. */
#include "model/groups/group.h"
#include "model/machines/vm_migration.h"
#include "model/placement/affinity_rule.h"
#include "model/placement/placement.h"
#include "model/resources/dependency.h"
#include "model/resources/resource.h"
#include "model/resources/resource_types.h"
#include "model/state/node_set.h"
#include "sim/training/dashboard/inspection_sheet.h"

/* Adds a node to the list of owners in `value`, and to that of a command in `line`. */
static void list_owner(struct inspection *sheet, uint32_t node) {
  const char *name = cluster_name(sheet->cluster, OBJECT_NODE, node);
  text_format(&sheet->line, "%s%s", sheet->value.used > 0 ? ", " : "", AS_NAME(name));
  text_format(&sheet->value, "%s%s", sheet->value.used > 0 ? ", " : "", name);
}

static void add_preferred_owners(struct inspection *sheet, uint32_t index) {
  const struct group *group = cluster_group(sheet->cluster, index);
  text_clear(&sheet->value);
  text_clear(&sheet->line);
  for (uint32_t n = 0; placement_preferred(group, n) != CLUSTER_NONE; n++)
    list_owner(sheet, placement_preferred(group, n));
  bool any = sheet->value.used > 0;
  const char *value = any ? text_get(&sheet->value) : "Any node";
  if (sheet->runs)
    inspection_setting(sheet, "Preferred owners", value, form_about(FORM_PREFERRED_OWNERS, index),
                       "Set-ClusterOwnerNode -Group %s -Owners %s",
                       inspection_name(sheet, OBJECT_GROUP, index).text,
                       any ? text_get(&sheet->line) : "\"\"");
  else
    inspection_value(sheet, "Preferred owners", "%s", value);
}

static void add_possible_owners(struct inspection *sheet, uint32_t resource) {
  const struct cluster *cluster = sheet->cluster;
  text_clear(&sheet->value);
  text_clear(&sheet->line);
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (cluster_node(cluster, node)->state != NODE_NONE &&
        node_set_has(cluster_resource(cluster, resource)->possible_owners, node))
      list_owner(sheet, node);
  const char *value = text_get(&sheet->value);
  if (sheet->runs && value[0] != '\0')
    inspection_setting(sheet, "Possible owners", value, form_about(FORM_POSSIBLE_OWNERS, resource),
                       "Set-ClusterOwnerNode -Resource %s -Owners %s",
                       inspection_name(sheet, OBJECT_RESOURCE, resource).text,
                       text_get(&sheet->line));
  else
    inspection_value(sheet, "Possible owners", "%s", value[0] != '\0' ? value : "None");
}

void inspect_resource_policies(struct inspection *sheet, uint32_t index) {
  static const enum property_row policies[] = {
      SCHEMA_RESOURCE_RESTART_ACTION,          SCHEMA_RESOURCE_RESTART_THRESHOLD,
      SCHEMA_RESOURCE_RESTART_PERIOD,          SCHEMA_RESOURCE_RESTART_DELAY,
      SCHEMA_RESOURCE_RETRY_PERIOD_ON_FAILURE, SCHEMA_RESOURCE_PENDING_TIMEOUT};
  static const enum property_row of_vm[] = {SCHEMA_VIRTUAL_MACHINE_OFFLINE_ACTION,
                                            SCHEMA_VIRTUAL_MACHINE_DEFAULT_MOVE_TYPE,
                                            SCHEMA_VIRTUAL_MACHINE_CHECK_HEARTBEAT};
  const struct resource *resource = cluster_resource(sheet->cluster, index);
  struct property_holder holder = {CONTROL_OBJECT_RESOURCE, index};
  add_possible_owners(sheet, index);
  if (resource->type == TYPE_VIRTUAL_MACHINE_CONFIGURATION)
    return;
  inspection_value(sheet, "Failures in this period", "%u", (unsigned)resource->failures);
  for (size_t i = 0; i < sizeof policies / sizeof policies[0]; i++)
    inspection_property(sheet, holder, policies[i]);
  for (size_t i = 0; resource->type == TYPE_VIRTUAL_MACHINE && i < sizeof of_vm / sizeof of_vm[0];
       i++)
    inspection_property(sheet, holder, of_vm[i]);
}

static void add_failover(struct inspection *sheet, uint32_t index) {
  static const enum property_row rows[] = {
      SCHEMA_GROUP_FAILOVER_THRESHOLD,  SCHEMA_GROUP_FAILOVER_PERIOD,
      SCHEMA_GROUP_AUTO_FAILBACK_TYPE,  SCHEMA_GROUP_FAILBACK_WINDOW_START,
      SCHEMA_GROUP_FAILBACK_WINDOW_END, SCHEMA_GROUP_ANTI_AFFINITY_CLASS_NAMES};
  const struct cluster *cluster = sheet->cluster;
  const struct group *group = cluster_group(cluster, index);
  inspection_section(sheet, "Failover");
  add_preferred_owners(sheet, index);
  inspection_value(sheet, "Failovers in this period", "%u", (unsigned)group->failovers);
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    inspection_property(sheet, (struct property_holder){CONTROL_OBJECT_GROUP, index}, rows[i]);
  if (group->set != CLUSTER_NONE)
    inspection_value(sheet, "Group set", "%s", cluster_name(cluster, OBJECT_GROUP_SET, group->set));
  for (uint32_t i = 0; i < cluster->count[OBJECT_AFFINITY_RULE]; i++) {
    const struct affinity_rule *rule = cluster_affinity_rule(cluster, i);
    if ((group->rules >> i & 1) != 0)
      inspection_value(sheet, "Affinity rule", "%s (%s%s)",
                       cluster_name(cluster, OBJECT_AFFINITY_RULE, i),
                       affinity_rule_type_name(rule->type), rule->enabled ? "" : ", disabled");
  }
}

static void add_dependencies(struct inspection *sheet, uint32_t resource) {
  char expression[QUOTED_SIZE];
  if (dependency_text(sheet->cluster, resource, expression, sizeof expression) &&
      expression[0] != '\0')
    inspection_value(sheet, "Depends on", "%s", expression);
}

static void add_resources(struct inspection *sheet, const struct group *group) {
  const struct cluster *cluster = sheet->cluster;
  for (uint32_t i = 0; i < group->resource_count; i++) {
    uint32_t resource = group->resources[i];
    inspection_section(
        sheet,
        inspection_label("Resource:", cluster_name(cluster, OBJECT_RESOURCE, resource)).text);
    inspection_value(sheet, "State", "%s", status_of_resource(cluster, resource).text);
    inspection_value(sheet, "Type", "%s",
                     cluster_type_name(cluster, cluster_resource(cluster, resource)->type));
    add_dependencies(sheet, resource);
    inspect_resource_policies(sheet, resource);
  }
}

/* --- actions --- */

static void add_cancel(struct inspection *sheet, struct workload role, const char *name) {
  inspection_menu(sheet, "Live migration");
  if (functional_level(sheet->cluster->level)->moves_with_context)
    inspection_action(sheet, "Cancel live migration",
                      "Move-ClusterVirtualMachineRole -Name %s -Cancel", name);
  else
    inspection_action(
        sheet, "Cancel live migration", "control %s CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION",
        inspection_name(sheet, OBJECT_RESOURCE, cluster_vm(sheet->cluster, role.vm)->resource)
            .text);
}

static void add_moves(struct inspection *sheet, struct workload role, const char *name) {
  const struct cluster *cluster = sheet->cluster;
  const struct group *group = cluster_group(cluster, role.group);
  const struct vm *vm = role.vm == CLUSTER_NONE ? NULL : cluster_vm(cluster, role.vm);
  bool has_resource = vm != NULL && vm->resource != CLUSTER_NONE;
  if (has_resource && (group->move_order != 0 || vm_migration_active(vm->migration.phase))) {
    if (!vm_migration_in_move(cluster, role.vm))
      add_cancel(sheet, role, name);
    return;
  }
  if (group->state == GROUP_PENDING || group->moving_to != CLUSTER_NONE)
    return;
  if (has_resource && vm->state == VM_ENABLED)
    inspection_destinations(sheet, "Live migration", group->owner,
                            "Move-ClusterVirtualMachineRole -Name %s -MigrationType Live", name);
  if (has_resource && functional_level(cluster->level)->moves_with_context)
    inspection_destinations(sheet, "Quick migration", group->owner,
                            "Move-ClusterVirtualMachineRole -Name %s -MigrationType Quick", name);
  else
    inspection_destinations(sheet, has_resource ? "Quick migration" : "Move", group->owner,
                            "Move-ClusterGroup -Name %s", name);
}

static void add_priorities(struct inspection *sheet, uint32_t index) {
  static const struct {
    const char *label;
    enum group_priority priority;
  } choices[] = {{"High", PRIORITY_HIGH},
                 {"Medium", PRIORITY_MEDIUM},
                 {"Low", PRIORITY_LOW},
                 {"No Auto Start", PRIORITY_NO_AUTO_START}};
  inspection_menu(sheet, "Startup priority");
  for (size_t i = 0; i < sizeof choices / sizeof choices[0]; i++)
    if (choices[i].priority != cluster_group(sheet->cluster, index)->priority)
      inspection_choice(sheet, choices[i].label,
                        (struct property_holder){CONTROL_OBJECT_GROUP, index},
                        SCHEMA_GROUP_PRIORITY, choices[i].priority);
}

static void add_resource_actions(struct inspection *sheet, const struct group *group) {
  const struct cluster *cluster = sheet->cluster;
  inspection_menu(sheet, "Resources");
  for (uint32_t i = 0; i < group->resource_count; i++) {
    const struct resource *resource = cluster_resource(cluster, group->resources[i]);
    const char *name = cluster_name(cluster, OBJECT_RESOURCE, group->resources[i]);
    const char *word = AS_NAME(name);
    enum resource_state state = resource_state_shown(resource);
    if (resource_is_down(state))
      inspection_action(sheet, inspection_label("Bring online:", name).text,
                        "Start-ClusterResource -Name %s -Wait 0", word);
    if (state != RESOURCE_ONLINE || resource->type == TYPE_VIRTUAL_MACHINE_CONFIGURATION)
      continue;
    inspection_action(sheet, inspection_label("Take offline:", name).text,
                      "Stop-ClusterResource -Name %s -Wait 0", word);
    inspection_action(sheet, inspection_label("Simulate failure:", name).text,
                      "Test-ClusterResourceFailure -Name %s", word);
  }
}

void inspect_affinity_rules(struct inspection *sheet, uint32_t group) {
  const struct cluster *cluster = sheet->cluster;
  struct form_link form = form_about(FORM_AFFINITY_RULE, group);
  if (cluster->level < LEVEL_WS2022)
    return;
  inspection_menu(sheet, group != CLUSTER_NONE ? "Placement" : "Affinity rules");
  inspection_dialog(sheet, NULL, form);
  for (form.part = 0; form.part < cluster->count[OBJECT_AFFINITY_RULE]; form.part++)
    if (!cluster_affinity_rule(cluster, form.part)->deleted)
      inspection_dialog(
          sheet,
          inspection_label("Affinity rule", cluster_name(cluster, OBJECT_AFFINITY_RULE, form.part))
              .text,
          form);
}

static void add_role_dialogs(struct inspection *sheet, struct workload role) {
  const struct cluster *cluster = sheet->cluster;
  const struct group *group = cluster_group(cluster, role.group);
  inspection_menu(sheet, "Placement");
  inspection_dialog(sheet, NULL, form_about(FORM_PREFERRED_OWNERS, role.group));
  for (uint32_t i = 0; i < group->resource_count; i++) {
    uint32_t resource = group->resources[i];
    const char *name = cluster_name(cluster, OBJECT_RESOURCE, resource);
    inspection_menu(sheet, "Placement");
    inspection_dialog(sheet, inspection_label("Possible owners:", name).text,
                      form_about(FORM_POSSIBLE_OWNERS, resource));
    inspection_menu(sheet, "Resources");
    if (group->resource_count > 1 &&
        cluster_resource(cluster, resource)->type != TYPE_VIRTUAL_MACHINE_CONFIGURATION)
      inspection_dialog(sheet, inspection_label("Dependencies:", name).text,
                        form_about(FORM_DEPENDENCIES, resource));
  }
  if (!cluster_is_core(cluster, OBJECT_GROUP, role.group))
    inspect_affinity_rules(sheet, role.group);
}

static void add_cluster_actions(struct inspection *sheet, struct workload role) {
  const struct cluster *cluster = sheet->cluster;
  const struct group *group = cluster_group(cluster, role.group);
  struct quoted_name name = inspection_name(sheet, OBJECT_GROUP, role.group);
  bool is_vm = role.vm != CLUSTER_NONE;
  bool settled = group->state != GROUP_PENDING && group->resource_count > 0;
  inspection_menu(sheet, is_vm ? "Virtual machine" : "Role");
  if (settled && group->state != GROUP_ONLINE)
    inspection_action(sheet, is_vm ? "Start" : "Start role", "Start-ClusterGroup -Name %s -Wait 0",
                      name.text);
  if (is_vm)
    inspect_vm_power(sheet, role.vm);
  if (settled && group->state != GROUP_OFFLINE)
    inspection_action(sheet, "Stop role", "Stop-ClusterGroup -Name %s -Wait 0", name.text);
  add_moves(sheet, role, name.text);
  if (!cluster_is_core(cluster, OBJECT_GROUP, role.group))
    add_priorities(sheet, role.group);
  add_resource_actions(sheet, group);
  add_role_dialogs(sheet, role);
}

static void add_resource_repairs(struct inspection *sheet, const struct group *group) {
  inspection_fault_menu(sheet, "Faults");
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (cluster_resource(sheet->cluster, group->resources[i])->locked)
      inspection_fault(sheet,
                       inspection_label("Unlock", cluster_name(sheet->cluster, OBJECT_RESOURCE,
                                                               group->resources[i]))
                           .text,
                       "resource", "unlock",
                       (struct event){.kind = EVENT_LOCK_RESOURCE, .subject = group->resources[i]});
}

void inspect_role(struct inspection *sheet, struct workload role) {
  const struct cluster *cluster = sheet->cluster;
  const struct group *group = cluster_group(cluster, role.group);
  struct status_note note = status_note_of_workload(sheet->world, role);
  bool is_vm = role.vm != CLUSTER_NONE;
  sheet->type = is_vm                                                ? "Virtual machine role"
                : cluster_is_core(cluster, OBJECT_GROUP, role.group) ? "Core group"
                                                                     : "Role";
  sheet->status = status_of_workload(cluster, role);
  inspection_section(sheet, "General");
  inspection_state(sheet, &note);
  inspection_value(sheet, "Owner node", "%s", cluster_name(cluster, OBJECT_NODE, group->owner));
  inspection_property(sheet, (struct property_holder){CONTROL_OBJECT_GROUP, role.group},
                      SCHEMA_GROUP_PRIORITY);
  if (is_vm)
    inspect_vm_properties(sheet, role.vm);
  add_failover(sheet, role.group);
  add_resources(sheet, group);
  inspection_menu(sheet, "Virtual machine");
  if (sheet->runs && group_unattended(cluster, role.group) == WIN32_SUCCESS)
    add_cluster_actions(sheet, role);
  else if (is_vm)
    inspect_vm_power(sheet, role.vm);
  if (is_vm)
    inspect_vm_devices_and_faults(sheet, role.vm);
  add_resource_repairs(sheet, group);
}
