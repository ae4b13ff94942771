/* Group sets: New-, Get-, Set- and Remove-ClusterGroupSet, what enters them, and what they depend
 * on. */
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/reading/object_access.h"
#include <string.h>

/* --- through ClusAPI --- */

enum set_change {
  SET_REMOVE,
  SET_ADD_GROUP,
  SET_REMOVE_GROUP,
  SET_ADD_PROVIDER,
  SET_REMOVE_PROVIDER
};

/* `name` is that of the group or provider. */
static uint32_t ask_set(const struct cmdlet *cmdlet, enum set_change change, const char *name) {
  struct handles handles = handles_of(cmdlet->scenario, cmdlet->cluster);
  HGROUPSET set = handles_open(&handles, CONTROL_OBJECT_GROUPSET, cmdlet_value(cmdlet, "Name"));
  enum control_object kind =
      change >= SET_ADD_PROVIDER ? CONTROL_OBJECT_GROUPSET : CONTROL_OBJECT_GROUP;
  void *other = change == SET_REMOVE ? NULL : handles_open(&handles, kind, name);
  if (change == SET_REMOVE)
    HANDLES_CALL(handles, DeleteClusterGroupSet(set));
  else if (change == SET_ADD_GROUP)
    HANDLES_CALL(handles, ClusterAddGroupToGroupSet(set, other));
  else if (change == SET_REMOVE_GROUP)
    HANDLES_CALL(handles, ClusterRemoveGroupFromGroupSet(other));
  else if (change == SET_ADD_PROVIDER)
    HANDLES_CALL(handles, AddClusterGroupSetDependency(set, other));
  else
    HANDLES_CALL(handles, RemoveClusterGroupSetDependency(set, other));
  return handles_close(&handles);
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
static void add_all(struct cmdlet *cmdlet, const char *parameter, enum set_change change) {
  const struct cmdlet_parameter *names = cmdlet_argument(cmdlet, parameter);
  for (size_t i = 0; names != NULL && i < names->value_count; i++) {
    uint32_t status = ask_set(cmdlet, change, names->values[i]);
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
    add_all(cmdlet, "Group", SET_ADD_GROUP);
    add_all(cmdlet, "Providers", SET_ADD_PROVIDER);
  }
  (void)print_set(cmdlet->scenario, cmdlet->cluster, name);
  (void)cmdlet->api->CloseClusterGroupSet(set);
}

struct set_listing {
  const struct cmdlet_parameter *names;
  struct matched_values matched;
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
static void change_set(struct cmdlet *cmdlet, const char *parameter, enum set_change change) {
  const char *name = cmdlet_value(cmdlet, "Name");
  const char *other = parameter == NULL ? NULL : cmdlet_value(cmdlet, parameter);
  uint32_t status = ask_set(cmdlet, change, other);
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The group set '%s' could not be changed.", name);
}

void cmdlet_remove_group_set(struct cmdlet *cmdlet) {
  change_set(cmdlet, NULL, SET_REMOVE);
}

void cmdlet_set_group_set(struct cmdlet *cmdlet) {
  (void)set_settings(cmdlet, cmdlet_value(cmdlet, "Name"));
}

void cmdlet_add_group_to_set(struct cmdlet *cmdlet) {
  change_set(cmdlet, "Group", SET_ADD_GROUP);
}

void cmdlet_remove_group_from_set(struct cmdlet *cmdlet) {
  change_set(cmdlet, "Group", SET_REMOVE_GROUP);
}

void cmdlet_add_set_dependency(struct cmdlet *cmdlet) {
  change_set(cmdlet, "Provider", SET_ADD_PROVIDER);
}

void cmdlet_remove_set_dependency(struct cmdlet *cmdlet) {
  change_set(cmdlet, "Provider", SET_REMOVE_PROVIDER);
}
