/* What changes a cluster's configuration as a whole: names, members, groups that go, resources that
 * change theirs. */
#include "model/resources/witness.h"
#include "sim/clusapi/clusapi_session.h"
#include "sim/requests/world_differences.h"

/* --- names --- */

static DWORD rename_object(const void *handle, enum handle_kind kind, enum object_kind object,
                           LPCWSTR wide) {
  char name[NAME_BYTES_MAX];
  uint32_t index = 0;
  if (!clusapi_resolve(handle, kind, &index))
    return clusapi_bad_handle();
  if (wide == NULL || (wide[0] != 0 && !clusapi_utf8(wide, name)))
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  if (wide[0] == 0)
    name[0] = '\0';
  return clusapi_fail(
      request_rename(&clusapi_session, object, object == OBJECT_CLUSTER ? 0 : index, name));
}

DWORD WINAPI simulated_SetClusterName(HCLUSTER cluster, LPCWSTR name) {
  return rename_object(cluster, HANDLE_CLUSTER, OBJECT_CLUSTER, name);
}

DWORD WINAPI simulated_SetClusterGroupName(HGROUP group, LPCWSTR name) {
  return rename_object(group, HANDLE_GROUP, OBJECT_GROUP, name);
}

DWORD WINAPI simulated_SetClusterResourceName(HRESOURCE resource, LPCWSTR name) {
  return rename_object(resource, HANDLE_RESOURCE, OBJECT_RESOURCE, name);
}

DWORD WINAPI simulated_SetClusterNetworkName(HNETWORK network, LPCWSTR name) {
  return rename_object(network, HANDLE_NETWORK, OBJECT_NETWORK, name);
}

/* --- groups and resources --- */

/* The one flag is about shared volumes, which are not modelled. */
DWORD WINAPI simulated_ChangeClusterResourceGroupEx(HRESOURCE resource, HGROUP group,
                                                    ULONGLONG flags) {
  uint32_t index = 0, to = 0;
  if (!clusapi_target(group, HANDLE_GROUP, &to) ||
      !clusapi_resolve(resource, HANDLE_RESOURCE, &index))
    return clusapi_bad_handle();
  if (flags != 0)
    return clusapi_fail(flags == 1 ? WIN32_CALL_NOT_IMPLEMENTED : WIN32_INVALID_PARAMETER);
  return clusapi_fail(request_change_resource_group(&clusapi_session, index, to));
}

DWORD WINAPI simulated_ChangeClusterResourceGroup(HRESOURCE resource, HGROUP group) {
  return simulated_ChangeClusterResourceGroupEx(resource, group, 0);
}

DWORD WINAPI simulated_DestroyClusterGroup(HGROUP group) {
  return clusapi_on_object(group, HANDLE_GROUP, request_destroy_group);
}

DWORD WINAPI simulated_RestartClusterResource(HRESOURCE resource, DWORD flags) {
  return clusapi_on_object_with_flags(resource, HANDLE_RESOURCE, flags, request_restart_resource);
}

/* --- nodes --- */

DWORD WINAPI simulated_DestroyCluster(HCLUSTER cluster, PCLUSTER_SETUP_PROGRESS_CALLBACK callback,
                                      PVOID context, BOOL delete_computer_objects) {
  uint32_t session = 0;
  (void)callback; /* it takes no time */
  (void)context;
  if (!clusapi_resolve(cluster, HANDLE_CLUSTER, &session))
    return clusapi_bad_handle();
  if (delete_computer_objects)
    world_meet_difference(clusapi_session.world, DIFFERENCE_CLEANUP_AD);
  return clusapi_fail(request_destroy_cluster(&clusapi_session));
}

DWORD WINAPI simulated_EvictClusterNode(HNODE node) {
  return clusapi_on_object(node, HANDLE_NODE, request_evict_node);
}

/* What is left on the host is cleaned up in no time, and always well. */
DWORD WINAPI simulated_EvictClusterNodeEx(HNODE node, DWORD milliseconds, HRESULT *cleanup) {
  (void)milliseconds;
  DWORD status = simulated_EvictClusterNode(node);
  if (cleanup != NULL)
    *cleanup = 0;
  return status;
}

HNODE WINAPI simulated_AddClusterNode(HCLUSTER cluster, LPCWSTR wide,
                                      PCLUSTER_SETUP_PROGRESS_CALLBACK callback, LPVOID context) {
  char name[NAME_BYTES_MAX];
  uint32_t session = 0, node = CLUSTER_NONE;
  uint32_t status = WIN32_INVALID_PARAMETER;
  (void)callback; /* nothing takes long enough to report */
  (void)context;
  if (!clusapi_resolve(cluster, HANDLE_CLUSTER, &session))
    status = clusapi_bad_handle();
  else if (!cluster_handles_have_room())
    status = WIN32_NOT_ENOUGH_MEMORY;
  else if (clusapi_utf8(wide, name))
    status = request_add_node(&clusapi_session, name, &node);
  if (status == WIN32_SUCCESS)
    return clusapi_open_handle(HANDLE_NODE, node);
  clusapi_fail(status);
  return NULL;
}

/* Ids begin with 1, as GetClusterNodeId gives them. */
HNODE WINAPI simulated_OpenClusterNodeById(HCLUSTER cluster, DWORD id) {
  uint32_t session = 0;
  if (!clusapi_resolve(cluster, HANDLE_CLUSTER, &session))
    clusapi_bad_handle();
  else if (id == 0 || id > clusapi_cluster()->count[OBJECT_NODE] ||
           cluster_node(clusapi_cluster(), id - 1)->state == NODE_NONE)
    clusapi_fail(WIN32_CLUSTER_NODE_NOT_FOUND);
  else
    return clusapi_open_handle(HANDLE_NODE, id - 1);
  return NULL;
}

/* --- quorum --- */

/* MS-CMRP ApiGetQuorumResource: without a witness both texts are empty. */
DWORD WINAPI simulated_GetClusterQuorumResource(HCLUSTER cluster, LPWSTR name, LPDWORD name_units,
                                                LPWSTR path, LPDWORD path_units, LPDWORD type) {
  char folder[WITNESS_PATH_BYTES];
  uint32_t session = 0;
  if (!clusapi_resolve(cluster, HANDLE_CLUSTER, &session))
    return clusapi_bad_handle();
  if (name_units == NULL || path_units == NULL || type == NULL)
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  const struct cluster *state = clusapi_cluster(); /* the handle has chosen its side */
  bool has_witness = state->witness != CLUSTER_NONE;
  *type = state->disk_only ? CLUS_LEGACY_QUORUM
          : has_witness    ? CLUS_HYBRID_QUORUM
                           : CLUS_NODE_MAJORITY_QUORUM;
  DWORD status = clusapi_utf16(
      has_witness ? cluster_name(state, OBJECT_RESOURCE, state->witness) : "", name, name_units);
  DWORD second = clusapi_utf16(witness_path(state, folder), path, path_units);
  return clusapi_fail(status != WIN32_SUCCESS ? status : second);
}

/* sdk-api setclusterquorumresource.  The path is where a disk keeps its copy of the database; it is
 * always in the default one here (docs/fidelity.md row "quorum-resource"). */
DWORD WINAPI simulated_SetClusterQuorumResource(HRESOURCE resource, LPCWSTR path, DWORD type) {
  uint32_t index = 0;
  if (!clusapi_resolve(resource, HANDLE_RESOURCE, &index))
    return clusapi_bad_handle();
  enum witness_role role = type == CLUS_LEGACY_QUORUM   ? WITNESS_DECIDES_ALONE
                           : type == CLUS_HYBRID_QUORUM ? WITNESS_VOTES
                                                        : WITNESS_NONE;
  if (role == WITNESS_NONE && type != CLUS_NODE_MAJORITY_QUORUM)
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  if (path != NULL && path[0] != 0)
    world_meet_difference(clusapi_session.world, DIFFERENCE_QUORUM_PATH);
  return clusapi_fail(request_set_witness(&clusapi_session, index, role));
}

DWORD WINAPI simulated_SetClusterQuorumResourceEx(HRESOURCE resource, LPCWSTR path, DWORD type,
                                                  LPCWSTR reason) {
  (void)reason;
  return simulated_SetClusterQuorumResource(resource, path, type);
}

/* --- the functional level --- */

/* The level rises in one step, so there is no progress to call back with. */
DWORD WINAPI simulated_ClusterUpgradeFunctionalLevel(HCLUSTER cluster, BOOL perform,
                                                     PCLUSTER_UPGRADE_PROGRESS_CALLBACK callback,
                                                     PVOID argument) {
  uint32_t session = 0;
  (void)callback, (void)argument;
  if (!clusapi_resolve(cluster, HANDLE_CLUSTER, &session))
    return clusapi_bad_handle();
  uint32_t status = request_raise_functional_level(&clusapi_session, perform != 0);
  return status == WIN32_SUCCESS ? status : clusapi_fail(status);
}
