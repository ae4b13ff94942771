/* Creating, configuring, starting and moving the scratch role. */
#include "sim/scenario/real_cluster/cluster_rest.h"
#include "sim/testing/verify/scratch_role.h"
#include <string.h>

static bool expect_property(struct kit *kit, const struct kit_object *object, const char *name,
                            uint64_t wanted) {
  return kit_expect_number(kit, name, kit_number(kit, object, false, name), wanted);
}

void check_new_group(struct kit *kit, uint32_t unused) {
  (void)unused;
  (void)kit_expect_state(kit, &kit->role, ClusterGroupOffline);
  (void)expect_property(kit, &kit->role, "FailoverPeriod", 6);
  (void)expect_property(kit, &kit->role, "AutoFailbackType", 0);
}

void check_new_resource(struct kit *kit, uint32_t unused) {
  const struct kit_object *a = &kit->resources[KIT_A];
  (void)unused;
  (void)kit_expect_state(kit, a, ClusterResourceOffline);
  (void)expect_property(kit, a, "RestartAction", 2);
  (void)expect_property(kit, a, "PendingTimeout", 180000);
}

static void expect_name_in_use(struct kit *kit, const char *call, enum control_object kind,
                               void *handle) {
  (void)kit_expect_status(kit, call,
                          handle == NULL ? kit->api->GetLastError() : (uint32_t)WIN32_SUCCESS,
                          WIN32_OBJECT_ALREADY_EXISTS);
  kit_close(kit, &(struct kit_object){.kind = kind, .handle = handle});
}

void check_name_in_use(struct kit *kit, uint32_t unused) {
  WCHAR name[SCENARIO_NAME_UNITS], type[SCENARIO_NAME_UNITS];
  (void)unused;
  (void)scenario_wide(SCRATCH_ROLE, name);
  expect_name_in_use(kit, "CreateClusterGroup", CONTROL_OBJECT_GROUP,
                     kit->api->CreateClusterGroup(kit->cluster, name));
  (void)scenario_wide(kit->resources[KIT_A].name, name);
  (void)scenario_wide("Generic Application", type);
  expect_name_in_use(kit, "CreateClusterResource", CONTROL_OBJECT_RESOURCE,
                     kit->api->CreateClusterResource(kit->role.handle, name, type, 0));
}

void check_set_property(struct kit *kit, uint32_t unused) {
  const struct kit_object *a = &kit->resources[KIT_A];
  (void)unused;
  if (kit_expect_status(kit, "SET_COMMON_PROPERTIES",
                        kit_set_number(kit, a, false, "RestartThreshold", 7), WIN32_SUCCESS))
    (void)expect_property(kit, a, "RestartThreshold", 7);
}

void check_value_out_of_range(struct kit *kit, uint32_t unused) {
  const struct kit_object *a = &kit->resources[KIT_A];
  uint64_t before = kit_number(kit, a, false, "RestartAction");
  (void)unused;
  if (kit_expect_invalid_input(kit, "SET_COMMON_PROPERTIES",
                               kit_set_number(kit, a, false, "RestartAction", 3)))
    (void)expect_property(kit, a, "RestartAction", before);
}

void check_new_private_property(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (kit_expect_status(kit, "SET_PRIVATE_PROPERTIES",
                        kit_set_number(kit, &kit->role, true, "Probe", 42), WIN32_SUCCESS))
    (void)kit_expect_number(kit, "the new property", kit_number(kit, &kit->role, true, "Probe"),
                            42);
}

void check_read_access(struct kit *kit, uint32_t unused) {
  struct kit_object reader;
  (void)unused;
  if (kit_prepared(kit, "opening the resource",
                   kit_open(kit, CONTROL_OBJECT_RESOURCE, kit->resources[KIT_A].name, GENERIC_READ,
                            &reader)) &&
      (!reader.lacks_ex || kit_skip(kit, "the cluster lacks OpenClusterResourceEx")))
    (void)kit_expect_status(kit, "OnlineClusterResource",
                            kit->api->OnlineClusterResource(reader.handle), WIN32_ACCESS_DENIED);
  kit_close(kit, &reader);
}

void check_group_not_empty(struct kit *kit, uint32_t unused) {
  (void)unused;
  (void)kit_expect_status(kit, "DeleteClusterGroup", kit->api->DeleteClusterGroup(kit->role.handle),
                          WIN32_DIR_NOT_EMPTY);
}

void check_online_and_offline(struct kit *kit, uint32_t unused) {
  const struct kit_object *a = &kit->resources[KIT_A];
  (void)unused;
  if (!kit_expect_accepted(kit, "OnlineClusterResource",
                           kit->api->OnlineClusterResource(a->handle)))
    return;
  (void)kit_await_state(kit, a, ClusterResourceOnline, SCRATCH_WITHIN);
  if (!kit_expect_state(kit, a, ClusterResourceOnline) ||
      !expect_property(kit, a, "PersistentState", 1) ||
      !kit_expect_status(kit, "the second OnlineClusterResource",
                         kit->api->OnlineClusterResource(a->handle), WIN32_SUCCESS) ||
      !kit_expect_accepted(kit, "OfflineClusterResource",
                           kit->api->OfflineClusterResource(a->handle)))
    return;
  (void)kit_await_state(kit, a, ClusterResourceOffline, SCRATCH_WITHIN);
  (void)kit_expect_state(kit, a, ClusterResourceOffline);
  (void)expect_property(kit, a, "PersistentState", 0);
}

void check_delete_online(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (scratch_start(kit, KIT_A))
    (void)kit_expect_status(
        kit, "DeleteClusterResource", kit->api->DeleteClusterResource(kit->resources[KIT_A].handle),
        kit->scenario->level == LEVEL_WS2008R2 ? WIN32_RESOURCE_ONLINE : WIN32_INVALID_STATE);
}

void check_partly_online(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (scratch_start(kit, KIT_A) && kit_expect_state(kit, &kit->role, ClusterGroupPartialOnline) &&
      scratch_start(kit, KIT_B) && scratch_start(kit, KIT_C))
    (void)kit_expect_state(kit, &kit->role, ClusterGroupOnline);
}

void check_only_provider_online(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (kit_prepared(kit, "setting a dependency", scratch_depend(kit, KIT_B, "[A]")) &&
      scratch_start(kit, KIT_A))
    (void)kit_observe(kit, SWITCH_GROUP_STATE, "the group's state",
                      (uint64_t)kit_state(kit, &kit->role, NULL), ClusterGroupOffline,
                      ClusterGroupPartialOnline);
}

void check_notification(struct kit *kit, uint32_t unused) {
  enum { KEY = 33, WITHIN_MS = 10000 };
  const struct kit_object *a = &kit->resources[KIT_A];
  WCHAR wide[SCENARIO_NAME_UNITS] = {0};
  char name[NAME_BYTES_MAX];
  DWORD_PTR key = 0;
  DWORD filter = 0, units = SCENARIO_NAME_UNITS;
  HCHANGE port = kit->api->CreateClusterNotifyPort(INVALID_HANDLE_VALUE, kit->cluster, 0, 0);
  (void)unused;
  if (port == NULL) {
    (void)kit_prepared(kit, "CreateClusterNotifyPort", kit->api->GetLastError());
    return;
  }
  if (kit_expect_status(
          kit, "RegisterClusterNotify",
          kit->api->RegisterClusterNotify(port, CLUSTER_CHANGE_RESOURCE_STATE, a->handle, KEY),
          WIN32_SUCCESS) &&
      scratch_start(kit, KIT_A) &&
      kit_expect_status(kit, "GetClusterNotify",
                        kit->api->GetClusterNotify(port, &key, &filter, wide, &units, WITHIN_MS),
                        WIN32_SUCCESS)) {
    scenario_narrow(wide, name);
    (void)kit_expect_number(kit, "the type of the notification", filter,
                            CLUSTER_CHANGE_RESOURCE_STATE);
    (void)kit_expect_number(kit, "its key", key, KEY);
    (void)kit_expect_name(kit, "its object", name, a->name);
  }
  (void)kit->api->CloseClusterNotifyPort(port);
}

/* --- moves --- */

void check_move(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (!kit_has_destination(kit) || !scratch_start(kit, KIT_A) ||
      !kit_expect_accepted(kit, "MoveClusterGroup",
                           kit->api->MoveClusterGroup(kit->role.handle, kit->destination->handle)))
    return;
  (void)kit_await_arrival(kit, &kit->resources[KIT_A], ClusterResourceOnline, SCRATCH_WITHIN);
  (void)kit_expect_owner(kit, &kit->role, kit->destination->name);
  (void)kit_expect_state(kit, &kit->resources[KIT_A], ClusterResourceOnline);
  (void)kit_expect_state(kit, &kit->resources[KIT_B], ClusterResourceOffline);
}

void check_move_to_owner(struct kit *kit, uint32_t unused) {
  (void)unused;
  if (kit_expect_status(kit, "MoveClusterGroup",
                        kit->api->MoveClusterGroup(kit->role.handle, kit->source->handle),
                        WIN32_SUCCESS))
    (void)kit_expect_owner(kit, &kit->role, kit->source->name);
}

/* The pages do not say whether the request is refused, or accepted and then fails. */
void check_move_to_impossible_owner(struct kit *kit, uint32_t unused) {
  const struct kit_object *a = &kit->resources[KIT_A];
  char owner[NAME_BYTES_MAX];
  (void)unused;
  if (!kit_has_destination(kit) || !scratch_start(kit, KIT_A) ||
      !kit_expect_status(kit, "RemoveClusterResourceNode",
                         kit->api->RemoveClusterResourceNode(a->handle, kit->destination->handle),
                         WIN32_SUCCESS))
    return;
  (void)kit->api->MoveClusterGroup(kit->role.handle, kit->destination->handle);
  cluster_rest_after_move(kit->scenario, kit->cluster, SCRATCH_ROLE, kit->destination->name);
  bool online = kit_state(kit, a, owner) == ClusterResourceOnline;
  (void)kit_expect(kit, !online || !object_name_is(owner, kit->destination->name),
                   "the resource is online on %s", owner);
}

void check_preferred_owners(struct kit *kit, uint32_t unused) {
  struct string_list owners = {0};
  (void)unused;
  if (!kit_has_destination(kit))
    return;
  HNODE nodes[] = {kit->nodes[1].handle, kit->nodes[0].handle}; /* not the order of their IDs */
  if (kit_expect_status(kit, "SetClusterGroupNodeList",
                        kit->api->SetClusterGroupNodeList(kit->role.handle, 2, nodes),
                        WIN32_SUCCESS) &&
      kit_expect_status(
          kit, "ClusterGroupEnum",
          reader_preferred_owners(kit->scenario, kit->cluster, SCRATCH_ROLE, kit_add_name, &owners),
          WIN32_SUCCESS) &&
      kit_expect_number(kit, "the number of preferred owners", kit_list_count(&owners), 2)) {
    const char *first = string_list_next(&owners, NULL);
    (void)kit_expect_name(kit, "the first preferred owner", first, kit->nodes[1].name);
    (void)kit_expect_name(kit, "the second preferred owner", string_list_next(&owners, first),
                          kit->nodes[0].name);
  }
  (void)kit->api->SetClusterGroupNodeList(kit->role.handle, 0, NULL);
  string_list_free(&owners);
}
