/* Networks, their interfaces, and the control functions of the cluster and of resource types. */
#include "model/nodes/network_state.h"
#include "model/resources/resource_types.h"
#include "sim/clusapi/clusapi_session.h"
#include "sim/requests/windows_types.h"

HNETWORK WINAPI simulated_OpenClusterNetwork(HCLUSTER cluster, LPCWSTR name) {
  return clusapi_open_object(cluster, OBJECT_NETWORK, HANDLE_NETWORK, name,
                             WIN32_CLUSTER_NETWORK_NOT_FOUND);
}

BOOL WINAPI simulated_CloseClusterNetwork(HNETWORK network) {
  return clusapi_close_handle(network, HANDLE_NETWORK);
}

/* mscs/get-cluster-network-state: a network whose cables are out is down.  One interface that fails
 * leaves it up (docs/fidelity.md row "network-state"). */
CLUSTER_NETWORK_STATE WINAPI simulated_GetClusterNetworkState(HNETWORK network) {
  uint32_t index = 0;
  if (!clusapi_resolve(network, HANDLE_NETWORK, &index)) {
    clusapi_bad_handle();
    return ClusterNetworkStateUnknown;
  }
  return (CLUSTER_NETWORK_STATE)network_state(clusapi_cluster(), index);
}

DWORD WINAPI simulated_ClusterNetworkControl(HNETWORK network, HNODE node, DWORD code, LPVOID in,
                                             DWORD in_size, LPVOID out, DWORD out_size,
                                             LPDWORD returned) {
  struct property_holder object = {.object = CONTROL_OBJECT_NETWORK};
  if (!clusapi_resolve(network, HANDLE_NETWORK, &object.index))
    return clusapi_bad_handle();
  return clusapi_control(object, node, code,
                         &(struct clusapi_buffers){in, in_size, out, out_size, returned});
}

HNETINTERFACE WINAPI simulated_OpenClusterNetInterface(HCLUSTER cluster, LPCWSTR wide) {
  uint32_t session = 0, index = 0, status = WIN32_CLUSTER_NETINTERFACE_NOT_FOUND;
  char name[NAME_BYTES_MAX];
  if (!clusapi_resolve(cluster, HANDLE_CLUSTER, &session))
    status = clusapi_bad_handle();
  else if (clusapi_utf8(wide, name))
    status = request_open_interface(&clusapi_session, name, &index);
  if (status == WIN32_SUCCESS)
    return clusapi_open_handle(HANDLE_NETINTERFACE, index);
  clusapi_fail(status);
  return NULL;
}

BOOL WINAPI simulated_CloseClusterNetInterface(HNETINTERFACE interface) {
  return clusapi_close_handle(interface, HANDLE_NETINTERFACE);
}

DWORD WINAPI simulated_ClusterNetInterfaceControl(HNETINTERFACE interface, HNODE node, DWORD code,
                                                  LPVOID in, DWORD in_size, LPVOID out,
                                                  DWORD out_size, LPDWORD returned) {
  struct property_holder object = {.object = CONTROL_OBJECT_NETINTERFACE};
  if (!clusapi_resolve(interface, HANDLE_NETINTERFACE, &object.index))
    return clusapi_bad_handle();
  return clusapi_control(object, node, code,
                         &(struct clusapi_buffers){in, in_size, out, out_size, returned});
}

DWORD WINAPI simulated_ClusterControl(HCLUSTER cluster, HNODE node, DWORD code, LPVOID in,
                                      DWORD in_size, LPVOID out, DWORD out_size, LPDWORD returned) {
  uint32_t session = 0;
  if (!clusapi_resolve(cluster, HANDLE_CLUSTER, &session))
    return clusapi_bad_handle();
  return clusapi_control((struct property_holder){.object = CONTROL_OBJECT_CLUSTER}, node, code,
                         &(struct clusapi_buffers){in, in_size, out, out_size, returned});
}

DWORD WINAPI simulated_ClusterResourceTypeControl(HCLUSTER cluster, LPCWSTR wide, HNODE node,
                                                  DWORD code, LPVOID in, DWORD in_size, LPVOID out,
                                                  DWORD out_size, LPDWORD returned) {
  uint32_t session = 0;
  char name[NAME_BYTES_MAX];
  if (!clusapi_resolve(cluster, HANDLE_CLUSTER, &session))
    return clusapi_bad_handle();
  uint32_t type =
      clusapi_utf8(wide, name) ? world_meet_type(clusapi_session.world, name) : CLUSTER_NONE;
  if (type == CLUSTER_NONE)
    return clusapi_fail(WIN32_CLUSTER_RESOURCE_TYPE_NOT_FOUND);
  return clusapi_control(
      (struct property_holder){.object = CONTROL_OBJECT_RESOURCE_TYPE, .index = type}, node, code,
      &(struct clusapi_buffers){in, in_size, out, out_size, returned});
}
