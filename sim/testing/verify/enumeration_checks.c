/* Enumerations, and the errors for things that do not exist. */
#include "sim/scenario/reading/missing_function.h"
#include "sim/testing/verify/kit.h"
#include <string.h>

static HCLUSENUM open_enumeration(struct kit *kit, DWORD types) {
  HCLUSENUM list = kit->api->ClusterOpenEnum(kit->cluster, types);
  if (list == NULL)
    (void)kit_expect_status(kit, "ClusterOpenEnum", kit->api->GetLastError(), WIN32_SUCCESS);
  return list;
}

static uint32_t type_at(struct kit *kit, HCLUSENUM list, size_t index, DWORD *type) {
  WCHAR name[SCENARIO_NAME_UNITS];
  DWORD units = SCENARIO_NAME_UNITS;
  return kit->api->ClusterEnum(list, (DWORD)index, type, name, &units);
}

void check_count(struct kit *kit, uint32_t unused) {
  HCLUSENUM nodes = open_enumeration(kit, CLUSTER_ENUM_NODE);
  (void)unused;
  if (nodes == NULL)
    return;
  (void)kit_expect_number(kit, "the number of nodes", kit->api->ClusterGetEnumCount(nodes),
                          kit_list_count(&kit->result->nodes));
  (void)kit->api->ClusterCloseEnum(nodes);
}

void check_end(struct kit *kit, uint32_t unused) {
  HCLUSENUM nodes = open_enumeration(kit, CLUSTER_ENUM_NODE);
  DWORD type = 0;
  (void)unused;
  if (nodes == NULL)
    return;
  (void)kit_expect_status(kit, "ClusterEnum",
                          type_at(kit, nodes, kit_list_count(&kit->result->nodes), &type),
                          WIN32_NO_MORE_ITEMS);
  (void)kit->api->ClusterCloseEnum(nodes);
}

void check_several_types(struct kit *kit, uint32_t unused) {
  HCLUSENUM list = open_enumeration(kit, CLUSTER_ENUM_NODE | CLUSTER_ENUM_NETWORK);
  size_t nodes = 0, networks = 0;
  DWORD type = 0;
  (void)unused;
  if (list == NULL)
    return;
  for (size_t i = 0; i < UINT16_MAX && type_at(kit, list, i, &type) == WIN32_SUCCESS; i++) {
    nodes += type == CLUSTER_ENUM_NODE;
    networks += type == CLUSTER_ENUM_NETWORK;
  }
  (void)kit->api->ClusterCloseEnum(list);
  struct string_list names = kit_list(kit, CLUSTER_ENUM_NETWORK);
  (void)kit_expect_number(kit, "the number of nodes", nodes, kit_list_count(&kit->result->nodes));
  (void)kit_expect_number(kit, "the number of networks", networks, kit_list_count(&names));
  string_list_free(&names);
}

void check_node_states(struct kit *kit, uint32_t unused) {
  (void)unused;
  for (const char *name = NULL; (name = string_list_next(&kit->result->nodes, name)) != NULL;) {
    struct kit_object node;
    if (!kit_expect_status(kit, "opening a node",
                           kit_open(kit, CONTROL_OBJECT_NODE, name, GENERIC_READ, &node),
                           WIN32_SUCCESS))
      return;
    int state = kit->api->GetClusterNodeState(node.handle);
    (void)kit_expect(kit, state >= ClusterNodeUp && state <= ClusterNodeJoining,
                     "the state of %s is %d", name, state);
    kit_close(kit, &node);
  }
}

static bool is_resource(const WCHAR *wide, const struct kit_object *resource) {
  char name[NAME_BYTES_MAX];
  scenario_narrow(wide, name);
  return object_name_is(name, resource->name);
}

void check_group_contents(struct kit *kit, uint32_t unused) {
  const struct kit_object *resource = kit_sample(kit, CONTROL_OBJECT_RESOURCE);
  WCHAR node[SCENARIO_NAME_UNITS], wide[SCENARIO_NAME_UNITS] = {0};
  DWORD node_units = SCENARIO_NAME_UNITS, units = SCENARIO_NAME_UNITS, type = 0;
  char name[NAME_BYTES_MAX];
  struct kit_object group;
  (void)unused;
  if (resource == NULL)
    return;
  int64_t state =
      kit->api->GetClusterResourceState(resource->handle, node, &node_units, wide, &units);
  if (!kit_expect_status(kit, "GetClusterResourceState", reader_state_status(kit->api, state),
                         WIN32_SUCCESS))
    return;
  scenario_narrow(wide, name);
  if (!kit_expect_status(kit, "opening the group",
                         kit_open(kit, CONTROL_OBJECT_GROUP, name, GENERIC_READ, &group),
                         WIN32_SUCCESS))
    return;
  HGROUPENUM members = kit->api->ClusterGroupOpenEnum(group.handle, CLUSTER_GROUP_ENUM_CONTAINS);
  uint32_t status = members == NULL ? kit->api->GetLastError() : (uint32_t)WIN32_SUCCESS;
  bool found = false;
  for (DWORD i = 0; members != NULL && status == WIN32_SUCCESS && !found && i < UINT16_MAX; i++) {
    units = SCENARIO_NAME_UNITS;
    status = kit->api->ClusterGroupEnum(members, i, &type, wide, &units);
    found = status == WIN32_SUCCESS && is_resource(wide, resource);
  }
  (void)kit_expect(kit, found, "'%s' does not list '%s': %s", name, resource->name,
                   win32_status_name(status));
  if (members != NULL)
    (void)kit->api->ClusterGroupCloseEnum(members);
  kit_close(kit, &group);
}

void check_possible_owners(struct kit *kit, uint32_t unused) {
  const struct kit_object *resource = kit_sample(kit, CONTROL_OBJECT_RESOURCE);
  struct string_list owners = {0};
  (void)unused;
  if (resource == NULL)
    return;
  uint32_t status =
      reader_possible_owners(kit->scenario, kit->cluster, resource->name, kit_add_name, &owners);
  if (kit_expect_status(kit, "ClusterResourceEnum", status, WIN32_SUCCESS))
    for (const char *name = NULL; (name = string_list_next(&owners, name)) != NULL;)
      (void)kit_expect(kit, kit_list_has(&kit->result->nodes, name), "'%s' is not a node", name);
  string_list_free(&owners);
}

void check_items(struct kit *kit, uint32_t unused) {
  CLUSTER_ENUM_ITEM *item = (CLUSTER_ENUM_ITEM *)(void *)kit->answer;
  HCLUSENUMEX nodes = kit->api->ClusterOpenEnumEx(kit->cluster, CLUSTER_ENUM_NODE, NULL);
  size_t count = kit_list_count(&kit->result->nodes);
  (void)unused;
  if (nodes == NULL) {
    uint32_t status = kit->api->GetLastError();
    if (is_missing_function(status))
      (void)kit_skip(kit, "the cluster lacks ClusterOpenEnumEx");
    else
      (void)kit_expect_status(kit, "ClusterOpenEnumEx", status, WIN32_SUCCESS);
    return;
  }
  bool ok =
      kit_expect_number(kit, "the number of nodes", kit->api->ClusterGetEnumCountEx(nodes), count);
  for (DWORD i = 0; ok && i < count; i++) {
    char name[NAME_BYTES_MAX];
    DWORD size = KIT_ANSWER_ROOM;
    ok = kit_expect_status(kit, "ClusterEnumEx", kit->api->ClusterEnumEx(nodes, i, item, &size),
                           WIN32_SUCCESS);
    if (ok) {
      scenario_narrow(item->lpszName, name);
      ok = kit_expect(kit, kit_list_has(&kit->result->nodes, name), "'%s' is not a node", name);
    }
  }
  (void)kit->api->ClusterCloseEnumEx(nodes);
}

void check_case(struct kit *kit, uint32_t unused) {
  char name[NAME_BYTES_MAX];
  struct kit_object node;
  (void)unused;
  memcpy(name, kit->nodes[0].name, sizeof name);
  for (char *c = name; *c != '\0'; c++)
    if ((*c >= 'a' && *c <= 'z') || (*c >= 'A' && *c <= 'Z'))
      *c ^= 'a' ^ 'A';
  (void)kit_expect_status(kit, "opening the node",
                          kit_open(kit, CONTROL_OBJECT_NODE, name, GENERIC_READ, &node),
                          WIN32_SUCCESS);
  kit_close(kit, &node);
}

/* --- errors --- */

void check_not_found(struct kit *kit, uint32_t kind) {
  static const uint32_t wanted[] = {[CONTROL_OBJECT_NODE] = WIN32_CLUSTER_NODE_NOT_FOUND,
                                    [CONTROL_OBJECT_GROUP] = WIN32_GROUP_NOT_FOUND,
                                    [CONTROL_OBJECT_RESOURCE] = WIN32_RESOURCE_NOT_FOUND,
                                    [CONTROL_OBJECT_NETWORK] = WIN32_CLUSTER_NETWORK_NOT_FOUND,
                                    [CONTROL_OBJECT_NETINTERFACE] =
                                        WIN32_CLUSTER_NETINTERFACE_NOT_FOUND};
  struct kit_object object;
  (void)kit_expect_status(
      kit, "opening it",
      kit_open(kit, (enum control_object)kind, KIT_UNKNOWN_NAME, GENERIC_READ, &object),
      wanted[kind]);
  kit_close(kit, &object);
}

void check_type_not_found(struct kit *kit, uint32_t unused) {
  struct object_buffers buffers = {.out = kit->answer, .out_room = sizeof kit->answer};
  (void)unused;
  (void)kit_expect_status(
      kit, "ClusterResourceTypeControl",
      object_control(kit->scenario, kit->cluster,
                     &(struct object_name){CONTROL_OBJECT_RESOURCE_TYPE, KIT_UNKNOWN_NAME}, NULL,
                     CLUSCTL_RESOURCE_TYPE_GET_COMMON_PROPERTIES, &buffers),
      WIN32_CLUSTER_RESOURCE_TYPE_NOT_FOUND);
}

void check_value_not_found(struct kit *kit, uint32_t unused) {
  WCHAR name[SCENARIO_NAME_UNITS];
  DWORD type = 0, size = KIT_ANSWER_ROOM;
  HKEY key = kit->api->GetClusterKey(kit->cluster, KEY_READ);
  (void)unused;
  if (key == NULL) {
    (void)kit_prepared(kit, "GetClusterKey", kit->api->GetLastError());
    return;
  }
  (void)scenario_wide(KIT_UNKNOWN_NAME, name);
  (void)kit_expect_status(
      kit, "ClusterRegQueryValue",
      (uint32_t)kit->api->ClusterRegQueryValue(key, name, &type, kit->answer, &size),
      WIN32_FILE_NOT_FOUND);
  (void)kit->api->ClusterRegCloseKey(key);
}

/* The port waits for the eviction of a node, which is unlikely to happen just now. */
void check_notification_timeout(struct kit *kit, uint32_t unused) {
  WCHAR name[SCENARIO_NAME_UNITS];
  DWORD_PTR key = 0;
  DWORD filter = 0, units = SCENARIO_NAME_UNITS;
  HCHANGE port = kit->api->CreateClusterNotifyPort(INVALID_HANDLE_VALUE, kit->cluster,
                                                   CLUSTER_CHANGE_NODE_DELETED, 0);
  (void)unused;
  if (port == NULL) {
    (void)kit_prepared(kit, "CreateClusterNotifyPort", kit->api->GetLastError());
    return;
  }
  (void)kit_expect_number(kit, "the result of GetClusterNotify",
                          kit->api->GetClusterNotify(port, &key, &filter, name, &units, 10),
                          WAIT_TIMEOUT);
  (void)kit->api->CloseClusterNotifyPort(port);
}
