/* ClusAPI of the simulated cluster: resources. */
#include "model/properties/property_list.h"
#include "model/resources/dependency.h"
#include "model/resources/resource.h"
#include "sim/clusapi/clusapi_session.h"
#include "sim/requests/listed_requests.h"
#include "sim/requests/resource_hint.h"

static uint32_t set_separate_monitor(uint32_t resource) {
  uint8_t list[64];
  struct property_writer writer = property_writer_begin(list, sizeof list);
  property_writer_dword(&writer, "SeparateMonitor", 1);
  bool fits = property_writer_end(&writer);
  assert(fits);
  (void)fits;
  return request_set_properties(&clusapi_session,
                                (struct property_holder){CONTROL_OBJECT_RESOURCE, resource}, false,
                                list, writer.needed);
}

HRESOURCE WINAPI simulated_CreateClusterResource(HGROUP group, LPCWSTR wide_name, LPCWSTR wide_type,
                                                 DWORD flags) {
  uint32_t index = 0;
  char name[NAME_BYTES_MAX], type[NAME_BYTES_MAX];
  if (!clusapi_resolve(group, HANDLE_GROUP, &index)) {
    clusapi_bad_handle();
    return NULL;
  }
  bool is_separate = (flags & CLUSTER_RESOURCE_SEPARATE_MONITOR) != 0;
  uint32_t status = cluster_handles_have_room() ? WIN32_SUCCESS : WIN32_NOT_ENOUGH_MEMORY;
  if (!clusapi_utf8(wide_name, name) || !clusapi_utf8(wide_type, type))
    status = WIN32_INVALID_PARAMETER;
  if (status == WIN32_SUCCESS && is_separate)
    status = request_room_for_values(&clusapi_session, 1);
  if (status == WIN32_SUCCESS)
    status = request_create_resource(&clusapi_session, index, name, type, &index);
  if (status == WIN32_SUCCESS && is_separate)
    status = set_separate_monitor(index);
  if (status != WIN32_SUCCESS) {
    clusapi_fail(status);
    return NULL;
  }
  return clusapi_open_handle(HANDLE_RESOURCE, index);
}

HRESOURCE WINAPI simulated_OpenClusterResource(HCLUSTER cluster, LPCWSTR name) {
  return clusapi_open_object(cluster, OBJECT_RESOURCE, HANDLE_RESOURCE, name,
                             WIN32_RESOURCE_NOT_FOUND);
}

BOOL WINAPI simulated_CloseClusterResource(HRESOURCE resource) {
  return clusapi_close_handle(resource, HANDLE_RESOURCE);
}

CLUSTER_RESOURCE_STATE WINAPI simulated_GetClusterResourceState(HRESOURCE resource, LPWSTR node,
                                                                LPDWORD node_units, LPWSTR group,
                                                                LPDWORD group_units) {
  uint32_t index = 0;
  DWORD status = clusapi_resolve_existing(resource, HANDLE_RESOURCE, &index);
  const struct cluster *cluster = clusapi_cluster(); /* the handle has chosen its side */
  if (status != WIN32_SUCCESS) {
    clusapi_fail(status);
    return ClusterResourceStateUnknown;
  }
  const struct resource *found = cluster_resource(cluster, index);
  uint32_t owner = cluster_group(cluster, found->group)->owner;
  status = clusapi_utf16(cluster_name(cluster, OBJECT_NODE, owner), node, node_units);
  DWORD second =
      clusapi_utf16(cluster_name(cluster, OBJECT_GROUP, found->group), group, group_units);
  status = status != WIN32_SUCCESS ? status : second;
  if (status != WIN32_SUCCESS) {
    clusapi_fail(status);
    return ClusterResourceStateUnknown;
  }
  return (CLUSTER_RESOURCE_STATE)resource_state_shown(found);
}

DWORD WINAPI simulated_OnlineClusterResourceEx(HRESOURCE resource, DWORD flags, PBYTE in,
                                               DWORD in_size) {
  if (request_check_list(in, in_size) != WIN32_SUCCESS)
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  return clusapi_on_object_with_flags(resource, HANDLE_RESOURCE, flags, request_online_resource);
}

DWORD WINAPI simulated_OnlineClusterResource(HRESOURCE resource) {
  return simulated_OnlineClusterResourceEx(resource, 0, NULL, 0);
}

DWORD WINAPI simulated_DeleteClusterResource(HRESOURCE resource) {
  return clusapi_on_object(resource, HANDLE_RESOURCE, request_delete_resource);
}

DWORD WINAPI simulated_OfflineClusterResourceEx(HRESOURCE resource, DWORD flags, PBYTE in,
                                                DWORD in_size) {
  uint32_t index = 0;
  if (!clusapi_resolve(resource, HANDLE_RESOURCE, &index))
    return clusapi_bad_handle();
  return clusapi_fail(
      request_offline_with_list(&clusapi_session, OBJECT_RESOURCE, index, flags, in, in_size));
}

DWORD WINAPI simulated_OfflineClusterResource(HRESOURCE resource) {
  return simulated_OfflineClusterResourceEx(resource, 0, NULL, 0);
}

DWORD WINAPI simulated_ClusterResourceControl(HRESOURCE resource, HNODE node, DWORD code, LPVOID in,
                                              DWORD in_size, LPVOID out, DWORD out_size,
                                              LPDWORD returned) {
  struct property_holder object = {.object = CONTROL_OBJECT_RESOURCE};
  if (!clusapi_resolve(resource, HANDLE_RESOURCE, &object.index))
    return clusapi_bad_handle();
  return clusapi_control(object, node, code,
                         &(struct clusapi_buffers){in, in_size, out, out_size, returned});
}

DWORD WINAPI simulated_AddResourceToClusterSharedVolumes(HRESOURCE resource) {
  return clusapi_on_object(resource, HANDLE_RESOURCE, request_add_shared_volume);
}

DWORD WINAPI simulated_RemoveResourceFromClusterSharedVolumes(HRESOURCE resource) {
  return clusapi_on_object(resource, HANDLE_RESOURCE, request_remove_shared_volume);
}

DWORD WINAPI simulated_FailClusterResource(HRESOURCE resource) {
  return clusapi_on_object(resource, HANDLE_RESOURCE, request_fail_resource);
}

/* --- dependencies --- */

static DWORD with_provider(HRESOURCE resource, HRESOURCE provider,
                           uint32_t (*request)(const struct session *, uint32_t, uint32_t)) {
  uint32_t index = 0, other = 0;
  if (!clusapi_target(provider, HANDLE_RESOURCE, &other) ||
      !clusapi_resolve(resource, HANDLE_RESOURCE, &index))
    return clusapi_bad_handle();
  return clusapi_fail(request(&clusapi_session, index, other));
}

DWORD WINAPI simulated_AddClusterResourceDependency(HRESOURCE resource, HRESOURCE provider) {
  return with_provider(resource, provider, request_add_dependency);
}

DWORD WINAPI simulated_RemoveClusterResourceDependency(HRESOURCE resource, HRESOURCE provider) {
  return with_provider(resource, provider, request_remove_dependency);
}

DWORD WINAPI simulated_SetClusterResourceDependencyExpression(HRESOURCE resource, LPCWSTR wide) {
  static const WCHAR nothing[] = {0};
  static char text[DEPENDENCY_TEXT_MAX];
  uint32_t index = 0;
  if (!clusapi_resolve(resource, HANDLE_RESOURCE, &index))
    return clusapi_bad_handle();
  /* NULL takes all dependencies away, as the empty text does. */
  if (!clusapi_utf8_text(wide == NULL ? nothing : wide, CLUSAPI_TEXT_UNITS_MAX, text, sizeof text))
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  uint32_t status = request_set_dependency(&clusapi_session, index, text);
  if (status == WIN32_RESOURCE_NOT_FOUND)
    resource_hint_note_expression(world_cluster(clusapi_session.world), text);
  return clusapi_fail(status);
}

DWORD WINAPI simulated_GetClusterResourceDependencyExpression(HRESOURCE resource, LPWSTR out,
                                                              LPDWORD units) {
  static char text[DEPENDENCY_TEXT_MAX];
  uint32_t index = 0;
  DWORD status = clusapi_resolve_existing(resource, HANDLE_RESOURCE, &index);
  if (status != WIN32_SUCCESS)
    return clusapi_fail(status);
  if (!dependency_text(clusapi_cluster(), index, text, sizeof text))
    return clusapi_fail(WIN32_DEPENDENCY_TREE_TOO_COMPLEX);
  return clusapi_fail(clusapi_utf16(text, out, units));
}

/* --- possible owners --- */

static DWORD set_possible(HRESOURCE resource, HNODE node, bool possible) {
  uint32_t index = 0, owner = 0;
  if (!clusapi_target(node, HANDLE_NODE, &owner) ||
      !clusapi_resolve(resource, HANDLE_RESOURCE, &index))
    return clusapi_bad_handle();
  return clusapi_fail(request_set_possible_owner(&clusapi_session, index, owner, possible));
}

DWORD WINAPI simulated_AddClusterResourceNode(HRESOURCE resource, HNODE node) {
  return set_possible(resource, node, true);
}

DWORD WINAPI simulated_RemoveClusterResourceNode(HRESOURCE resource, HNODE node) {
  return set_possible(resource, node, false);
}

/* --- enumerations --- */
