/* ClusAPI of the simulated cluster: resource types that are registered for a resource DLL. */
#include "sim/clusapi/clusapi_session.h"

DWORD WINAPI simulated_CreateClusterResourceType(HCLUSTER cluster, LPCWSTR wide_name,
                                                 LPCWSTR wide_display_name, LPCWSTR wide_dll,
                                                 DWORD looks_alive, DWORD is_alive) {
  char name[NAME_BYTES_MAX], display_name[NAME_BYTES_MAX], dll[NAME_BYTES_MAX];
  uint32_t session = 0;
  if (!clusapi_resolve(cluster, HANDLE_CLUSTER, &session))
    return clusapi_bad_handle();
  if (!clusapi_utf8(wide_name, name) || !clusapi_utf8(wide_display_name, display_name) ||
      !clusapi_utf8(wide_dll, dll))
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  return clusapi_fail(request_register_resource_type(&clusapi_session, name, display_name, dll,
                                                     looks_alive, is_alive));
}

DWORD WINAPI simulated_DeleteClusterResourceType(HCLUSTER cluster, LPCWSTR wide) {
  char name[NAME_BYTES_MAX];
  uint32_t session = 0;
  if (!clusapi_resolve(cluster, HANDLE_CLUSTER, &session))
    return clusapi_bad_handle();
  return clusapi_fail(clusapi_utf8(wide, name)
                          ? request_delete_resource_type(&clusapi_session, name)
                          : (DWORD)WIN32_CLUSTER_RESOURCE_TYPE_NOT_FOUND);
}
