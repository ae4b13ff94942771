/* What a program asks to know where it is: versions, states, ids, and the cluster behind a handle.
 */
#include "model/control/object_property.h"
#include "model/hardware/vm_version.h"
#include "model/nodes/network_state.h"
#include "model/nodes/node.h"
#include "model/resources/dependency.h"
#include "model/resources/resource.h"
#include "model/state/node_set.h"
#include "model/state/object_guid.h"
#include "sim/clusapi/clusapi_session.h"
#include "sim/clusapi/simulated_clusapi.h"
#include "sim/requests/server_names.h"
#include "sim/requests/world_differences.h"
#include <stdio.h>

static DWORD number_of_node(enum property_row row) {
  return (DWORD)property_number(clusapi_cluster(), (struct property_holder){CONTROL_OBJECT_NODE, 0},
                                row);
}

static void put_vendor(WCHAR vendor[64]) {
  static const char text[] = "wsfcsim"; /* docs/fidelity.md row "vendor" */
  for (size_t i = 0; i < sizeof text; i++)
    vendor[i] = (WCHAR)text[i];
}

/* MS-CMRP 2.2.3.3.  The functional level does not count: it can be older than every node. */
static bool has_nodes_of_two_releases(const struct cluster *cluster) {
  uint64_t nodes = nodes_in_cluster(cluster);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (node_set_has(nodes, i) && host_os(cluster, i) != host_os(cluster, node_set_first(nodes)))
      return true;
  return false;
}

DWORD WINAPI simulated_GetClusterInformation(HCLUSTER cluster, LPWSTR name, LPDWORD units,
                                             LPCLUSTERVERSIONINFO info) {
  uint32_t session = 0;
  if (!clusapi_resolve(cluster, HANDLE_CLUSTER, &session))
    return clusapi_bad_handle();
  if (units == NULL || (info != NULL && info->dwVersionInfoSize != sizeof *info))
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  if (info != NULL) {
    *info = (CLUSTERVERSIONINFO){
        .dwVersionInfoSize = sizeof *info,
        .MajorVersion = (WORD)number_of_node(SCHEMA_NODE_MAJOR_VERSION),
        .MinorVersion = (WORD)number_of_node(SCHEMA_NODE_MINOR_VERSION),
        .BuildNumber = (WORD)number_of_node(SCHEMA_NODE_BUILD_NUMBER),
        .dwClusterHighestVersion = number_of_node(SCHEMA_NODE_NODE_HIGHEST_VERSION),
        .dwClusterLowestVersion = number_of_node(SCHEMA_NODE_NODE_LOWEST_VERSION),
        .dwFlags =
            has_nodes_of_two_releases(clusapi_cluster()) ? CLUSTER_VERSION_FLAG_MIXED_MODE : 0};
    put_vendor(info->szVendorId);
  }
  return clusapi_fail(
      clusapi_utf16(cluster_name(clusapi_cluster(), OBJECT_CLUSTER, 0), name, units));
}

static DWORD state_of_host(uint32_t node) {
  enum node_state own = cluster_node(world_view_of_host(clusapi_session.world, node), node)->state;
  if (own == NODE_NONE || request_connect(&clusapi_session) != WIN32_SUCCESS)
    return ClusterStateNotConfigured;
  return own == NODE_DOWN ? ClusterStateNotRunning : ClusterStateRunning;
}

/* Without a name, the caller is on the host that is best off.  PowerShell sends $null as an empty
 * name, also in a remote block, whose host is not known here: so all hosts must agree. */
static bool own_state(bool must_agree, LPDWORD state) {
  bool agree = true;
  *state = ClusterStateNotConfigured;
  for (uint32_t node = 0; node < clusapi_cluster()->count[OBJECT_NODE]; node++) {
    DWORD one = state_of_host(node);
    agree = agree && (node == 0 || one == *state);
    *state = one > *state ? one : *state;
  }
  return agree || !must_agree;
}

DWORD WINAPI simulated_GetNodeClusterState(LPCWSTR wide, LPDWORD state) {
  char name[NAME_BYTES_MAX];
  uint32_t node = CLUSTER_NONE;
  if (state == NULL)
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  if (own_state(wide != NULL, state) && (wide == NULL || wide[0] == 0))
    return WIN32_SUCCESS;
  if (clusapi_utf8(wide, name))
    node = server_names_find(clusapi_cluster(), OBJECT_NODE, name);
  if (node == CLUSTER_NONE) {
    world_meet_difference(clusapi_session.world, DIFFERENCE_UNKNOWN_COMPUTER);
    return clusapi_fail(WIN32_CLUSTER_NODE_NOT_FOUND);
  }
  *state = state_of_host(node);
  return WIN32_SUCCESS;
}

/* A handle of NULL stands for this machine. */
DWORD WINAPI simulated_GetClusterNodeId(HNODE node, LPWSTR id, LPDWORD units) {
  char text[12];
  uint32_t index = 0;
  if (node != NULL && !clusapi_resolve(node, HANDLE_NODE, &index))
    return clusapi_bad_handle();
  (void)snprintf(text, sizeof text, "%u", (unsigned)index + 1);
  return clusapi_fail(clusapi_utf16(text, id, units));
}

DWORD WINAPI simulated_GetClusterNetworkId(HNETWORK network, LPWSTR id, LPDWORD units) {
  char text[GUID_TEXT];
  uint32_t index = 0;
  if (!clusapi_resolve(network, HANDLE_NETWORK, &index))
    return clusapi_bad_handle();
  cluster_guid(clusapi_cluster(), OBJECT_NETWORK, index, text);
  return clusapi_fail(clusapi_utf16(text, id, units));
}

/* The interface that connects a node to a network, by the names of both. */
DWORD WINAPI simulated_GetClusterNetInterface(HCLUSTER cluster, LPCWSTR wide_node,
                                              LPCWSTR wide_network, LPWSTR name, LPDWORD units) {
  char text[NAME_BYTES_MAX], room[NAME_BYTES_MAX];
  uint32_t session = 0, node = CLUSTER_NONE, network = CLUSTER_NONE;
  if (!clusapi_resolve(cluster, HANDLE_CLUSTER, &session))
    return clusapi_bad_handle();
  if (clusapi_utf8(wide_node, text))
    node = cluster_find(clusapi_cluster(), OBJECT_NODE, text);
  if (clusapi_utf8(wide_network, text))
    network = cluster_find(clusapi_cluster(), OBJECT_NETWORK, text);
  if (node == CLUSTER_NONE || cluster_node(clusapi_cluster(), node)->state == NODE_NONE)
    return clusapi_fail(WIN32_CLUSTER_NODE_NOT_FOUND);
  if (network == CLUSTER_NONE) /* MS-CMRP 3.1.4.2.95 */
    return clusapi_fail(WIN32_CLUSTER_NETINTERFACE_NOT_FOUND);
  return clusapi_fail(clusapi_utf16(
      property_interface_name(clusapi_cluster(), node + network * NODES_MAX, room), name, units));
}

/* STA-023; docs/fidelity.md row "interface-state". */
CLUSTER_NETINTERFACE_STATE WINAPI simulated_GetClusterNetInterfaceState(HNETINTERFACE interface) {
  uint32_t index = 0;
  if (!clusapi_resolve(interface, HANDLE_NETINTERFACE, &index)) {
    clusapi_bad_handle();
    return ClusterNetInterfaceStateUnknown;
  }
  return (CLUSTER_NETINTERFACE_STATE)network_state_of_interface(
      clusapi_cluster(), index / NODES_MAX, index % NODES_MAX);
}

/* sdk-api canresourcebedependent: both in one group, and no circle; MS-CMRP 3.1.4.2.22: not while
 * the resource that would depend on the other one is up. */
BOOL WINAPI simulated_CanResourceBeDependent(HRESOURCE dependent, HRESOURCE provider) {
  uint32_t index = 0, on = 0;
  /* After a forced start, the side of the second handle may lack the first resource. */
  if (clusapi_resolve_existing(dependent, HANDLE_RESOURCE, &index) != WIN32_SUCCESS ||
      clusapi_resolve_existing(provider, HANDLE_RESOURCE, &on) != WIN32_SUCCESS ||
      request_exists(&clusapi_session, OBJECT_RESOURCE, index) != WIN32_SUCCESS) {
    clusapi_fail(WIN32_INVALID_HANDLE);
    return 0;
  }
  if (!resource_is_down(cluster_resource(clusapi_cluster(), index)->state)) {
    clusapi_fail(WIN32_RESOURCE_ONLINE);
    return 0;
  }
  if (index == on || cluster_resource(clusapi_cluster(), index)->group !=
                         cluster_resource(clusapi_cluster(), on)->group)
    return 0;
  return !member_set_has(dependency_all_providers(clusapi_cluster(), on),
                         dependency_place(clusapi_cluster(), index));
}

/* The name of the Network Name that a resource depends on, however far behind. */
BOOL WINAPI simulated_GetClusterResourceNetworkName(HRESOURCE handle, LPWSTR name, LPDWORD units) {
  uint32_t index = 0;
  uint8_t utf16[2 * NAME_BYTES_MAX];
  char text[NAME_BYTES_MAX];
  DWORD status = clusapi_resolve_existing(handle, HANDLE_RESOURCE, &index);
  if (status != WIN32_SUCCESS)
    return clusapi_fail(status), 0;
  const struct group *group =
      cluster_group(clusapi_cluster(), cluster_resource(clusapi_cluster(), index)->group);
  struct member_set members = dependency_all_providers(clusapi_cluster(), index);
  struct request_control request = {.node = CLUSTER_NONE,
                                    .code = CLUSCTL_RESOURCE_GET_NETWORK_NAME,
                                    .out = utf16,
                                    .out_room = sizeof utf16};
  status = WIN32_DEPENDENCY_NOT_FOUND;
  for (uint32_t i = 0; status != WIN32_SUCCESS && i < group->resource_count; i++)
    if (member_set_has(members, i) &&
        cluster_resource(clusapi_cluster(), group->resources[i])->type == TYPE_NETWORK_NAME) {
      request.object = (struct property_holder){CONTROL_OBJECT_RESOURCE, group->resources[i]};
      status = request_control(&clusapi_session, &request);
    }
  if (status == WIN32_SUCCESS &&
      !object_name_from_utf16le(utf16, request.returned, text, sizeof text))
    status = WIN32_INVALID_DATA;
  if (status == WIN32_SUCCESS)
    status = clusapi_utf16(text, name, units);
  return clusapi_fail(status) == WIN32_SUCCESS;
}

/* sdk-api getclusterfromnode and its like: another handle of the same cluster. */
#define CLUSTER_FROM(Name, HANDLE_TYPE, kind)                                                      \
  HCLUSTER WINAPI simulated_GetClusterFrom##Name(HANDLE_TYPE handle) {                             \
    uint32_t index = 0;                                                                            \
    if (clusapi_resolve(handle, kind, &index))                                                     \
      return clusapi_open_handle(HANDLE_CLUSTER, CLUSTER_NONE);                                    \
    clusapi_bad_handle();                                                                          \
    return NULL;                                                                                   \
  }
CLUSTER_FROM(Node, HNODE, HANDLE_NODE)
CLUSTER_FROM(Group, HGROUP, HANDLE_GROUP)
CLUSTER_FROM(Resource, HRESOURCE, HANDLE_RESOURCE)
CLUSTER_FROM(Network, HNETWORK, HANDLE_NETWORK)
CLUSTER_FROM(NetInterface, HNETINTERFACE, HANDLE_NETINTERFACE)
#undef CLUSTER_FROM

/* --- the Ex functions open for reading or for everything --- */

/* What is opened through a handle that reads can only be read. */
static void *restricted(void *handle, enum handle_kind kind, DWORD desired, LPDWORD access) {
  if (handle == NULL)
    return NULL;
  if (desired == GENERIC_READ)
    cluster_handle_restrict(handle, kind);
  bool reads = cluster_handle_read_only(handle, kind);
  if (reads && desired == GENERIC_ALL) {
    (void)clusapi_close_handle(handle, kind);
    clusapi_fail(WIN32_ACCESS_DENIED);
    return NULL;
  }
  if (access != NULL)
    *access = reads ? GENERIC_READ : GENERIC_ALL;
  return handle;
}

static bool is_access(DWORD desired) {
  if (desired == GENERIC_READ || desired == GENERIC_ALL || desired == MAXIMUM_ALLOWED)
    return true;
  clusapi_fail(WIN32_INVALID_PARAMETER);
  return false;
}

#define OPEN_EX(Name, HANDLE_TYPE, kind)                                                           \
  HANDLE_TYPE WINAPI simulated_##Name##Ex(HCLUSTER cluster, LPCWSTR name, DWORD desired,           \
                                          LPDWORD access) {                                        \
    return is_access(desired) ? restricted(simulated_##Name(cluster, name), kind, desired, access) \
                              : NULL;                                                              \
  }
OPEN_EX(OpenClusterNode, HNODE, HANDLE_NODE)
OPEN_EX(OpenClusterGroup, HGROUP, HANDLE_GROUP)
OPEN_EX(OpenClusterResource, HRESOURCE, HANDLE_RESOURCE)
OPEN_EX(OpenClusterNetwork, HNETWORK, HANDLE_NETWORK)
OPEN_EX(OpenClusterNetInterface, HNETINTERFACE, HANDLE_NETINTERFACE)
#undef OPEN_EX

/* sdk-api createclustergroup: CreateClusterGroupEx without information about the type. */
HGROUP WINAPI simulated_CreateClusterGroup(HCLUSTER cluster, LPCWSTR name) {
  return simulated_CreateClusterGroupEx(cluster, name, NULL);
}
