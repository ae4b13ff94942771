/* Affinity rules: New-, Get-, Set- and Remove-ClusterAffinityRule, and the groups in them. */
#include "model/placement/affinity_rule.h"
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/reading/object_access.h"

/* --- printing --- */

/* What the names that are asked for are looked for in, and where the rows go. */
struct rule_rows {
  struct scenario *scenario;
  HCLUSTER cluster;
  const struct cmdlet_parameter *names; /* NULL: all */
  struct table table;
  struct matched_values matched;
};

static void add_row(const char *name, void *context) {
  struct rule_rows *rows = context;
  const struct object_name object = {CONTROL_OBJECT_AFFINITYRULE, name};
  uint64_t type = 0, enabled = 0;
  struct string_list groups = {0};
  if (!cmdlet_match(rows->names, name, &rows->matched))
    return;
  if (rows->scenario->pipeline.open) {
    (void)cmdlet_hand_on(rows->scenario, CONTROL_OBJECT_AFFINITYRULE, name);
    return;
  }
  if (object_number(rows->scenario, rows->cluster, &object, false, "RuleType", &type) != 0 ||
      object_number(rows->scenario, rows->cluster, &object, false, "Enabled", &enabled) != 0)
    return;
  static struct object_answer list;
  struct property_item names;
  if (object_texts(rows->scenario, rows->cluster, &object, CLUSCTL_AFFINITYRULE_GET_GROUPNAMES,
                   &list, &names) == WIN32_SUCCESS)
    object_list_texts(&names, &groups);
  const char *type_name = affinity_rule_type_name(
      type < AFFINITY_RULE_TYPE_COUNT ? (enum affinity_rule_type)type : AFFINITY_RULE_NONE);
  scenario_add_row(rows->scenario, &rows->table,
                   MEMBERS(member_text("Name", name), member_text("RuleType", type_name),
                           member_list("Groups", &groups), member_number("Enabled", enabled != 0)));
  string_list_free(&groups);
}

static uint32_t print_rules(struct scenario *scenario, HCLUSTER cluster,
                            const struct cmdlet_parameter *names) {
  static struct object_answer list;
  const struct object_name all = {CONTROL_OBJECT_CLUSTER, NULL};
  struct property_item rules;
  struct rule_rows rows = {
      .scenario = scenario,
      .cluster = cluster,
      .names = names,
      .table = {
          .column_count = 4,
          .columns = {{"Name", false}, {"RuleType", false}, {"Groups", false}, {"Enabled", true}}}};
  uint32_t status = object_texts(scenario, cluster, &all, CLUSCTL_CLUSTER_ENUM_AFFINITY_RULE_NAMES,
                                 &list, &rules);
  if (status != WIN32_SUCCESS)
    return status;
  object_each_text(&rules, add_row, &rows);
  scenario_print_table(scenario, &rows.table);
  return cmdlet_unmatched(names, &rows.matched) == NULL ? (uint32_t)WIN32_SUCCESS
                                                        : (uint32_t)WIN32_NOT_FOUND;
}

void cmdlet_get_affinity_rule(struct cmdlet *cmdlet) {
  uint32_t status = print_rules(cmdlet->scenario, cmdlet->cluster, cmdlet_argument(cmdlet, "Name"));
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The affinity rules could not be read.");
}

/* --- changing --- */

/* What one of the other cmdlets asks, of the rule that is named. */
typedef uint32_t rule_request(struct cmdlet *cmdlet, const char *rule);

static void change_rule(struct cmdlet *cmdlet, rule_request *request) {
  const char *name = cmdlet_value(cmdlet, "Name");
  uint32_t status = request(cmdlet, name);
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The affinity rule '%s' could not be changed.", name);
}

static uint32_t create(struct cmdlet *cmdlet, const char *rule) {
  WCHAR wide[SCENARIO_NAME_UNITS];
  enum affinity_rule_type type = affinity_rule_type_by_name(cmdlet_value(cmdlet, "RuleType"));
  uint32_t status = !scenario_wide(rule, wide)
                        ? (uint32_t)WIN32_INVALID_PARAMETER
                        : cmdlet->api->ClusterCreateAffinityRule(cmdlet->cluster, wide,
                                                                 (CLUS_AFFINITY_RULE_TYPE)type);
  return status == WIN32_SUCCESS
             ? print_rules(cmdlet->scenario, cmdlet->cluster, cmdlet_argument(cmdlet, "Name"))
             : status;
}

void cmdlet_new_affinity_rule(struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *type = cmdlet_argument(cmdlet, "RuleType");
  if (affinity_rule_type_by_name(type->values[0]) == AFFINITY_RULE_NONE)
    (void)scenario_bad(cmdlet->scenario, type->column,
                       "'%s': expected SameFaultDomain, SameNode, DifferentFaultDomain or "
                       "DifferentNode",
                       type->values[0]);
  else
    change_rule(cmdlet, create);
}

static uint32_t set_enabled(struct cmdlet *cmdlet, const char *rule) {
  uint8_t list[64];
  struct property_writer writer = property_writer_begin(list, sizeof list);
  uint64_t enabled = cmdlet_argument(cmdlet, "Enabled")->number;
  property_writer_dword(&writer, "Enabled", enabled > UINT32_MAX ? UINT32_MAX : (uint32_t)enabled);
  return object_set(cmdlet->scenario, cmdlet->cluster,
                    &(struct object_name){CONTROL_OBJECT_AFFINITYRULE, rule}, false, &writer);
}

void cmdlet_set_affinity_rule(struct cmdlet *cmdlet) {
  change_rule(cmdlet, set_enabled);
}

static uint32_t remove_rule(struct cmdlet *cmdlet, const char *rule) {
  WCHAR wide[SCENARIO_NAME_UNITS];
  return scenario_wide(rule, wide) ? cmdlet->api->ClusterRemoveAffinityRule(cmdlet->cluster, wide)
                                   : (uint32_t)WIN32_INVALID_PARAMETER;
}

void cmdlet_remove_affinity_rule(struct cmdlet *cmdlet) {
  change_rule(cmdlet, remove_rule);
}

static uint32_t change_groups(struct cmdlet *cmdlet, const char *rule, bool add) {
  struct handles handles = handles_of(cmdlet->scenario, cmdlet->cluster);
  const struct cmdlet_parameter *groups = cmdlet_argument(cmdlet, "Groups");
  WCHAR wide[SCENARIO_NAME_UNITS];
  if (!scenario_wide(rule, wide))
    return WIN32_INVALID_PARAMETER;
  for (size_t i = 0; i < groups->value_count; i++) {
    HGROUP group = handles_open(&handles, CONTROL_OBJECT_GROUP, groups->values[i]);
    (void)(add ? HANDLES_CALL(handles, ClusterAddGroupToAffinityRule(cmdlet->cluster, wide, group))
               : HANDLES_CALL(handles,
                              ClusterRemoveGroupFromAffinityRule(cmdlet->cluster, wide, group)));
    (void)handles_close(&handles); /* it has no room for a long list */
  }
  return handles_close(&handles);
}

static uint32_t add_groups(struct cmdlet *cmdlet, const char *rule) {
  return change_groups(cmdlet, rule, true);
}

static uint32_t remove_groups(struct cmdlet *cmdlet, const char *rule) {
  return change_groups(cmdlet, rule, false);
}

void cmdlet_add_group_to_affinity_rule(struct cmdlet *cmdlet) {
  change_rule(cmdlet, add_groups);
}

void cmdlet_remove_group_from_affinity_rule(struct cmdlet *cmdlet) {
  change_rule(cmdlet, remove_groups);
}
