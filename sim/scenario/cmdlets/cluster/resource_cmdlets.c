/* Cmdlets that make groups and resources, and say what they depend on. */
#include "model/resources/dependency.h"
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/reading/class_enum.h"
#include "sim/scenario/reading/cluster_reader.h"
#include <string.h>

/* --- making --- */

static bool group_type(const struct cmdlet *cmdlet, CLUSGROUP_TYPE *type) {
  const struct cmdlet_parameter *asked = cmdlet_argument(cmdlet, "GroupType");
  uint64_t number = ClusGroupTypeUnknown;
  if (asked != NULL &&
      !class_enum_number(CONTROL_OBJECT_GROUP, "GroupType", asked->values[0], &number))
    return scenario_bad(cmdlet->scenario, asked->column,
                        "-GroupType '%s': expected a type such as FileServer or VirtualMachine",
                        asked->values[0]);
  *type = (CLUSGROUP_TYPE)number;
  return true;
}

void cmdlet_add_group(struct cmdlet *cmdlet) {
  CLUSTER_CREATE_GROUP_INFO info = {.dwVersion = CLUSTER_CREATE_GROUP_INFO_VERSION_1};
  WCHAR wide[SCENARIO_NAME_UNITS];
  const char *name = cmdlet_value(cmdlet, "Name");
  if (!group_type(cmdlet, &info.groupType))
    return;
  HGROUP group = scenario_wide(name, wide)
                     ? cmdlet->api->CreateClusterGroupEx(cmdlet->cluster, wide, &info)
                     : NULL;
  uint32_t status = group == NULL ? cmdlet->api->GetLastError() : (uint32_t)WIN32_SUCCESS;
  /* Scenarios that make "Available Storage" themselves go on with the one that is there. */
  if (status == WIN32_OBJECT_ALREADY_EXISTS && !cmdlet_is_as_in_powershell(cmdlet) &&
      reader_is_core_group(cmdlet->api, cmdlet->cluster, wide))
    status = WIN32_SUCCESS;
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The group '%s' could not be created.", name);
  else
    reader_print_group(cmdlet->scenario, cmdlet->cluster, name);
  if (group != NULL)
    (void)cmdlet->api->CloseClusterGroup(group);
}

static uint32_t create_resource(struct scenario *scenario, HCLUSTER cluster, const char *name,
                                const char *group_name, const char *type, DWORD flags) {
  const struct clusapi_table *api = scenario->backend.api;
  WCHAR wide_name[SCENARIO_NAME_UNITS], wide_group[SCENARIO_NAME_UNITS],
      wide_type[SCENARIO_NAME_UNITS];
  if (!scenario_wide(name, wide_name) || !scenario_wide(group_name, wide_group) ||
      !scenario_wide(type, wide_type))
    return WIN32_INVALID_PARAMETER;
  HGROUP group = api->OpenClusterGroup(cluster, wide_group);
  if (group == NULL)
    return api->GetLastError();
  HRESOURCE resource = api->CreateClusterResource(group, wide_name, wide_type, flags);
  uint32_t status = resource == NULL ? api->GetLastError() : (uint32_t)WIN32_SUCCESS;
  if (resource != NULL)
    (void)api->CloseClusterResource(resource);
  (void)api->CloseClusterGroup(group);
  return status;
}

void cmdlet_add_resource(struct cmdlet *cmdlet) {
  const char *name = cmdlet_value(cmdlet, "Name");
  bool is_separate =
      cmdlet_is_as_in_powershell(cmdlet) && cmdlet_argument(cmdlet, "SeparateMonitor") != NULL;
  uint32_t status = create_resource(
      cmdlet->scenario, cmdlet->cluster, name, cmdlet_value(cmdlet, "Group"),
      cmdlet_value(cmdlet, "ResourceType"), is_separate ? CLUSTER_RESOURCE_SEPARATE_MONITOR : 0);
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The resource '%s' could not be created.", name);
  else
    reader_print_resource(cmdlet->scenario, cmdlet->cluster, name);
}

/* --- dependencies --- */

static HRESOURCE open_resource(const struct cmdlet *cmdlet, const char *name) {
  WCHAR wide[SCENARIO_NAME_UNITS];
  return scenario_wide(name, wide) ? cmdlet->api->OpenClusterResource(cmdlet->cluster, wide) : NULL;
}

static void change_dependency(struct cmdlet *cmdlet, bool adds) {
  const struct clusapi_table *api = cmdlet->api;
  const char *name = cmdlet_value(cmdlet, "Resource"), *needed = cmdlet_value(cmdlet, "Provider");
  HRESOURCE resource = open_resource(cmdlet, name), provider = open_resource(cmdlet, needed);
  uint32_t status = resource == NULL || provider == NULL ? (uint32_t)WIN32_RESOURCE_NOT_FOUND
                    : adds ? api->AddClusterResourceDependency(resource, provider)
                           : api->RemoveClusterResourceDependency(resource, provider);
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The dependency of '%s' on '%s' could not be changed.", name,
                 needed);
  else
    reader_print_resource(cmdlet->scenario, cmdlet->cluster, name);
  if (provider != NULL)
    (void)api->CloseClusterResource(provider);
  if (resource != NULL)
    (void)api->CloseClusterResource(resource);
}

void cmdlet_add_dependency(struct cmdlet *cmdlet) {
  change_dependency(cmdlet, true);
}

void cmdlet_remove_dependency(struct cmdlet *cmdlet) {
  change_dependency(cmdlet, false);
}

void cmdlet_set_dependency(struct cmdlet *cmdlet) {
  const char *name = cmdlet_value(cmdlet, "Resource");
  uint32_t status = reader_set_dependency(cmdlet->scenario, cmdlet->cluster, name,
                                          cmdlet_value(cmdlet, "Dependency"));
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The dependencies of '%s' could not be set.", name);
}

void cmdlet_get_dependency(struct cmdlet *cmdlet) {
  static char text[DEPENDENCY_TEXT_MAX];
  struct scenario *scenario = cmdlet->scenario;
  char stored[NAME_BYTES_MAX];
  const char *name = cmdlet_value(cmdlet, "Resource");
  struct table table = {.column_count = 2,
                        .columns = {{"Resource", false}, {"DependencyExpression", false}}};
  uint32_t status = reader_dependency(scenario, cmdlet->cluster, name, text);
  if (status != WIN32_SUCCESS) {
    cmdlet_error(cmdlet, status, "The dependencies of '%s' could not be read.", name);
    return;
  }
  reader_stored_name(scenario, cmdlet->cluster, CLUSTER_ENUM_RESOURCE, name, stored);
  table_add_row(&table, (const char *const[]){stored, text});
  scenario_print_table(scenario, &table);
}
