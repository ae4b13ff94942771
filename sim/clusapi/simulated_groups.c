/* ClusAPI of the simulated cluster: groups. */
#include "model/placement/placement.h"
#include "sim/clusapi/clusapi_session.h"
#include "sim/requests/listed_requests.h"

HGROUP WINAPI simulated_CreateClusterGroupEx(HCLUSTER cluster, LPCWSTR wide,
                                             PCLUSTER_CREATE_GROUP_INFO info) {
  uint32_t index = 0;
  char name[NAME_BYTES_MAX];
  uint32_t node = 0;
  if (!clusapi_resolve(cluster, HANDLE_CLUSTER, &node)) {
    clusapi_bad_handle();
    return NULL;
  }
  if (!cluster_handles_have_room()) {
    clusapi_fail(WIN32_NOT_ENOUGH_MEMORY);
    return NULL;
  }
  struct session connected = clusapi_session;
  connected.node = request_server_of(connected.world, node);
  uint32_t status = clusapi_utf8(wide, name)
                        ? request_create_group(&connected, name,
                                               info == NULL ? (uint32_t)ClusGroupTypeUnknown
                                                            : (uint32_t)info->groupType,
                                               &index)
                        : (uint32_t)WIN32_INVALID_PARAMETER;
  if (status != WIN32_SUCCESS) {
    clusapi_fail(status);
    return NULL;
  }
  return clusapi_open_handle(HANDLE_GROUP, index);
}

HGROUP WINAPI simulated_OpenClusterGroup(HCLUSTER cluster, LPCWSTR name) {
  return clusapi_open_object(cluster, OBJECT_GROUP, HANDLE_GROUP, name, WIN32_GROUP_NOT_FOUND);
}

BOOL WINAPI simulated_CloseClusterGroup(HGROUP group) {
  return clusapi_close_handle(group, HANDLE_GROUP);
}

CLUSTER_GROUP_STATE WINAPI simulated_GetClusterGroupState(HGROUP group, LPWSTR node,
                                                          LPDWORD units) {
  uint32_t index = 0;
  DWORD status = clusapi_resolve_existing(group, HANDLE_GROUP, &index);
  const struct cluster *cluster = clusapi_cluster(); /* the handle has chosen its side */
  const struct group *found = status == WIN32_SUCCESS ? cluster_group(cluster, index) : NULL;
  if (found != NULL)
    status = clusapi_utf16(cluster_name(cluster, OBJECT_NODE, found->owner), node, units);
  if (status != WIN32_SUCCESS) {
    clusapi_fail(status);
    return ClusterGroupStateUnknown;
  }
  return (CLUSTER_GROUP_STATE)found->state;
}

DWORD WINAPI simulated_OnlineClusterGroupEx(HGROUP group, HNODE node, DWORD flags, PBYTE in,
                                            DWORD in_size) {
  uint32_t index = 0, destination = CLUSTER_NONE;
  if ((node != NULL && !clusapi_resolve(node, HANDLE_NODE, &destination)) ||
      !clusapi_resolve(group, HANDLE_GROUP, &index))
    return clusapi_bad_handle();
  if (request_check_list(in, in_size) != WIN32_SUCCESS)
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  return clusapi_fail(request_online_group(&clusapi_session, index, destination, flags));
}

DWORD WINAPI simulated_OnlineClusterGroup(HGROUP group, HNODE node) {
  return simulated_OnlineClusterGroupEx(group, node, 0, NULL, 0);
}

DWORD WINAPI simulated_DeleteClusterGroup(HGROUP group) {
  return clusapi_on_object(group, HANDLE_GROUP, request_delete_group);
}

DWORD WINAPI simulated_OfflineClusterGroupEx(HGROUP group, DWORD flags, PBYTE in, DWORD in_size) {
  uint32_t index = 0;
  if (!clusapi_resolve(group, HANDLE_GROUP, &index))
    return clusapi_bad_handle();
  return clusapi_fail(
      request_offline_with_list(&clusapi_session, OBJECT_GROUP, index, flags, in, in_size));
}

DWORD WINAPI simulated_OfflineClusterGroup(HGROUP group) {
  return simulated_OfflineClusterGroupEx(group, 0, NULL, 0);
}

DWORD WINAPI simulated_MoveClusterGroupEx(HGROUP group, HNODE node, DWORD flags, BYTE *context,
                                          DWORD size) {
  uint32_t group_index = 0, node_index = 0;
  if (!clusapi_resolve(group, HANDLE_GROUP, &group_index) ||
      (node != NULL && !clusapi_target(node, HANDLE_NODE, &node_index)))
    return clusapi_bad_handle();
  return clusapi_fail(request_move_group(&clusapi_session, group_index,
                                         node == NULL ? CLUSTER_NONE : node_index, flags, context,
                                         size));
}

DWORD WINAPI simulated_MoveClusterGroup(HGROUP group, HNODE node) {
  return simulated_MoveClusterGroupEx(group, node, 0, NULL, 0);
}

/* The flags are reserved and must be 0. */
DWORD WINAPI simulated_CancelClusterGroupOperation(HGROUP group, DWORD flags) {
  if (flags != 0)
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  return clusapi_on_object(group, HANDLE_GROUP, request_cancel_group_operation);
}

DWORD WINAPI simulated_ClusterGroupControl(HGROUP group, HNODE node, DWORD code, LPVOID in,
                                           DWORD in_size, LPVOID out, DWORD out_size,
                                           LPDWORD returned) {
  struct property_holder object = {.object = CONTROL_OBJECT_GROUP};
  if (!clusapi_resolve(group, HANDLE_GROUP, &object.index))
    return clusapi_bad_handle();
  return clusapi_control(object, node, code,
                         &(struct clusapi_buffers){in, in_size, out, out_size, returned});
}

/* --- owners and members --- */

DWORD WINAPI simulated_SetClusterGroupNodeList(HGROUP group, DWORD count, HNODE nodes[]) {
  uint32_t index = 0, list[NODES_MAX];
  if (count > NODES_MAX || (count > 0 && nodes == NULL))
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  for (DWORD i = 0; i < count; i++)
    if (!clusapi_target(nodes[i], HANDLE_NODE, &list[i]))
      return clusapi_bad_handle();
  if (!clusapi_resolve(group, HANDLE_GROUP, &index))
    return clusapi_bad_handle();
  return clusapi_fail(request_set_preferred_owners(&clusapi_session, index, count, list));
}
