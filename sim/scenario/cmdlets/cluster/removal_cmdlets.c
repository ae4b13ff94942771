/* Remove-Cluster, Remove-ClusterResource and Remove-ClusterGroup: they print nothing. */
#include "model/groups/deletion.h"
#include "sim/scenario/cmdlets/cluster/resource_release.h"
#include "sim/scenario/cmdlets/cmdlet_waiting.h"
#include "sim/scenario/cmdlets/error_record.h"

/* --- through ClusAPI --- */

/* The first resource of the group that can go: others may depend on the rest.  259 when the group
 * is empty. */
static uint32_t delete_one_resource(const struct clusapi_table *api, HCLUSTER cluster,
                                    HGROUP group) {
  HGROUPENUM members = api->ClusterGroupOpenEnum(group, CLUSTER_GROUP_ENUM_CONTAINS);
  uint32_t status = members == NULL ? api->GetLastError() : WIN32_SUCCESS;
  uint32_t deleted = WIN32_NO_MORE_ITEMS;
  for (DWORD place = 0; status == WIN32_SUCCESS && deleted != WIN32_SUCCESS; place++) {
    WCHAR name[SCENARIO_NAME_UNITS];
    DWORD type = 0, units = SCENARIO_NAME_UNITS;
    status = api->ClusterGroupEnum(members, place, &type, name, &units);
    if (status == WIN32_SUCCESS)
      deleted = reader_ask_resource(api, cluster, name, api->DeleteClusterResource);
  }
  if (members != NULL)
    (void)api->ClusterGroupCloseEnum(members);
  return status == WIN32_SUCCESS || status == WIN32_NO_MORE_ITEMS ? deleted : status;
}

/* Whether the group is that of a Cluster Shared Volume, which is its only resource. */
static bool holds_shared_volume(const struct clusapi_table *api, HCLUSTER cluster,
                                const WCHAR *name) {
  WCHAR first[SCENARIO_NAME_UNITS];
  DWORD type = 0, units = SCENARIO_NAME_UNITS;
  HGROUP group = api->OpenClusterGroup(cluster, name);
  if (group == NULL)
    return false;
  HGROUPENUM members = api->ClusterGroupOpenEnum(group, CLUSTER_GROUP_ENUM_CONTAINS);
  bool found =
      members != NULL && api->ClusterGroupEnum(members, 0, &type, first, &units) == WIN32_SUCCESS;
  if (members != NULL)
    (void)api->ClusterGroupCloseEnum(members);
  (void)api->CloseClusterGroup(group);
  HRESOURCE resource = found ? api->OpenClusterResource(cluster, first) : NULL;
  if (resource == NULL)
    return false;
  uint32_t status = api->ClusterResourceControl(
      resource, NULL, CLUSCTL_RESOURCE_STORAGE_IS_SHARED_VOLUME, NULL, 0, NULL, 0, NULL);
  (void)api->CloseClusterResource(resource);
  return status == WIN32_SUCCESS;
}

static uint32_t delete_group(const struct clusapi_table *api, HCLUSTER cluster, const WCHAR *name,
                             bool with_resources) {
  HGROUP group = api->OpenClusterGroup(cluster, name);
  uint32_t status = group == NULL ? api->GetLastError() : WIN32_SUCCESS;
  while (status == WIN32_SUCCESS && with_resources)
    status = delete_one_resource(api, cluster, group);
  if (status == WIN32_SUCCESS || (status == WIN32_NO_MORE_ITEMS && with_resources))
    status = api->DeleteClusterGroup(group);
  if (group != NULL)
    (void)api->CloseClusterGroup(group);
  return status;
}

/* --- cmdlets --- */

void cmdlet_remove_resource(struct cmdlet *cmdlet) {
  const struct clusapi_table *api = cmdlet->api;
  WCHAR wide[SCENARIO_NAME_UNITS];
  const char *name = cmdlet_value(cmdlet, "Name");
  uint32_t status = scenario_wide(name, wide) ? reader_ask_resource(api, cmdlet->cluster, wide,
                                                                    api->DeleteClusterResource)
                                              : (uint32_t)WIN32_RESOURCE_NOT_FOUND;
  if ((status == WIN32_INVALID_STATE || status == WIN32_DEPENDENT_RESOURCE_EXISTS) &&
      cmdlet_is_as_in_powershell(cmdlet) && resource_release(cmdlet, name)) {
    (void)reader_ask_resource(api, cmdlet->cluster, wide, api->OfflineClusterResource);
    if (!cmdlet_wait(cmdlet, cmdlet_resource_settled, name))
      return;
    status = reader_ask_resource(api, cmdlet->cluster, wide, api->DeleteClusterResource);
  }
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The resource '%s' could not be removed.", name);
}

/* A running VM must not go offline with its role, and only DestroyClusterGroup spares it.  A line
 * that was interrupted has made that call already, and the group may be gone. */
static bool needs_destroying(const struct scenario *scenario, const char *name) {
  if (scenario->world == NULL)
    return false;
  const struct cluster *cluster = world_cluster(scenario->world);
  uint32_t group = cluster_find(cluster, OBJECT_GROUP, name);
  if (scenario->issued)
    return group == CLUSTER_NONE || cluster_group(cluster, group)->destroyed;
  return group != CLUSTER_NONE && deletion_keeps_vm_running(cluster, group);
}

static bool group_is_gone(const struct world *world, void *context) {
  const struct cmdlet_waiting *waiting = context;
  struct role role;
  (void)world;
  return reader_group(waiting->scenario, waiting->cluster, waiting->name, &role) != WIN32_SUCCESS;
}

/* With -RemoveResources the group goes offline first (MS-CMRP ApiDeleteGroup, force), except for a
 * running VM. */
void cmdlet_remove_group(struct cmdlet *cmdlet) {
  const struct clusapi_table *api = cmdlet->api;
  WCHAR wide[SCENARIO_NAME_UNITS];
  const char *name = cmdlet_value(cmdlet, "Name");
  bool with_resources = cmdlet_argument(cmdlet, "RemoveResources") != NULL;
  uint32_t status =
      scenario_wide(name, wide) ? (uint32_t)WIN32_SUCCESS : (uint32_t)WIN32_GROUP_NOT_FOUND;
  if (status == WIN32_SUCCESS && reader_is_core_group(api, cmdlet->cluster, wide))
    status = WIN32_CORE_RESOURCE; /* and stays online */
  if (status == WIN32_SUCCESS && with_resources && holds_shared_volume(api, cmdlet->cluster, wide))
    status = WIN32_INVALID_STATE; /* refused before its VMs lose their storage */
  if (status == WIN32_SUCCESS && with_resources) {
    bool destroys = needs_destroying(cmdlet->scenario, name);
    if (!cmdlet->scenario->issued)
      status = reader_ask_group(api, cmdlet->cluster, wide,
                                destroys ? api->DestroyClusterGroup : api->OfflineClusterGroup);
    status = status == WIN32_IO_PENDING ? (uint32_t)WIN32_SUCCESS : status;
    if (status == WIN32_SUCCESS &&
        (!cmdlet_wait(cmdlet, destroys ? group_is_gone : cmdlet_group_settled, name) || destroys))
      return;
  }
  if (status == WIN32_SUCCESS)
    status = delete_group(api, cmdlet->cluster, wide, with_resources);
  bool has_remedy =
      status == WIN32_DIR_NOT_EMPTY && !with_resources && errors_are_recorded(cmdlet->scenario);
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The group '%s' could not be removed.%s", name,
                 has_remedy ? " -RemoveResources removes its resources too." : "");
}

/* Its row says WORLD, so that a scenario never destroys a real cluster. */
void cmdlet_remove_cluster(struct cmdlet *cmdlet) {
  uint32_t status = WIN32_SUCCESS;
  if (cmdlet->cluster == NULL)
    cmdlet->cluster = reader_open(cmdlet->scenario, &status);
  if (status == WIN32_SUCCESS)
    status = cmdlet->api->DestroyCluster(cmdlet->cluster, NULL, NULL,
                                         cmdlet_argument(cmdlet, "CleanupAD") != NULL);
  const char *advice = "";
  if (status == WIN32_DEPENDENT_RESOURCE_EXISTS)
    advice = " Stop the virtual machines on cluster disks, or move their storage.";
  else if (status == WIN32_CLUSTER_NODE_DOWN)
    advice = " Start or evict the nodes that are down.";
  else if (status == WIN32_CLUSTER_GROUP_BUSY)
    advice = " Wait until all migrations have ended.";
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The cluster could not be removed.%s", advice);
}
