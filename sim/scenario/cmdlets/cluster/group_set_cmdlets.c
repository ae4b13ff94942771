/* Group sets: New-, Get-, Set- and Remove-ClusterGroupSet, what enters them, and what they depend
 * on. */
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/reading/object_access.h"
#include <string.h>

/* --- through ClusAPI --- */

static HGROUPSET open_set(struct scenario *scenario, HCLUSTER cluster, const char *name,
                          uint32_t *status) {
  const struct clusapi_table *api = scenario->backend.api;
  WCHAR wide[SCENARIO_NAME_UNITS];
  HGROUPSET set = scenario_wide(name, wide) ? api->OpenClusterGroupSet(cluster, wide) : NULL;
  *status = set == NULL ? api->GetLastError() : (uint32_t)WIN32_SUCCESS;
  return set;
}

/* One thing that is asked of a set: with another object, added or taken away. */
typedef uint32_t set_request(struct scenario *scenario, HCLUSTER cluster, HGROUPSET set,
                             const char *other, bool add);

static uint32_t ask(struct scenario *scenario, HCLUSTER cluster, const char *name,
                    const char *other, set_request *request, bool add) {
  uint32_t status = WIN32_SUCCESS;
  HGROUPSET set = open_set(scenario, cluster, name, &status);
  if (set == NULL)
    return status;
  status = request(scenario, cluster, set, other, add);
  (void)scenario->backend.api->CloseClusterGroupSet(set);
  return status;
}

static uint32_t remove_set(struct scenario *scenario, HCLUSTER cluster, HGROUPSET set,
                           const char *other, bool add) {
  (void)cluster;
  assert(other == NULL && !add);
  return scenario->backend.api->DeleteClusterGroupSet(set);
}

static uint32_t change_group(struct scenario *scenario, HCLUSTER cluster, HGROUPSET set,
                             const char *name, bool add) {
  const struct clusapi_table *api = scenario->backend.api;
  WCHAR wide[SCENARIO_NAME_UNITS];
  HGROUP group = scenario_wide(name, wide) ? api->OpenClusterGroup(cluster, wide) : NULL;
  if (group == NULL)
    return WIN32_GROUP_NOT_FOUND;
  uint32_t status =
      add ? api->ClusterAddGroupToGroupSet(set, group) : api->ClusterRemoveGroupFromGroupSet(group);
  (void)api->CloseClusterGroup(group);
  return status;
}

static uint32_t change_provider(struct scenario *scenario, HCLUSTER cluster, HGROUPSET set,
                                const char *name, bool add) {
  const struct clusapi_table *api = scenario->backend.api;
  uint32_t status = WIN32_SUCCESS;
  HGROUPSET provider = open_set(scenario, cluster, name, &status);
  if (provider == NULL)
    return status;
  status = add ? api->AddClusterGroupSetDependency(set, provider)
               : api->RemoveClusterGroupSetDependency(set, provider);
  (void)api->CloseClusterGroupSet(provider);
  return status;
}

/* --- printing: a list, as the cmdlet's page shows it, without empty lines --- */

static const char *const setting_names[] = {"Unknown", "Delay", "Online", "OsHeartbeat",
                                            "ApplicationReady"};

static struct string_list read_names(struct scenario *scenario, HCLUSTER cluster,
                                     const struct object_name *object, uint32_t code) {
  static struct object_answer list;
  struct property_item item;
  struct string_list names = {0};
  (void)object_texts(scenario, cluster, object, code, &list, &item);
  object_list_texts(&item, &names);
  return names;
}

static bool print_set(struct scenario *scenario, HCLUSTER cluster, const char *name) {
  const struct object_name object = {CONTROL_OBJECT_GROUPSET, name};
  uint64_t setting = 0, count = 0, global = 0, delay = 0;
  if (scenario->pipeline.open)
    return cmdlet_hand_on(scenario, CONTROL_OBJECT_GROUPSET, name);
  if (object_number(scenario, cluster, &object, false, "StartupSetting", &setting) != 0 ||
      object_number(scenario, cluster, &object, false, "StartupCount", &count) != 0 ||
      object_number(scenario, cluster, &object, false, "IsGlobal", &global) != 0 ||
      object_number(scenario, cluster, &object, false, "StartupDelay", &delay) != 0)
    return false;
  struct string_list groups = read_names(scenario, cluster, &object, CLUSCTL_GROUPSET_GET_GROUPS);
  struct string_list providers =
      read_names(scenario, cluster, &object, CLUSCTL_GROUPSET_GET_PROVIDER_GROUPSETS);
  scenario_print_list(
      scenario,
      MEMBERS(member_text("Name", name), member_list("GroupNames", &groups),
              member_list("ProviderNames", &providers),
              member_text("StartupDelayTrigger", setting_names[setting <= 4 ? setting : 0]),
              member_number("StartupCount", count), member_bool("IsGlobal", global != 0),
              member_number("StartupDelay", delay)));
  string_list_free(&groups);
  string_list_free(&providers);
  return true;
}

/* --- cmdlets --- */

/* The number behind a value of Set-ClusterGroupSet; false with an error. */
static bool read_setting(struct scenario *scenario, const struct cmdlet_parameter *parameter,
                         uint32_t *number) {
  for (uint32_t i = 1; i < sizeof setting_names / sizeof setting_names[0]; i++)
    if (object_name_is(parameter->values[0], setting_names[i])) {
      *number = i;
      return true;
    }
  return scenario_bad(scenario, parameter->column,
                      "'%s': expected Delay, Online, OsHeartbeat or ApplicationReady",
                      parameter->values[0]);
}

/* The settings that the cmdlet has parameters for; false with an error. */
static bool set_settings(struct cmdlet *cmdlet, const char *name) {
  static const char *const numbers[] = {"StartupCount", "StartupDelay", "IsGlobal"};
  uint8_t list[512];
  uint32_t number = 0;
  struct property_writer writer = property_writer_begin(list, sizeof list);
  const struct cmdlet_parameter *setting = cmdlet_argument(cmdlet, "StartupSetting");
  if (setting != NULL) {
    if (!read_setting(cmdlet->scenario, setting, &number))
      return false;
    property_writer_dword(&writer, "StartupSetting", number);
  }
  for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
    const struct cmdlet_parameter *given = cmdlet_argument(cmdlet, numbers[i]);
    uint64_t value = given == NULL || given->value_count > 0 ? 0 : 1; /* a flag */
    if (given != NULL && value == 0)
      value = given->number > UINT32_MAX ? UINT32_MAX : given->number;
    if (given != NULL)
      property_writer_dword(&writer, numbers[i], (uint32_t)value);
  }
  if (writer.count == 0)
    return true;
  uint32_t status =
      object_set(cmdlet->scenario, cmdlet->cluster,
                 &(struct object_name){CONTROL_OBJECT_GROUPSET, name}, false, &writer);
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The group set '%s' could not be changed.", name);
  return status == WIN32_SUCCESS;
}

/* What a new set begins with. */
static void add_all(struct cmdlet *cmdlet, HGROUPSET set, const char *parameter,
                    set_request *request) {
  const struct cmdlet_parameter *names = cmdlet_argument(cmdlet, parameter);
  for (size_t i = 0; names != NULL && i < names->value_count; i++) {
    uint32_t status = request(cmdlet->scenario, cmdlet->cluster, set, names->values[i], true);
    if (status != WIN32_SUCCESS)
      cmdlet_error(cmdlet, status, "'%s' could not be added to the group set.", names->values[i]);
  }
}

void cmdlet_new_group_set(struct cmdlet *cmdlet) {
  const char *name = cmdlet_value(cmdlet, "Name");
  WCHAR wide[SCENARIO_NAME_UNITS];
  HGROUPSET set =
      scenario_wide(name, wide) ? cmdlet->api->CreateClusterGroupSet(cmdlet->cluster, wide) : NULL;
  if (set == NULL) {
    cmdlet_error(cmdlet, cmdlet->api->GetLastError(), "The group set '%s' could not be created.",
                 name);
    return;
  }
  if (set_settings(cmdlet, name)) {
    add_all(cmdlet, set, "Group", change_group);
    add_all(cmdlet, set, "Providers", change_provider);
  }
  (void)print_set(cmdlet->scenario, cmdlet->cluster, name);
  (void)cmdlet->api->CloseClusterGroupSet(set);
}

struct set_listing {
  const struct cmdlet_parameter *names;
  uint64_t matched;
};

static bool print_one(struct scenario *scenario, HCLUSTER cluster, const char *name,
                      void *context) {
  struct set_listing *listing = context;
  if (cmdlet_match(listing->names, name, &listing->matched))
    (void)print_set(scenario, cluster, name);
  return true;
}

void cmdlet_get_group_set(struct cmdlet *cmdlet) {
  struct set_listing listing = {.names = cmdlet_argument(cmdlet, "Name")};
  reader_group_sets(cmdlet->scenario, cmdlet->cluster, print_one, &listing);
  for (const char *name; (name = cmdlet_unmatched(listing.names, &listing.matched)) != NULL;)
    cmdlet_error(cmdlet, WIN32_GROUPSET_NOT_FOUND, "The group set '%s' could not be read.", name);
}

/* What the other cmdlets have in common: a set, at most one other name, and no output. */
static void change_set(struct cmdlet *cmdlet, const char *parameter, set_request *request,
                       bool add) {
  const char *name = cmdlet_value(cmdlet, "Name");
  const char *other = parameter == NULL ? NULL : cmdlet_value(cmdlet, parameter);
  uint32_t status = ask(cmdlet->scenario, cmdlet->cluster, name, other, request, add);
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The group set '%s' could not be changed.", name);
}

void cmdlet_remove_group_set(struct cmdlet *cmdlet) {
  change_set(cmdlet, NULL, remove_set, false);
}

void cmdlet_set_group_set(struct cmdlet *cmdlet) {
  (void)set_settings(cmdlet, cmdlet_value(cmdlet, "Name"));
}

void cmdlet_add_group_to_set(struct cmdlet *cmdlet) {
  change_set(cmdlet, "Group", change_group, true);
}

void cmdlet_remove_group_from_set(struct cmdlet *cmdlet) {
  change_set(cmdlet, "Group", change_group, false);
}

void cmdlet_add_set_dependency(struct cmdlet *cmdlet) {
  change_set(cmdlet, "Provider", change_provider, true);
}

void cmdlet_remove_set_dependency(struct cmdlet *cmdlet) {
  change_set(cmdlet, "Provider", change_provider, false);
}
