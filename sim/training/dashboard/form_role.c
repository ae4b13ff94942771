/* The forms that say where roles may run, and in which order their resources start. */
#include "model/placement/affinity_rule.h"
#include "model/placement/placement.h"
#include "model/resources/dependency.h"
#include "model/state/node_set.h"
#include "sim/training/dashboard/form.h"
#include "sim/training/dashboard/form_objects.h"
#include "sim/training/dashboard/object_status.h"
#include <string.h>

void form_preferred_owners(struct form *form) {
  const struct group *group = cluster_group(form->cluster, form->link.index);
  const char *name = cluster_name(form->cluster, OBJECT_GROUP, form->link.index);
  uint64_t others = form_members(form->cluster);
  form_title(form, "Preferred owners of %s", name);
  for (uint32_t n = 0; placement_preferred(group, n) != CLUSTER_NONE; n++) {
    uint64_t node = node_set_of(placement_preferred(group, n));
    form_node_options(form, node, node);
    others &= ~node;
  }
  form_node_options(form, others, 0);
  struct form_selection owners = form_ordered_list(form, "owners", "Preferred owners");
  form_help(form, "The cluster tries them in this order. The role can also run on other nodes.");
  if (!owners.changed)
    return;
  form_command(form, "Set-ClusterOwnerNode -Group %s -Owners ", AS_NAME(name));
  form_add_names(form, OBJECT_NODE, owners);
}

void form_possible_owners(struct form *form) {
  const char *name = cluster_name(form->cluster, OBJECT_RESOURCE, form->link.index);
  form_title(form, "Possible owners of %s", name);
  form_node_options(form, form_members(form->cluster),
                    cluster_resource(form->cluster, form->link.index)->possible_owners);
  struct form_selection owners = form_list(form, "owners", "Possible owners");
  form_help(form, "The resource never comes online on another node.");
  if (!owners.changed)
    return;
  if (owners.count == 0)
    form_problem(form, "Select at least one node.");
  form_command(form, "Set-ClusterOwnerNode -Resource %s -Owners ", AS_NAME(name));
  form_add_names(form, OBJECT_NODE, owners);
}

void form_dependencies(struct form *form) {
  const struct cluster *cluster = form->cluster;
  uint32_t resource = form->link.index;
  const struct group *group = cluster_group(cluster, cluster_resource(cluster, resource)->group);
  const char *name = cluster_name(cluster, OBJECT_RESOURCE, resource);
  char present[QUOTED_SIZE];
  form_title(form, "Dependencies of %s", name);
  if (!dependency_text(cluster, resource, present, sizeof present)) {
    form_problem(form, "The expression is too long for this dialog.");
    return;
  }
  const char *expression = form_text(form, "expression", "Expression", present);
  form_help(form, "An example is ([A] or [B]) and [C]. The role has:");
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (group->resources[i] != resource)
      form_help(form, "[%s]", cluster_name(cluster, OBJECT_RESOURCE, group->resources[i]));
  if (strcmp(expression, present) != 0)
    form_command(form, "Set-ClusterResourceDependency -Resource %s -Dependency %s", AS_NAME(name),
                 AS_STRING(expression));
}

/* --- affinity rules --- */

static bool rule_has(const struct cluster *cluster, uint32_t rule, uint32_t group) {
  return rule != CLUSTER_NONE && (cluster_group(cluster, group)->rules >> rule & 1) != 0;
}

static const char *create_rule(struct form *form) {
  static const struct {
    enum affinity_rule_type type;
    const char *label;
  } types[] = {{AFFINITY_RULE_DIFFERENT_NODE, "Apart, on different nodes"},
               {AFFINITY_RULE_SAME_NODE, "Together, on the same node"},
               {AFFINITY_RULE_DIFFERENT_FAULT_DOMAIN, "Apart, in different fault domains"},
               {AFFINITY_RULE_SAME_FAULT_DOMAIN, "Together, in the same fault domain"}};
  const char *name = form_required_text(form, "name", "Name", "");
  for (size_t i = 0; i < sizeof types / sizeof types[0]; i++)
    form_option(form, types[i].type, false, "%s", types[i].label);
  uint32_t type = form_choice(form, "type", "Keep the roles");
  if (type != CLUSTER_NONE)
    form_command(form, "New-ClusterAffinityRule -Name %s -RuleType %s", AS_NAME(name),
                 affinity_rule_type_name((enum affinity_rule_type)type));
  return name;
}

/* Adds the roles that have been selected, or removes those that are no longer selected. */
static void change_members(struct form *form, const char *name, struct form_selection roles,
                           bool adds) {
  const struct cluster *cluster = form->cluster;
  bool first = true;
  for (uint32_t group = 0; group < cluster->count[OBJECT_GROUP]; group++) {
    if (rule_has(cluster, form->link.part, group) == adds ||
        form_selection_has(roles, group) != adds)
      continue;
    if (first)
      form_command(form, "%sAffinityRule -Name %s -Groups ",
                   adds ? "Add-ClusterGroupTo" : "Remove-ClusterGroupFrom", AS_NAME(name));
    form_add(form, "%s%s", first ? "" : ", ", AS_NAME(cluster_name(cluster, OBJECT_GROUP, group)));
    first = false;
  }
}

void form_affinity_rule(struct form *form) {
  const struct cluster *cluster = form->cluster;
  uint32_t rule = form->link.part;
  bool is_new = rule == CLUSTER_NONE;
  bool was_enabled = !is_new && cluster_affinity_rule(cluster, rule)->enabled;
  const char *name = is_new ? create_rule(form) : cluster_name(cluster, OBJECT_AFFINITY_RULE, rule);
  if (!is_new) {
    form_title(form, "Affinity rule %s", name);
    form_help(form, "Its type is %s.",
              affinity_rule_type_name(cluster_affinity_rule(cluster, rule)->type));
  }
  if (!is_new && form_flag(form, "remove", "Remove this rule", false)) {
    form_command(form, "Remove-ClusterAffinityRule -Name %s", AS_NAME(name));
    return;
  }
  for (uint32_t group = 0; group < cluster->count[OBJECT_GROUP]; group++) {
    struct workload role;
    if (rule_has(cluster, rule, group) || (workload_of_group(cluster, group, &role) &&
                                           !cluster_is_core(cluster, OBJECT_GROUP, group)))
      form_option(form, group, is_new ? group == form->link.index : rule_has(cluster, rule, group),
                  "%s", cluster_name(cluster, OBJECT_GROUP, group));
  }
  struct form_selection roles = form_list(form, "roles", "Roles");
  change_members(form, name, roles, false);
  change_members(form, name, roles, true);
  bool enabled = form_flag(form, "enabled", "Enabled", is_new || was_enabled);
  if (enabled != was_enabled)
    form_command(form, "Set-ClusterAffinityRule -Name %s -Enabled %u", AS_NAME(name),
                 (unsigned)enabled);
}
