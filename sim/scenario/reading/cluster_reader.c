#include "sim/scenario/reading/cluster_reader.h"
#include "model/control/control_codes.h"
#include "model/properties/property_list.h"
#include "model/reports/describe.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/reading/enumeration.h"
#include "sim/scenario/reading/missing_function.h"
#include "sim/scenario/reading/object_access.h"
#include "sim/scenario/reading/unread.h"
#include <string.h>

enum { LIST_ROOM = 4096 };

HCLUSTER reader_open(struct scenario *scenario, uint32_t *status) {
  const struct clusapi_table *api = scenario->backend.api;
  DWORD granted = 0;
  assert(api != NULL && status != NULL);
  HCLUSTER cluster = scenario->backend.inspect != NULL
                         ? scenario->backend.inspect(scenario->backend.name)
                         : api->OpenClusterEx(scenario->backend.name, MAXIMUM_ALLOWED, &granted);
  if (cluster == NULL && is_missing_function(api->GetLastError()))
    cluster = api->OpenCluster(scenario->backend.name); /* before Windows Server 2012 */
  *status = cluster == NULL ? api->GetLastError() : (uint32_t)WIN32_SUCCESS;
  return cluster;
}

uint32_t reader_cluster_name(const struct scenario *scenario, HCLUSTER cluster,
                             char name[NAME_BYTES_MAX]) {
  WCHAR wide[SCENARIO_NAME_UNITS];
  DWORD units = SCENARIO_NAME_UNITS;
  uint32_t status = scenario->backend.api->GetClusterInformation(cluster, wide, &units, NULL);
  name[0] = '\0';
  if (status == WIN32_SUCCESS)
    scenario_narrow(wide, name);
  return status;
}

bool reader_is_core_group(struct scenario *scenario, HCLUSTER cluster, const char *name) {
  DWORD flags = 0;
  struct object_buffers buffers = {.out = (uint8_t *)&flags, .out_room = sizeof flags};
  return object_control(scenario, cluster, &(struct object_name){CONTROL_OBJECT_GROUP, name}, NULL,
                        CLUSCTL_GROUP_GET_FLAGS, &buffers) == WIN32_SUCCESS &&
         (flags & CLUS_FLAG_CORE) != 0;
}

/* --- lists of the cluster --- */

#define NEXT(function, type_of_list)                                                               \
  static DWORD next_of_##function(const struct clusapi_table *api, void *list, DWORD index,        \
                                  WCHAR *name, DWORD *units) {                                     \
    DWORD type = 0;                                                                                \
    return api->function((type_of_list)list, index, &type, name, units);                           \
  }
NEXT(ClusterEnum, HCLUSENUM)
NEXT(ClusterGroupEnum, HGROUPENUM)
NEXT(ClusterResourceEnum, HRESENUM)

static DWORD next_group_set(const struct clusapi_table *api, void *list, DWORD index, WCHAR *name,
                            DWORD *units) {
  return api->ClusterGroupSetEnum(list, index, name, units);
}

static const char *kind_name(DWORD kind) {
  switch (kind) {
  case CLUSTER_ENUM_NODE:
    return "nodes";
  case CLUSTER_ENUM_GROUP:
    return "groups";
  case CLUSTER_ENUM_RESOURCE:
    return "resources";
  case CLUSTER_ENUM_NETWORK:
    return "networks";
  case CLUSTER_ENUM_NETINTERFACE:
    return "network interfaces";
  case CLUSTER_ENUM_RESTYPE:
    return "resource types";
  default:
    return "cluster shared volumes";
  }
}

void reader_each(struct scenario *scenario, HCLUSTER cluster, DWORD kind, reader_visit *visit,
                 void *context) {
  const struct clusapi_table *api = scenario->backend.api;
  HCLUSENUM objects = api->ClusterOpenEnum(cluster, kind);
  (void)enumeration_visit(
      scenario, cluster, &(struct enumeration){objects, next_of_ClusterEnum, kind_name(kind), NULL},
      visit, context);
  if (objects != NULL)
    (void)api->ClusterCloseEnum(objects);
}

void reader_group_sets(struct scenario *scenario, HCLUSTER cluster, reader_visit *visit,
                       void *context) {
  const struct clusapi_table *api = scenario->backend.api;
  HGROUPSETENUM sets = api->ClusterGroupSetOpenEnum(cluster);
  (void)enumeration_visit(scenario, cluster,
                          &(struct enumeration){sets, next_group_set, "group sets", NULL}, visit,
                          context);
  if (sets != NULL)
    (void)api->ClusterGroupSetCloseEnum(sets);
}

/* --- objects --- */

uint32_t reader_state_status(const struct clusapi_table *api, int64_t state) {
  uint32_t status = state == -1 ? api->GetLastError() : (uint32_t)WIN32_SUCCESS;
  return state == -1 && status == WIN32_SUCCESS ? (uint32_t)WIN32_INVALID_DATA : status;
}

uint32_t reader_state(struct scenario *scenario, HCLUSTER cluster, enum control_object kind,
                      const char *name, int64_t *state) {
  struct handles handles = handles_to_read(scenario, cluster);
  void *handle = handles_open(&handles, kind, name);
  if (handle != NULL) {
    *state = kind == CONTROL_OBJECT_NODE ? (int64_t)handles.api->GetClusterNodeState(handle)
             : kind == CONTROL_OBJECT_NETWORK
                 ? (int64_t)handles.api->GetClusterNetworkState(handle)
                 : (int64_t)handles.api->GetClusterNetInterfaceState(handle);
    handles.status = reader_state_status(handles.api, *state);
  }
  return handles_close(&handles);
}

uint32_t reader_node_state(struct scenario *scenario, HCLUSTER cluster, const char *name,
                           int64_t *state) {
  return unread_status(scenario, reader_state(scenario, cluster, CONTROL_OBJECT_NODE, name, state),
                       "node", name);
}

uint32_t reader_group(struct scenario *scenario, HCLUSTER cluster, const char *name,
                      struct role *role) {
  struct handles handles = handles_to_read(scenario, cluster);
  WCHAR owner[SCENARIO_NAME_UNITS];
  DWORD units = SCENARIO_NAME_UNITS;
  HGROUP group = handles_open(&handles, CONTROL_OBJECT_GROUP, name);
  if (group != NULL) {
    role->state = handles.api->GetClusterGroupState(group, owner, &units);
    handles.status = reader_state_status(handles.api, role->state);
  }
  if (handles_close(&handles) != WIN32_SUCCESS || group == NULL)
    return unread_status(scenario, handles.status, "group", name);
  scenario_narrow(owner, role->owner);
  role->status_information = 0; /* 2008 R2 has no such property */
  (void)object_number(scenario, cluster, &(struct object_name){CONTROL_OBJECT_GROUP, name}, false,
                      "StatusInformation", &role->status_information);
  return WIN32_SUCCESS;
}

void reader_print_group(struct scenario *scenario, HCLUSTER cluster, const char *asked) {
  struct role role;
  char name[NAME_BYTES_MAX];
  struct table table = {.column_count = 3,
                        .columns = {{"Name", false}, {"OwnerNode", false}, {"State", false}}};
  reader_stored_name(scenario, cluster, CLUSTER_ENUM_GROUP, asked, name);
  if (reader_group(scenario, cluster, name, &role) == WIN32_SUCCESS)
    table_add_row(&table,
                  (const char *const[]){name, role.owner, describe_group_state(role.state)});
  scenario_print_table(scenario, &table);
}

uint32_t reader_resource(struct scenario *scenario, HCLUSTER cluster, const char *name,
                         struct resource_reading *reading) {
  struct handles handles = handles_to_read(scenario, cluster);
  WCHAR owner[SCENARIO_NAME_UNITS], group[SCENARIO_NAME_UNITS];
  DWORD owner_units = SCENARIO_NAME_UNITS, group_units = SCENARIO_NAME_UNITS, size = 0;
  uint8_t type[2 * SCENARIO_NAME_UNITS];
  HRESOURCE resource = handles_open(&handles, CONTROL_OBJECT_RESOURCE, name);
  if (resource == NULL)
    return unread_status(scenario, handles.status, "resource", name);
  reading->state =
      handles.api->GetClusterResourceState(resource, owner, &owner_units, group, &group_units);
  handles.status = reader_state_status(handles.api, reading->state);
  if (handles.status == WIN32_SUCCESS) {
    scenario_narrow(owner, reading->owner);
    scenario_narrow(group, reading->group);
  }
  HANDLES_CALL(handles, ClusterResourceControl(resource, NULL, CLUSCTL_RESOURCE_GET_RESOURCE_TYPE,
                                               NULL, 0, type, sizeof type, &size));
  if (handles.status == WIN32_SUCCESS &&
      !object_name_from_utf16le(type, size, reading->type, sizeof reading->type))
    handles.status = WIN32_INVALID_DATA;
  return unread_status(scenario, handles_close(&handles), "resource", name);
}

/* A resource in maintenance mode is shown so (Suspend-ClusterResource's page); what has no such
 * mode answers 1. */
const char *reader_resource_state(struct scenario *scenario, HCLUSTER cluster, const char *name,
                                  const struct resource_reading *reading) {
  uint8_t mode[4 * sizeof(uint32_t)] = {0};
  struct object_buffers buffers = {.out = mode, .out_room = sizeof mode};
  const struct object_name resource = {CONTROL_OBJECT_RESOURCE, name};
  bool maintained =
      reading->state == ClusterResourceOnline &&
      object_control(scenario, cluster, &resource, NULL, CLUSCTL_RESOURCE_QUERY_MAINTENANCE_MODE,
                     &buffers) == WIN32_SUCCESS &&
      mode[0] != 0;
  return maintained ? "Online(Maintenance)" : describe_resource_state(reading->state);
}

void reader_print_resource(struct scenario *scenario, HCLUSTER cluster, const char *asked) {
  struct resource_reading reading;
  char name[NAME_BYTES_MAX];
  reader_stored_name(scenario, cluster, CLUSTER_ENUM_RESOURCE, asked, name);
  struct table table = {
      .column_count = 4,
      .columns = {
          {"Name", false}, {"State", false}, {"OwnerGroup", false}, {"ResourceType", false}}};
  if (reader_resource(scenario, cluster, name, &reading) == WIN32_SUCCESS)
    table_add_row(&table, (const char *const[]){
                              name, reader_resource_state(scenario, cluster, name, &reading),
                              reading.group, reading.type});
  scenario_name_class(scenario, "ClusterResource");
  scenario_print_table(scenario, &table);
}

/* The objects that answer GET_NAME. */
static enum control_object named_object(DWORD kind) {
  switch (kind) {
  case CLUSTER_ENUM_NODE:
    return CONTROL_OBJECT_NODE;
  case CLUSTER_ENUM_GROUP:
    return CONTROL_OBJECT_GROUP;
  case CLUSTER_ENUM_RESOURCE:
    return CONTROL_OBJECT_RESOURCE;
  case CLUSTER_ENUM_NETWORK:
    return CONTROL_OBJECT_NETWORK;
  case CLUSTER_ENUM_NETINTERFACE:
    return CONTROL_OBJECT_NETINTERFACE;
  default:
    return CONTROL_OBJECT_INVALID;
  }
}

struct stored_name {
  const char *asked;
  char *stored;
};

static bool is_it(struct scenario *scenario, HCLUSTER cluster, const char *name, void *context) {
  struct stored_name *wanted = context;
  (void)scenario;
  (void)cluster;
  if (!object_name_is(wanted->asked, name))
    return true;
  memcpy(wanted->stored, name, strlen(name) + 1);
  return false;
}

void reader_stored_name(struct scenario *scenario, HCLUSTER cluster, DWORD kind, const char *asked,
                        char stored[NAME_BYTES_MAX]) {
  const struct object_name object = {named_object(kind), asked};
  uint8_t name[2 * SCENARIO_NAME_UNITS];
  struct object_buffers buffers = {.out = name, .out_room = sizeof name};
  size_t length = strlen(asked);
  stored[0] = '\0';
  if (object.object == CONTROL_OBJECT_INVALID)
    reader_each(scenario, cluster, kind, is_it, &(struct stored_name){asked, stored});
  else if (object_control(scenario, cluster, &object, NULL,
                          control_code_of(object.object, CONTROL_GET_NAME),
                          &buffers) == WIN32_SUCCESS)
    (void)object_name_from_utf16le(name, buffers.returned, stored, NAME_BYTES_MAX);
  if (stored[0] == '\0') /* not there: whoever opens it says so */
    memcpy(stored, asked, (length < NAME_BYTES_MAX ? length : NAME_BYTES_MAX - 1) + 1);
  stored[NAME_BYTES_MAX - 1] = '\0';
}

/* --- lists of an object --- */

static uint32_t visit_group(struct scenario *scenario, HCLUSTER cluster, const char *group,
                            DWORD members, reader_visit *visit, void *context) {
  const struct clusapi_table *api = scenario->backend.api;
  struct handles handles = handles_to_read(scenario, cluster);
  HGROUP handle = handles_open(&handles, CONTROL_OBJECT_GROUP, group);
  if (handle == NULL)
    return unread_status(scenario, handles.status, "group", group);
  HGROUPENUM list = api->ClusterGroupOpenEnum(handle, members);
  const char *kind = members == CLUSTER_GROUP_ENUM_NODES ? "preferred owners of" : "resources of";
  uint32_t status = enumeration_visit(
      scenario, cluster, &(struct enumeration){list, next_of_ClusterGroupEnum, kind, group}, visit,
      context);
  if (list != NULL)
    (void)api->ClusterGroupCloseEnum(list);
  (void)handles_close(&handles);
  return status;
}

uint32_t reader_preferred_owners(struct scenario *scenario, HCLUSTER cluster, const char *group,
                                 reader_visit *visit, void *context) {
  return visit_group(scenario, cluster, group, CLUSTER_GROUP_ENUM_NODES, visit, context);
}

uint32_t reader_group_resources(struct scenario *scenario, HCLUSTER cluster, const char *group,
                                reader_visit *visit, void *context) {
  return visit_group(scenario, cluster, group, CLUSTER_GROUP_ENUM_CONTAINS, visit, context);
}

struct wanted_type {
  const char *type;
  char *resource;
};

static bool is_of_type(struct scenario *scenario, HCLUSTER cluster, const char *name,
                       void *context) {
  const struct wanted_type *wanted = context;
  struct resource_reading reading;
  if (reader_resource(scenario, cluster, name, &reading) != WIN32_SUCCESS ||
      strcmp(reading.type, wanted->type) != 0)
    return true;
  memcpy(wanted->resource, name, strlen(name) + 1);
  return false;
}

bool reader_resource_of_type(struct scenario *scenario, HCLUSTER cluster, const char *group,
                             const char *type, char resource[NAME_BYTES_MAX]) {
  resource[0] = '\0';
  (void)visit_group(scenario, cluster, group, CLUSTER_GROUP_ENUM_CONTAINS, is_of_type,
                    &(struct wanted_type){type, resource});
  return resource[0] != '\0';
}

bool reader_vm_resource(struct scenario *scenario, HCLUSTER cluster, const char *group,
                        char resource[NAME_BYTES_MAX]) {
  return reader_resource_of_type(scenario, cluster, group, "Virtual Machine", resource);
}

uint32_t reader_possible_owners(struct scenario *scenario, HCLUSTER cluster, const char *resource,
                                reader_visit *visit, void *context) {
  const struct clusapi_table *api = scenario->backend.api;
  struct handles handles = handles_to_read(scenario, cluster);
  HRESOURCE handle = handles_open(&handles, CONTROL_OBJECT_RESOURCE, resource);
  if (handle == NULL)
    return unread_status(scenario, handles.status, "resource", resource);
  HRESENUM list = api->ClusterResourceOpenEnum(handle, CLUSTER_RESOURCE_ENUM_NODES);
  uint32_t status = enumeration_visit(
      scenario, cluster,
      &(struct enumeration){list, next_of_ClusterResourceEnum, "possible owners of", resource},
      visit, context);
  if (list != NULL)
    (void)api->ClusterResourceCloseEnum(list);
  (void)handles_close(&handles);
  return status;
}

uint32_t reader_dependency(struct scenario *scenario, HCLUSTER cluster, const char *resource,
                           char text[DEPENDENCY_TEXT_MAX]) {
  static WCHAR expression[WORDS_TEXT_MAX];
  struct handles handles = handles_to_read(scenario, cluster);
  DWORD units = WORDS_TEXT_MAX;
  text[0] = '\0';
  HRESOURCE handle = handles_open(&handles, CONTROL_OBJECT_RESOURCE, resource);
  HANDLES_CALL(handles, GetClusterResourceDependencyExpression(handle, expression, &units));
  if (handles_close(&handles) == WIN32_SUCCESS)
    scenario_narrow_text(expression, units, text, DEPENDENCY_TEXT_MAX);
  return unread_status(scenario, handles.status, handle == NULL ? "resource" : "dependency of",
                       resource);
}
