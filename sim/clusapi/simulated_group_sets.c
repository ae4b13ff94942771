/* Group sets: made, entered, ordered. */
#include "sim/clusapi/clusapi_session.h"

HGROUPSET WINAPI simulated_CreateClusterGroupSet(HCLUSTER cluster, LPCWSTR wide) {
  uint32_t session = 0, set = 0, status = WIN32_INVALID_PARAMETER;
  char name[NAME_BYTES_MAX];
  if (!clusapi_resolve(cluster, HANDLE_CLUSTER, &session))
    status = clusapi_bad_handle();
  else if (!cluster_handles_have_room())
    status = WIN32_NOT_ENOUGH_MEMORY;
  else if (clusapi_utf8(wide, name))
    status = request_create_group_set(&clusapi_session, name, &set);
  if (status == WIN32_SUCCESS)
    return clusapi_open_handle(HANDLE_GROUP_SET, set);
  clusapi_fail(status);
  return NULL;
}

HGROUPSET WINAPI simulated_OpenClusterGroupSet(HCLUSTER cluster, LPCWSTR name) {
  return clusapi_open_object(cluster, OBJECT_GROUP_SET, HANDLE_GROUP_SET, name,
                             WIN32_GROUPSET_NOT_FOUND);
}

BOOL WINAPI simulated_CloseClusterGroupSet(HGROUPSET set) {
  return clusapi_close_handle(set, HANDLE_GROUP_SET);
}

DWORD WINAPI simulated_DeleteClusterGroupSet(HGROUPSET set) {
  return clusapi_on_object(set, HANDLE_GROUP_SET, request_delete_group_set);
}

DWORD WINAPI simulated_ClusterAddGroupToGroupSet(HGROUPSET set, HGROUP group) {
  uint32_t set_index = 0, group_index = 0;
  if (!clusapi_resolve(set, HANDLE_GROUP_SET, &set_index) ||
      !clusapi_resolve(group, HANDLE_GROUP, &group_index))
    return clusapi_bad_handle();
  return clusapi_fail(request_join_group_set(&clusapi_session, group_index, set_index));
}

DWORD WINAPI simulated_ClusterRemoveGroupFromGroupSet(HGROUP group) {
  return clusapi_on_object(group, HANDLE_GROUP, request_leave_group_set);
}

static DWORD depend(HGROUPSET dependent, HGROUPSET provider, bool add) {
  uint32_t set = 0, other = 0;
  if (!clusapi_resolve(dependent, HANDLE_GROUP_SET, &set) ||
      !clusapi_resolve(provider, HANDLE_GROUP_SET, &other))
    return clusapi_bad_handle();
  return clusapi_fail(request_group_set_dependency(&clusapi_session, set, other, add));
}

DWORD WINAPI simulated_AddClusterGroupSetDependency(HGROUPSET dependent, HGROUPSET provider) {
  return depend(dependent, provider, true);
}

DWORD WINAPI simulated_RemoveClusterGroupSetDependency(HGROUPSET dependent, HGROUPSET provider) {
  return depend(dependent, provider, false);
}

DWORD WINAPI simulated_ClusterGroupSetControl(HGROUPSET set, HNODE node, DWORD code, LPVOID in,
                                              DWORD in_size, LPVOID out, DWORD out_size,
                                              LPDWORD returned) {
  struct property_holder object = {.object = CONTROL_OBJECT_GROUPSET};
  if (!clusapi_resolve(set, HANDLE_GROUP_SET, &object.index))
    return clusapi_bad_handle();
  return clusapi_control(object, node, code,
                         &(struct clusapi_buffers){in, in_size, out, out_size, returned});
}

HGROUPSETENUM WINAPI simulated_ClusterGroupSetOpenEnum(HCLUSTER cluster) {
  return clusapi_open_members(cluster, HANDLE_CLUSTER, HANDLE_GROUP_SET_ENUM, 1, 1);
}

DWORD WINAPI simulated_ClusterGroupSetGetEnumCount(HGROUPSETENUM enumeration) {
  return clusapi_member_count(enumeration, HANDLE_GROUP_SET_ENUM);
}

DWORD WINAPI simulated_ClusterGroupSetEnum(HGROUPSETENUM enumeration, DWORD place, LPWSTR name,
                                           LPDWORD units) {
  DWORD type = 0;
  return clusapi_enumerate(enumeration, HANDLE_GROUP_SET_ENUM, place, &type, name, units);
}

DWORD WINAPI simulated_ClusterGroupSetCloseEnum(HGROUPSETENUM enumeration) {
  return clusapi_close_enum(enumeration, HANDLE_GROUP_SET_ENUM);
}
