#include "sim/clusapi/simulated_clusapi.h"
#include "sim/clusapi/clusapi_session.h"
#include "sim/clusapi/registry_batches.h"
#include "sim/requests/server_names.h"
#include "sim/requests/world_differences.h"
#include <string.h>

static DWORD WINAPI get_last_error(void) {
  return clusapi_last_error;
}

/* --- cluster --- */

/* Before 2012 R2 the type of the access point is not part of the structure (sdk-api
 * create_cluster_config). */
static enum access_point access_point_of(const CREATE_CLUSTER_CONFIG *config) {
  bool older = config->dwVersion < CLUSAPI_VERSION_WINDOWSBLUE;
  return older ? ACCESS_POINT_CNO : (enum access_point)config->managementPointType;
}

static bool read_nodes(const CREATE_CLUSTER_CONFIG *config, const char *nodes[NODES_MAX]) {
  static char names[NODES_MAX][NAME_BYTES_MAX];
  bool readable = config->cNodes <= NODES_MAX;
  for (DWORD i = 0; readable && i < config->cNodes; i++) {
    readable = clusapi_utf8(config->ppszNodeNames[i], names[i]);
    nodes[i] = names[i];
  }
  return readable;
}

/* Without the IPv6 ones: the type "IPv6 Address" is not modelled. */
static bool read_addresses(const CREATE_CLUSTER_CONFIG *config,
                           struct request_address addresses[RESOURCES_PER_GROUP_MAX],
                           uint32_t *count) {
  static char texts[RESOURCES_PER_GROUP_MAX][NAME_BYTES_MAX];
  bool readable = config->cIpEntries <= RESOURCES_PER_GROUP_MAX;
  *count = 0;
  for (DWORD i = 0; readable && i < config->cIpEntries; i++) {
    readable = clusapi_utf8(config->pIpEntries[i].lpszIpAddress, texts[i]);
    if (readable && strchr(texts[i], ':') != NULL)
      world_meet_difference(clusapi_session.world, DIFFERENCE_IPV6_ADDRESS);
    else if (readable)
      addresses[(*count)++] =
          (struct request_address){texts[i], config->pIpEntries[i].dwPrefixLength};
  }
  return readable;
}

HCLUSTER WINAPI simulated_CreateCluster(PCREATE_CLUSTER_CONFIG config,
                                        PCLUSTER_SETUP_PROGRESS_CALLBACK callback, LPVOID context) {
  const char *nodes[NODES_MAX];
  struct request_address addresses[RESOURCES_PER_GROUP_MAX];
  uint32_t address_count = 0;
  char name[NAME_BYTES_MAX];
  clusapi_begin_session(true);
  (void)callback; /* nothing takes long enough to report */
  (void)context;
  if (config == NULL || !clusapi_utf8(config->lpszClusterName, name) ||
      !read_nodes(config, nodes) || !read_addresses(config, addresses, &address_count)) {
    clusapi_fail(WIN32_INVALID_PARAMETER);
    return NULL;
  }
  if (!cluster_handles_have_room()) {
    clusapi_fail(WIN32_NOT_ENOUGH_MEMORY);
    return NULL;
  }
  enum access_point access_point = access_point_of(config);
  uint32_t status = request_create_cluster(
      &clusapi_session, &(struct request_cluster){
                            .name = name,
                            .node_count = config->cNodes,
                            .nodes = nodes,
                            .access_point = access_point,
                            .address_count = access_point == ACCESS_POINT_NONE ? 0 : address_count,
                            .addresses = addresses});
  if (status != WIN32_SUCCESS) {
    clusapi_fail(status);
    return NULL;
  }
  return clusapi_open_handle(HANDLE_CLUSTER, CLUSTER_NONE);
}

/* What stands for the cluster of this machine: "", ".", "localhost", "127.0.0.1". */
static bool is_this_machine(LPCWSTR wide) {
  char name[NAME_BYTES_MAX];
  return wide[0] == 0 ||
         (clusapi_utf8(wide, name) && object_name_check(name, NODE_NAME_UNITS_MAX) == NULL &&
          (object_name_equal(name, ".") || object_name_equal(name, "localhost") ||
           object_name_equal(name, "127.0.0.1")));
}

/* Whether it is a member is for its own side to say. */
static uint32_t find_server(const char *name, uint32_t *node) {
  *node = CLUSTER_NONE;
  if (server_names_find(clusapi_cluster(), OBJECT_CLUSTER, name) != CLUSTER_NONE ||
      server_names_is_cluster_address(clusapi_cluster(), name))
    return WIN32_SUCCESS;
  *node = server_names_find(clusapi_cluster(), OBJECT_NODE, name);
  world_look_from(clusapi_session.world, *node);
  return *node != CLUSTER_NONE && cluster_node(clusapi_cluster(), *node)->state != NODE_NONE
             ? (uint32_t)WIN32_SUCCESS
             : (uint32_t)WIN32_RPC_S_SERVER_UNAVAILABLE; /* a name that no computer answers to */
}

/* By the name of the cluster (or NULL), or of one node: the session is then connected to it, which
 * decides which side answers, and who owns a group it creates. */
static HCLUSTER open_session(LPCWSTR wide, bool all_access, bool inspects) {
  char name[NAME_BYTES_MAX];
  const struct clusapi_client *client = cluster_handles_client();
  clusapi_begin_session(all_access);
  uint32_t node = CLUSTER_NONE, status = request_connect(&clusapi_session);
  bool is_named = status == WIN32_SUCCESS && wide != NULL && !is_this_machine(wide);
  if (is_named) {
    status =
        clusapi_utf8(wide, name) ? find_server(name, &node) : (uint32_t)WIN32_INVALID_PARAMETER;
  } else if (client != NULL && client->has_node &&
             client->node < clusapi_cluster()->count[OBJECT_NODE]) {
    node = client->node;
    world_look_from(clusapi_session.world, node);
  }
  if (status == WIN32_SUCCESS && !inspects)
    status = request_reach(&clusapi_session, node);
  if (status != WIN32_SUCCESS) {
    clusapi_fail(status);
    return NULL;
  }
  if (is_named && node == CLUSTER_NONE && !inspects)
    (void)world_meet_server_name(clusapi_session.world, name);
  clusapi_session.node = node;
  clusapi_session.inspects = inspects;
  clusapi_transport.local = wide == NULL;
  return clusapi_open_handle(HANDLE_CLUSTER, node);
}

HCLUSTER simulated_clusapi_inspect(LPCWSTR name) {
  return open_session(name, true, true);
}

HCLUSTER WINAPI simulated_OpenCluster(LPCWSTR name) {
  return open_session(name, true, false);
}

/* sdk-api openclusterex: generic read, all, or as much as there is; whoever asks here may have all.
 */
HCLUSTER WINAPI simulated_OpenClusterEx(LPCWSTR name, DWORD desired, LPDWORD granted) {
  if (desired != GENERIC_READ && desired != GENERIC_ALL && desired != MAXIMUM_ALLOWED) {
    clusapi_fail(WIN32_INVALID_PARAMETER);
    return NULL;
  }
  HCLUSTER cluster = open_session(name, desired != GENERIC_READ, false);
  if (cluster != NULL && granted != NULL)
    *granted = desired == GENERIC_READ ? GENERIC_READ : GENERIC_ALL;
  return cluster;
}

BOOL WINAPI simulated_CloseCluster(HCLUSTER cluster) {
  return clusapi_close_handle(cluster, HANDLE_CLUSTER);
}

/* --- nodes --- */

DWORD simulated_clusapi_computer_name(LPWSTR name, DWORD units) {
  return clusapi_cluster()->count[OBJECT_NODE] == 0
             ? (DWORD)WIN32_CLUSTER_NODE_NOT_FOUND
             : clusapi_utf16(cluster_name(clusapi_cluster(), OBJECT_NODE, 0), name, &units);
}

HNODE WINAPI simulated_OpenClusterNode(HCLUSTER cluster, LPCWSTR name) {
  return clusapi_open_object(cluster, OBJECT_NODE, HANDLE_NODE, name, WIN32_CLUSTER_NODE_NOT_FOUND);
}

BOOL WINAPI simulated_CloseClusterNode(HNODE node) {
  return clusapi_close_handle(node, HANDLE_NODE);
}

CLUSTER_NODE_STATE WINAPI simulated_GetClusterNodeState(HNODE node) {
  uint32_t index = 0;
  if (!clusapi_resolve(node, HANDLE_NODE, &index)) {
    clusapi_bad_handle();
    return ClusterNodeStateUnknown;
  }
  enum node_state state = cluster_node(clusapi_cluster(), index)->state;
  if (state != NODE_NONE)
    return (CLUSTER_NODE_STATE)state;
  clusapi_fail(WIN32_CLUSTER_NODE_NOT_FOUND); /* it was evicted */
  return ClusterNodeStateUnknown;
}

DWORD WINAPI simulated_PauseClusterNode(HNODE node) {
  return clusapi_on_object(node, HANDLE_NODE, request_pause_node);
}

/* Without a drain the flags have nothing to say. */
DWORD WINAPI simulated_PauseClusterNodeEx(HNODE node, BOOL drain, DWORD flags, HNODE target) {
  uint32_t index = 0, target_index = CLUSTER_NONE;
  if (!clusapi_resolve(node, HANDLE_NODE, &index) ||
      (target != NULL && !clusapi_resolve(target, HANDLE_NODE, &target_index)))
    return clusapi_bad_handle();
  return clusapi_fail(drain ? request_drain_node(&clusapi_session, index, flags, target_index)
                            : request_pause_node(&clusapi_session, index));
}

DWORD WINAPI simulated_ResumeClusterNodeEx(HNODE node, CLUSTER_NODE_RESUME_FAILBACK_TYPE failback,
                                           DWORD flags) {
  uint32_t index = 0;
  if (!clusapi_resolve(node, HANDLE_NODE, &index))
    return clusapi_bad_handle();
  return clusapi_fail(flags != 0
                          ? (uint32_t)WIN32_INVALID_PARAMETER
                          : request_resume_node(&clusapi_session, index, (uint32_t)failback));
}

DWORD WINAPI simulated_ResumeClusterNode(HNODE node) {
  return simulated_ResumeClusterNodeEx(node, DoNotFailbackGroups, 0);
}

DWORD WINAPI simulated_ClusterNodeControl(HNODE node, HNODE host, DWORD code, LPVOID in,
                                          DWORD in_size, LPVOID out, DWORD out_size,
                                          LPDWORD returned) {
  struct property_holder object = {.object = CONTROL_OBJECT_NODE};
  if (!clusapi_resolve(node, HANDLE_NODE, &object.index))
    return clusapi_bad_handle();
  return clusapi_control(object, host, code,
                         &(struct clusapi_buffers){in, in_size, out, out_size, returned});
}

/* --- the table --- */

enum simulated_function {
#define FUNCTION(failure, result, name, parameters, arguments) SIMULATED_##name,
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION
  SIMULATED_FUNCTION_COUNT
};

/* 1 + the difference of a function that older releases lack, or 0. */
static const uint16_t newer_functions[SIMULATED_FUNCTION_COUNT] = {
#define NEWER_FUNCTION(name, level, note) [SIMULATED_##name] = 1 + DIFFERENCE_NEWER_##name,
#include "sim/requests/differences.def"
};

/* 0 for a result that is not a status. */
#define STATUS_IN(answer) _Generic(answer, DWORD : (answer), default : 0)

/* The level is checked here, because the plain functions call their Ex forms.  The status 120 is a
 * gap of its own.  For all other functions, the compiler removes the check. */
#define FUNCTION(failure, result, name, parameters, arguments)                                     \
  static result WINAPI checked_##name parameters {                                                 \
    result answer = simulated_##name arguments;                                                    \
    if (newer_functions[SIMULATED_##name] != 0 && STATUS_IN(answer) != WIN32_CALL_NOT_IMPLEMENTED) \
      (void)world_meet_newer(clusapi_session.world, newer_functions[SIMULATED_##name] - 1);        \
    return answer;                                                                                 \
  }
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION

static const struct clusapi_table table = {
    .GetLastError = get_last_error,
#define FUNCTION(failure, result, name, parameters, arguments) .name = checked_##name,
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION
};

const struct clusapi_table *simulated_clusapi_table(void) {
  return &table;
}

void simulated_clusapi_set_last_error(DWORD status) {
  clusapi_last_error = status;
}

/* --- calls that are taken back --- */

void simulated_clusapi_begin_call(void) {
  clusapi_begin_session(clusapi_session.all_access);
  cluster_handles_begin();
  clusapi_begin_call_on_ports();
  clusapi_begin_call_on_batch_ports();
}

bool simulated_clusapi_mixed_handles(void) {
  if (!clusapi_transport.got_local || !clusapi_transport.got_remote)
    return false;
  world_meet_difference(clusapi_session.world, DIFFERENCE_MIXED_HANDLES);
  return true;
}

static void close_any(void *handle, enum handle_kind kind) {
  switch (kind) {
  case HANDLE_CHANGE:
    (void)table.CloseClusterNotifyPort(handle);
    return;
  case HANDLE_KEY:
    (void)table.ClusterRegCloseKey(handle);
    return;
  case HANDLE_BATCH:
  case HANDLE_READ_BATCH:
  case HANDLE_READ_REPLY:
  case HANDLE_BATCH_NOTIFICATION:
    (void)clusapi_close_batch(handle, kind);
    return;
  case HANDLE_BATCH_PORT:
    (void)table.ClusterRegCloseBatchNotifyPort(handle);
    return;
  default:
    (void)cluster_handle_close(handle, kind);
  }
}

void simulated_clusapi_take_back(void) {
  struct cluster_handles_call call = cluster_handles_of_call();
  clusapi_take_back_on_ports();
  clusapi_take_back_on_batch_ports();
  if (call.opened != NULL)
    close_any(call.opened, call.kind);
}

void simulated_clusapi_close_client(void) {
  const struct clusapi_client *client = cluster_handles_client();
  for (uint32_t position = 0; client->handle_count > 0;) {
    void *handle = cluster_handles_next(&position);
    assert(handle != NULL);
    close_any(handle, cluster_handle_kind(handle));
  }
}

const struct clusapi_table *simulated_clusapi_attach(struct world *world) {
  bool shared = cluster_handles_client() != NULL;
  if (shared)
    simulated_clusapi_close_client();
  clusapi_session = (struct session){.world = world, .node = CLUSTER_NONE, .all_access = true};
  if (world != NULL) /* MinGW frees thread-local variables before a DLL's destructor detaches */
    clusapi_last_error = WIN32_SUCCESS;
  if (shared)
    return &table;
  cluster_handle_close_all();
  clusapi_close_notify_ports();
  clusapi_close_keys();
  clusapi_close_batches();
  clusapi_close_batch_ports();
  return &table;
}
