/* Add-ClusterResourceType and Remove-ClusterResourceType. */
#include "sim/scenario/cmdlets/cmdlet.h"

/* The cmdlet has no parameters for them: the properties' defaults, in milliseconds
 * (mscs/resource-types-looksalivepollinterval, -isalivepollinterval). */
enum { LOOKS_ALIVE_POLL_INTERVAL = 5000, IS_ALIVE_POLL_INTERVAL = 60000 };

/* Prints the new type as Get-ClusterResourceType -Name does. */
void cmdlet_add_resource_type(struct cmdlet *cmdlet) {
  WCHAR name[SCENARIO_NAME_UNITS], display[SCENARIO_NAME_UNITS], dll[SCENARIO_NAME_UNITS];
  const char *type = cmdlet_value(cmdlet, "Name"), *shown = cmdlet_value(cmdlet, "DisplayName");
  uint32_t status = WIN32_INVALID_PARAMETER;
  if (scenario_wide(type, name) && scenario_wide(shown == NULL ? type : shown, display) &&
      scenario_wide(cmdlet_value(cmdlet, "Dll"), dll))
    status = cmdlet->api->CreateClusterResourceType(
        cmdlet->cluster, name, display, dll, LOOKS_ALIVE_POLL_INTERVAL, IS_ALIVE_POLL_INTERVAL);
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The resource type '%s' could not be created.", type);
  else
    cmdlet_get_resource_type(cmdlet);
}

void cmdlet_remove_resource_type(struct cmdlet *cmdlet) {
  WCHAR wide[SCENARIO_NAME_UNITS];
  const char *name = cmdlet_value(cmdlet, "Name");
  uint32_t status = scenario_wide(name, wide)
                        ? cmdlet->api->DeleteClusterResourceType(cmdlet->cluster, wide)
                        : (uint32_t)WIN32_CLUSTER_RESOURCE_TYPE_NOT_FOUND;
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The resource type '%s' could not be removed.", name);
}
