/* Copies what decides where roles run and when they start: sites, rules and group sets. */
#include "sim/planning/import/inventory/inventory_copy.h"

void copy_fault_domains(struct inventory_copy *copy) {
  FOR_EACH (domain, copy, "faultDomains")
    if (copy_is(domain, "type", "Site") || copy_is(domain, "type", "Rack") ||
        copy_is(domain, "type", "Chassis"))
      (void)copy_line(copy, "New-ClusterFaultDomain -Name %s -Type %s", NAME_OF(domain),
                      inventory_text(domain, "type"));
  FOR_EACH (domain, copy, "faultDomains")
    if (!copy_is(domain, "parent", ""))
      (void)copy_line(copy, "Set-ClusterFaultDomain -Name %s -Parent %s", PATTERN_OF(domain),
                      AS_NAME(inventory_text(domain, "parent")));
  if (!copy_is(copy->cluster, "preferredSite", ""))
    (void)copy_line(copy, "(Get-Cluster).PreferredSite = %s",
                    AS_STRING(inventory_text(copy->cluster, "preferredSite")));
}

static void copy_list(struct inventory_copy *copy, const struct inventory *role, const char *list,
                      const char *property) {
  struct string_list names = {0};
  struct text value = {0};
  for (size_t i = 0; inventory_text_at(role, list, i) != NULL; i++)
    string_list_add(&names, inventory_text_at(role, list, i));
  quoting_add_strings(&value, &names);
  if (names.items.used > 0 && !inventory_flag(role, "core"))
    (void)copy_line(copy, "(Get-ClusterGroup %s).%s = %s", PATTERN_OF(role), property,
                    text_get(&value));
  string_list_free(&names);
  text_free(&value);
}

/* Writes "CMDLET -Name ITEM -PARAMETER NAME" for each name of a list. */
static void copy_members(struct inventory_copy *copy, const struct inventory *item,
                         const char *list, const char *cmdlet, const char *parameter) {
  const char *name = NULL;
  for (size_t i = 0; (name = inventory_text_at(item, list, i)) != NULL; i++)
    (void)copy_line(copy, "%s -Name %s -%s %s", cmdlet, NAME_OF(item), parameter, AS_NAME(name));
}

static void copy_group_set(struct inventory_copy *copy, const struct inventory *set) {
  const struct inventory *properties = inventory_object(set, "properties");
  struct text settings = {0};
  if (!copy_line(copy, "New-ClusterGroupSet -Name %s", NAME_OF(set)))
    return;
  if (!copy_is(set, "trigger", ""))
    text_format(&settings, " -StartupSetting %s", AS_NAME(inventory_text(set, "trigger")));
  for (const char *name = NULL; (name = inventory_next_member(properties, name)) != NULL;)
    text_format(&settings, " -%s %u", name, (uint32_t)inventory_number(properties, name));
  if (settings.used > 0)
    (void)copy_line(copy, "Set-ClusterGroupSet -Name %s%s", NAME_OF(set), text_get(&settings));
  text_free(&settings);
  copy_members(copy, set, "roles", "Add-ClusterGroupToSet", "Group");
}

static void copy_rule(struct inventory_copy *copy, const struct inventory *rule) {
  if (!copy_line(copy, "New-ClusterAffinityRule -Name %s -RuleType %s", NAME_OF(rule),
                 AS_NAME(inventory_text(rule, "type"))))
    return;
  copy_members(copy, rule, "roles", "Add-ClusterGroupToAffinityRule", "Groups");
  if (inventory_has(rule, "enabled"))
    (void)copy_line(copy, "Set-ClusterAffinityRule -Name %s -Enabled %d", NAME_OF(rule),
                    inventory_flag(rule, "enabled"));
  if (!inventory_flag(rule, "enabled") || !inventory_flag(rule, "soft"))
    return;
  copy_assume(copy, "soft affinity rule", inventory_text(rule, "name"),
              "always enforced, although Windows may break it", "SoftAntiAffinity is not modelled");
  estate_guess_about(copy->estate, GUESSED_SOFT_RULE, "%s", inventory_text(rule, "name"));
}

void copy_placement(struct inventory_copy *copy) {
  FOR_EACH (role, copy, "roles") {
    copy_list(copy, role, "preferredSites", "PreferredSite");
    copy_list(copy, role, "antiAffinityClasses", "AntiAffinityClassNames");
  }
  FOR_EACH (set, copy, "groupSets")
    copy_group_set(copy, set);
  FOR_EACH (set, copy, "groupSets")
    copy_members(copy, set, "providers", "Add-ClusterGroupSetDependency", "Provider");
  FOR_EACH (rule, copy, "rules")
    copy_rule(copy, rule);
}
