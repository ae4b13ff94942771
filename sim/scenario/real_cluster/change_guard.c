#include "sim/scenario/real_cluster/change_guard.h"
#include "model/reports/describe.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/reading/read_only_codes.h"
#include "sim/scenario/real_cluster/destructive_changes.h"
#include "sim/scenario/real_cluster/needed_witness.h"
#include <stdio.h>
#include <string.h>

static struct change_guard *guard;
static char new_cluster_name[NAME_BYTES_MAX];
static DWORD own_error; /* of a failure that the guard has just reported, until it is read */

/* The object of a call. If `status` is not 0, the call is not sent and returns that. */
struct target {
  enum control_object kind;
  char name[NAME_BYTES_MAX];
  DWORD status;
  char group[NAME_BYTES_MAX]; /* of a resource */
  /* What the call asks for (change_journal.h); NULL where it does not. */
  const char *exists, *state;
  LPCWSTR new_name;
  bool moves;
  char destination[NAME_BYTES_MAX];
  enum journal_power power; /* if the call can do more than those members say */
  uint32_t settings;        /* those that it can change, apart from the properties that it names */
};

/* --- permission and journal --- */

static DWORD refuse(const char *why) {
  if (guard->refusal == NULL)
    guard->refusal = why;
  return WIN32_ACCESS_DENIED;
}

static DWORD WINAPI guarded_GetLastError(void) {
  DWORD status = own_error;
  own_error = WIN32_SUCCESS;
  if (guard->refusal != NULL)
    return WIN32_ACCESS_DENIED;
  return status != WIN32_SUCCESS ? status : guard->api->GetLastError();
}

static bool is_own(const struct target *target) {
  const struct journal_entry *entry = journal_find(guard->journal, target->kind, target->name);
  return entry != NULL && entry->created;
}

/* `destructive` is what the call does, if that needs permission; else NULL. */
static DWORD permit(const char *destructive) {
  if (guard->refusal != NULL)
    return WIN32_ACCESS_DENIED;
  if (destructive == NULL || guard->allows_destructive)
    return WIN32_SUCCESS;
  guard->refused_as_destructive = true;
  return refuse(destructive);
}

static DWORD refuse_as_unrecorded(void) {
  guard->refused_as_unrecorded = true;
  return refuse("cannot be recorded");
}

static enum journal_power power_of(const struct target *target, const char *destructive) {
  return destructive != NULL                                        ? POWER_DESTRUCTIVE
         : target->state != NULL                                    ? POWER_STATES
         : target->power != POWER_NONE                              ? target->power
         : target->moves || target->kind == CONTROL_OBJECT_RESOURCE ? POWER_MOVES
                                                                    : POWER_SETTINGS;
}

/* The facts that can contain the name of an object. */
#define SETTINGS_OF_A_NAME                                                                         \
  (SETTING_FACT(FACT_NAME) | SETTING_FACT(FACT_GROUP) | SETTING_FACT(FACT_MEMBERS) |               \
   SETTING_FACT(FACT_DEPENDENCY))

/* What a call to a resource can change of the other resources in its group. */
#define SETTINGS_OF_A_ROLE (SETTING_FACT(FACT_GROUP) | SETTING_FACT(FACT_DEPENDENCY))

/* The run's own objects need no intents: they are deleted in any state. */
static void add_intents(const struct target *target, struct journal_entry *entry,
                        enum journal_power power) {
  char name[NAME_BYTES_MAX];
  struct journal_entry *role =
      target->kind == CONTROL_OBJECT_RESOURCE
          ? journal_find(guard->journal, CONTROL_OBJECT_GROUP, target->group)
          : entry;
  uint32_t settings = target->settings | (target->new_name != NULL ? SETTINGS_OF_A_NAME : 0);
  if (!entry->created) {
    journal_raise_power(entry, power);
    journal_add_settings(entry, settings);
  }
  if (role != NULL && !role->created) {
    journal_raise_power(role, power < POWER_STATES ? power : POWER_STATES);
    journal_add_settings(role, settings & SETTINGS_OF_A_ROLE);
  }
  if (target->exists != NULL && !entry->created)
    journal_intend(entry, INTENT_EXISTS, target->exists);
  if (target->new_name != NULL && !entry->created) {
    scenario_narrow(target->new_name, name);
    journal_intend(entry, INTENT_NAME, name);
  }
  if (target->state != NULL && role != NULL && !role->created)
    journal_intend(role, INTENT_STATE, target->state);
  if (target->moves && role != NULL && !role->created)
    journal_intend(role, INTENT_OWNER, target->destination);
}

static DWORD permit_stop(const struct target *target) {
  if (guard->allows_destructive || target->kind == CONTROL_OBJECT_NODE || target->state == NULL ||
      strcmp(target->state, describe_resource_state(ClusterResourceOnline)) == 0)
    return WIN32_SUCCESS;
  DWORD status = needed_witness_refusal(guard->access, target->kind, target->name);
  return status == WIN32_CLUSTER_NO_QUORUM ? permit(DESTRUCTIVE_WITNESS) : status;
}

/* Checks the permission, which the run's own objects do not need, and records the object. */
static DWORD enter(const struct target *target, const char *destructive) {
  DWORD status = target->status;
  if (status == WIN32_SUCCESS)
    status = permit(is_own(target) ? NULL : destructive);
  if (status == WIN32_SUCCESS)
    status = permit_stop(target);
  if (status != WIN32_SUCCESS)
    return status;
  struct journal_entry *entry = journal_touch(guard->journal, target->kind, target->name);
  if (entry == NULL) {
    snprintf(guard->point->error, sizeof guard->point->error, "out of memory");
    return refuse_as_unrecorded();
  }
  entry->unseen = true;
  entry->only_preempted = false;
  add_intents(target, entry, power_of(target, destructive));
  return WIN32_SUCCESS;
}

/* The last step before a call is sent. */
static DWORD save(DWORD status) {
  return status != WIN32_SUCCESS || restore_point_save(guard->point) ? status
                                                                     : refuse_as_unrecorded();
}

static DWORD change(const struct target *target, const char *destructive) {
  return save(enter(target, destructive));
}

/* A call that loses its connection may have been carried out. */
static bool may_have_worked(DWORD status) {
  return status == WIN32_SUCCESS || status == WIN32_RPC_S_CALL_FAILED ||
         status == WIN32_RPC_S_SERVER_UNAVAILABLE;
}

/* --- the names of objects --- */

static struct target named(enum control_object kind, LPCWSTR name) {
  struct target target = {.kind = kind};
  if (name != NULL)
    scenario_narrow(name, target.name);
  return target;
}

#define OF_HANDLE(function, type, kind, control)                                                   \
  static struct target function(type handle) {                                                     \
    WCHAR name[SCENARIO_NAME_UNITS] = {0};                                                         \
    DWORD size = 0;                                                                                \
    DWORD status = guard->api->control(handle, NULL, control_code_of(kind, CONTROL_GET_NAME),      \
                                       NULL, 0, name, sizeof name - sizeof name[0], &size);        \
    struct target target = named(kind, name);                                                      \
    target.status = status;                                                                        \
    return target;                                                                                 \
  }
OF_HANDLE(of_node, HNODE, CONTROL_OBJECT_NODE, ClusterNodeControl)
OF_HANDLE(of_network, HNETWORK, CONTROL_OBJECT_NETWORK, ClusterNetworkControl)
OF_HANDLE(of_interface, HNETINTERFACE, CONTROL_OBJECT_NETINTERFACE, ClusterNetInterfaceControl)
OF_HANDLE(of_group, HGROUP, CONTROL_OBJECT_GROUP, ClusterGroupControl)
OF_HANDLE(of_resource_alone, HRESOURCE, CONTROL_OBJECT_RESOURCE, ClusterResourceControl)

static struct target group_of(HRESOURCE resource) {
  WCHAR node[SCENARIO_NAME_UNITS], name[SCENARIO_NAME_UNITS] = {0};
  DWORD node_units = SCENARIO_NAME_UNITS, units = SCENARIO_NAME_UNITS;
  int64_t state = guard->api->GetClusterResourceState(resource, node, &node_units, name, &units);
  struct target group = named(CONTROL_OBJECT_GROUP, name);
  group.status = reader_state_status(guard->api, state);
  return group;
}

/* A change of a resource can move or stop its group, and the failure of a disk any VM. */
static struct target of_resource(HRESOURCE resource) {
  struct target target = of_resource_alone(resource);
  if (target.status != WIN32_SUCCESS)
    return target;
  struct target group = group_of(resource);
  const struct snapshot_object *before = snapshot_find(guard->before, target.kind, target.name);
  target.status = enter(&group, NULL);
  memcpy(target.group, group.name, sizeof target.group);
  if (before != NULL && snapshot_fact_has(before, FACT_SHARED_VOLUME, "yes"))
    guard->journal->moves_others = true;
  return target;
}

/* Group sets have no GET_NAME. */
static struct target of_set(HGROUPSET set) {
  static uint8_t list[OBJECT_LIST_ROOM];
  struct target target = {.kind = CONTROL_OBJECT_GROUPSET};
  struct property_cursor cursor = {0};
  struct property_item item;
  DWORD size = 0;
  target.status = guard->api->ClusterGroupSetControl(
      set, NULL, CLUSCTL_GROUPSET_GET_RO_COMMON_PROPERTIES, NULL, 0, list, sizeof list, &size);
  if (target.status == WIN32_SUCCESS)
    target.status = property_cursor_begin(list, size, &cursor);
  while (cursor.left > 0 && property_cursor_next(&cursor, &item) == WIN32_SUCCESS)
    if (object_name_equal(item.name, "Name"))
      (void)object_name_from_utf16le(item.data, item.size, target.name, sizeof target.name);
  if (target.status == WIN32_SUCCESS && target.name[0] == '\0')
    target.status = WIN32_INVALID_DATA;
  return target;
}

static struct target the_cluster(void) {
  return named(CONTROL_OBJECT_CLUSTER, NULL);
}

static struct target of_type(LPCWSTR name) {
  return named(CONTROL_OBJECT_RESOURCE_TYPE, name);
}

static struct target of_rule(LPCWSTR name) {
  return named(CONTROL_OBJECT_AFFINITYRULE, name);
}

/* --- what a call asks for --- */

static struct target to_state(struct target target, int64_t state) {
  target.state = target.kind == CONTROL_OBJECT_NODE ? describe_node_state(state)
                                                    : describe_resource_state(state);
  return target;
}

/* Without a node, a move goes to one that the cluster chooses, and a start stays where it is. */
static struct target to_node(struct target target, HNODE node) {
  target.moves = node != NULL || target.state == NULL;
  if (node != NULL)
    memcpy(target.destination, of_node(node).name, sizeof target.destination);
  return target;
}

static struct target to_exist(struct target target, bool exists) {
  target.exists = exists ? "yes" : "no";
  target.settings = SETTINGS_ALL;
  return target;
}

static struct target to_set(struct target target, enum object_fact fact) {
  target.settings |= SETTING_FACT(fact);
  return target;
}

static struct target to_set_all(struct target target) {
  target.settings = SETTINGS_ALL;
  return target;
}

/* The cluster moves the members of an affinity rule to obey it. */
static struct target to_obey_rule(struct target target) {
  target.power = POWER_MOVES;
  return to_set(target, FACT_MEMBERS);
}

/* --- other clusters --- */

/* -Cluster can name any cluster, but the permission and the snapshot are those of one. */
static HCLUSTER same_cluster(HCLUSTER cluster) {
  WCHAR wide[SCENARIO_NAME_UNITS];
  DWORD units = SCENARIO_NAME_UNITS;
  char name[NAME_BYTES_MAX] = "";
  if (cluster == NULL)
    return NULL;
  own_error = guard->api->GetClusterInformation(cluster, wide, &units, NULL);
  if (own_error == WIN32_SUCCESS)
    scenario_narrow(wide, name);
  if (snapshot_fact_has(&guard->before->objects[0], FACT_NAME, name) ||
      object_name_is(name, new_cluster_name))
    return cluster;
  (void)guard->api->CloseCluster(cluster);
  if (own_error == WIN32_SUCCESS)
    (void)refuse("connects to another cluster");
  return NULL;
}

static HCLUSTER WINAPI guarded_OpenCluster(LPCWSTR name) {
  return same_cluster(guard->api->OpenCluster(name));
}

static HCLUSTER WINAPI guarded_OpenClusterEx(LPCWSTR name, DWORD access, LPDWORD granted) {
  return same_cluster(guard->api->OpenClusterEx(name, access, granted));
}

/* --- what the rows of guarded_functions.def do --- */

static DWORD before_CHANGES(const struct target *target, const char *destructive) {
  return change(target, destructive);
}

static DWORD before_MOVES_OTHERS(const struct target *target, const char *destructive) {
  DWORD status = enter(target, destructive);
  guard->journal->moves_others = guard->journal->moves_others || status == WIN32_SUCCESS;
  return save(status);
}

/* Records a role that the cluster will move because it is on the node. If somebody else has brought
 * it there, its earlier owner is not the run's to restore. */
static DWORD enter_role_of_node(const struct snapshot_object *group, HCLUSTER cluster,
                                const char *node) {
  const struct journal_entry *entry =
      journal_find_original(guard->journal, group->kind, group->name);
  struct target target = {.kind = group->kind, .power = POWER_MOVES};
  struct role role;
  memcpy(target.name, entry != NULL ? entry->name : group->name, sizeof target.name);
  target.moves = snapshot_fact_has(group, FACT_OWNER, node);
  bool is_read =
      cluster != NULL && reader_group(guard->access, cluster, target.name, &role) == WIN32_SUCCESS;
  bool is_there = is_read ? object_name_equal(role.owner, node) : target.moves;
  if (!is_there || (entry != NULL && entry->deleted))
    return WIN32_SUCCESS;
  DWORD status = enter(&target, NULL);
  if (status == WIN32_SUCCESS && !target.moves)
    journal_intend(journal_find(guard->journal, target.kind, target.name), INTENT_AWAY, "yes");
  return status;
}

static DWORD before_EMPTIES_NODE(const struct target *target, const char *destructive) {
  DWORD status = enter(target, destructive);
  uint32_t failure = WIN32_SUCCESS;
  HCLUSTER cluster = status == WIN32_SUCCESS ? reader_open(guard->access, &failure) : NULL;
  for (size_t i = 0; status == WIN32_SUCCESS && i < guard->before->count; i++)
    if (guard->before->objects[i].kind == CONTROL_OBJECT_GROUP)
      status = enter_role_of_node(&guard->before->objects[i], cluster, target->name);
  if (cluster != NULL)
    (void)guard->api->CloseCluster(cluster);
  return status != WIN32_SUCCESS ? status : before_MOVES_OTHERS(target, destructive);
}

/* A node that is resumed starts the roles that wait for it, and moves no others. */
static DWORD before_STARTS_WAITING(const struct target *target, const char *destructive) {
  for (size_t i = 0; i < guard->before->count; i++) {
    const struct snapshot_object *object = &guard->before->objects[i];
    if (snapshot_fact_has(object, FACT_STATE, describe_resource_state(ClusterResourceOffline)) &&
        snapshot_number_is(object, false, "PersistentState", 1))
      return before_MOVES_OTHERS(target, destructive);
  }
  return change(target, destructive);
}

static DWORD answered(DWORD status) {
  if (status == WIN32_SUCCESS || status == WIN32_IO_PENDING ||
      status == WIN32_RESOURCE_PROPERTIES_STORED)
    guard->journal->accepted = true;
  return status;
}

static DWORD created(const struct target *target, DWORD status) {
  struct journal_entry *entry = journal_find(guard->journal, target->kind, target->name);
  bool is_new = snapshot_find(guard->before, target->kind, target->name) == NULL;
  if (status == WIN32_SUCCESS || (is_new && may_have_worked(status)))
    entry->created = true;
  else
    journal_intend(entry, INTENT_EXISTS, "");
  return answered(status);
}

static DWORD deleted(const struct target *target, DWORD status) {
  struct journal_entry *entry = journal_find(guard->journal, target->kind, target->name);
  entry->deleted = status == WIN32_SUCCESS;
  if (!may_have_worked(status) && !entry->created)
    journal_intend(entry, INTENT_EXISTS, "");
  return answered(status);
}

static DWORD renamed(const struct target *target, LPCWSTR name, DWORD status) {
  if (status == WIN32_SUCCESS)
    scenario_narrow(name, journal_find(guard->journal, target->kind, target->name)->name);
  (void)restore_point_save(guard->point);
  return answered(status);
}

static const char *destructive_list(const struct target *target, const void *list, DWORD size) {
  const struct journal_entry *entry = journal_find(guard->journal, target->kind, target->name);
  const struct snapshot_object *object =
      snapshot_find(guard->before, target->kind, entry != NULL ? entry->original : target->name);
  struct property_cursor cursor = {0};
  struct property_item item;
  const char *why = NULL;
  if (object != NULL && list != NULL)
    (void)property_cursor_begin(list, size, &cursor);
  while (why == NULL && cursor.left > 0 && property_cursor_next(&cursor, &item) == WIN32_SUCCESS)
    why = destructive_property(guard->before, object, item.name);
  return why;
}

static void intend_properties(const struct target *target, bool is_private, const void *list,
                              DWORD size) {
  struct journal_entry *entry = journal_find(guard->journal, target->kind, target->name);
  struct property_cursor cursor = {0};
  struct property_item item;
  if (!entry->created && list != NULL)
    (void)property_cursor_begin(list, size, &cursor);
  while (cursor.left > 0 && property_cursor_next(&cursor, &item) == WIN32_SUCCESS) {
    journal_intend_property(entry, is_private, &item);
    if (object_name_is(item.name, "PersistentState") ||
        object_name_is(item.name, "MaintenanceMode"))
      add_intents(target, entry, POWER_STATES);
    if (object_name_is(item.name, "DefaultOwner"))
      add_intents(target, entry, POWER_MOVES);
  }
}

static DWORD before_control(struct target *target, DWORD code, const void *in, DWORD size) {
  DWORD operation = code & 0xFFFFFF;
  bool sets =
      operation == CONTROL_SET_COMMON_PROPERTIES || operation == CONTROL_SET_PRIVATE_PROPERTIES;
  target->moves =
      code == CLUSCTL_RESOURCE_VM_START_MIGRATION && in != NULL &&
      object_name_from_utf16le(in, size, target->destination, sizeof target->destination);
  if (code == CLUSCTL_RESOURCE_SET_MAINTENANCE_MODE || code == CLUSCTL_RESOURCE_VM_CONFIG_UPDATE)
    target->power = POWER_STATES; /* the second starts the disks that it adds to the role */
  /* What another code does is up to the object's DLL, which keeps its data in private properties.
   */
  if (!sets && code != CLUSCTL_RESOURCE_VM_START_MIGRATION &&
      code != CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION &&
      code != CLUSCTL_RESOURCE_VM_SET_NEXT_OFFLINE_ACTION)
    target->settings = SETTINGS_ALL & ~SETTING_COMMON_PROPERTIES;
  DWORD status = enter(target, sets ? destructive_list(target, in, size) : destructive_code(code));
  if (status == WIN32_SUCCESS && sets)
    intend_properties(target, operation == CONTROL_SET_PRIVATE_PROPERTIES, in, size);
  return save(status);
}

static DWORD after_control(const struct target *target, DWORD code, DWORD status) {
  (void)answered(status);
  if (code == CLUSCTL_RESOURCE_VM_SET_NEXT_OFFLINE_ACTION && may_have_worked(status) &&
      !is_own(target))
    journal_find(guard->journal, target->kind, target->name)->has_next_offline_action = true;
  if (destructive_code(code) == NULL || is_own(target) ||
      (!may_have_worked(status) && status != WIN32_IO_PENDING))
    return status;
  size_t count = 0;
  const struct control_code *known = control_code_find(code, &count);
  struct text *lasting = &guard->journal->lasting.items;
  snapshot_describe(target->kind, target->name, lasting);
  text_format(lasting, ": received %s (0x%08X)", known != NULL ? known->name : "a control code",
              (unsigned)code);
  text_add_n(lasting, "", 1);
  return status;
}

#define SENDS(function, parameters, arguments, object, effect, destructive)                        \
  static DWORD WINAPI guarded_##function parameters {                                              \
    struct target target = object;                                                                 \
    DWORD status = before_##effect(&target, destructive);                                          \
    return status != WIN32_SUCCESS ? status : answered(guard->api->function arguments);            \
  }
#define JOINS(function, parameters, arguments, fact, object, second)                               \
  static DWORD WINAPI guarded_##function parameters {                                              \
    struct target target = to_set(object, fact), other = to_set(second, fact);                     \
    DWORD status = enter(&other, NULL);                                                            \
    status = status != WIN32_SUCCESS ? status : change(&target, NULL);                             \
    return status != WIN32_SUCCESS ? status : answered(guard->api->function arguments);            \
  }
#define OPENS_NEW(function, type, parameters, arguments, kind, destructive)                        \
  static type WINAPI guarded_##function parameters {                                               \
    struct target target = to_exist(named(kind, name), true);                                      \
    if (change(&target, destructive) != WIN32_SUCCESS)                                             \
      return NULL;                                                                                 \
    type handle = guard->api->function arguments;                                                  \
    (void)created(&target, handle != NULL ? (DWORD)WIN32_SUCCESS : guard->api->GetLastError());    \
    return handle;                                                                                 \
  }
#define CREATES(function, parameters, arguments, object)                                           \
  static DWORD WINAPI guarded_##function parameters {                                              \
    struct target target = to_exist(object, true);                                                 \
    DWORD status = change(&target, NULL);                                                          \
    return status != WIN32_SUCCESS ? status : created(&target, guard->api->function arguments);    \
  }
#define DELETES(function, parameters, arguments, object, effect, destructive)                      \
  static DWORD WINAPI guarded_##function parameters {                                              \
    struct target target = to_exist(object, false);                                                \
    DWORD status = before_##effect(&target, destructive);                                          \
    return status != WIN32_SUCCESS ? status : deleted(&target, guard->api->function arguments);    \
  }
#define RENAMES(function, type, of)                                                                \
  static DWORD WINAPI guarded_##function(type handle, LPCWSTR name) {                              \
    struct target target = of(handle);                                                             \
    target.new_name = name;                                                                        \
    DWORD status = change(&target, DESTRUCTIVE_RENAMING);                                          \
    return status != WIN32_SUCCESS ? status                                                        \
                                   : renamed(&target, name, guard->api->function(handle, name));   \
  }
#define UNWRAP(...) __VA_ARGS__
#define CONTROLS(function, parameters, arguments, object)                                          \
  static DWORD WINAPI guarded_##function(UNWRAP parameters, HNODE host, DWORD code, LPVOID in,     \
                                         DWORD size, LPVOID out, DWORD room, LPDWORD returned) {   \
    if (control_code_is_read_only(code))                                                           \
      return guard->api->function(UNWRAP arguments, host, code, in, size, out, room, returned);    \
    struct target target = object;                                                                 \
    DWORD status = before_control(&target, code, in, size);                                        \
    if (status != WIN32_SUCCESS)                                                                   \
      return status;                                                                               \
    status = guard->api->function(UNWRAP arguments, host, code, in, size, out, room, returned);    \
    status = after_control(&target, code, status);                                                 \
    (void)restore_point_save(guard->point);                                                        \
    return status;                                                                                 \
  }
#include "sim/scenario/real_cluster/guarded_functions.def"

/* --- functions with rules of their own --- */

static DWORD WINAPI guarded_SetClusterName(HCLUSTER cluster, LPCWSTR name) {
  struct target target = to_set_all(the_cluster());
  target.new_name = name;
  DWORD status = change(&target, DESTRUCTIVE_RENAMING);
  if (status == WIN32_SUCCESS)
    status = answered(guard->api->SetClusterName(cluster, name));
  if (status == WIN32_SUCCESS || status == WIN32_RESOURCE_PROPERTIES_STORED)
    scenario_narrow(name, new_cluster_name);
  return status;
}

/* The resources go with the group, and an existing one may have been moved into it. */
static DWORD WINAPI guarded_DestroyClusterGroup(HGROUP group) {
  const struct clusapi_table *api = guard->api;
  struct target target = to_exist(of_group(group), false);
  DWORD status = enter(&target, DESTRUCTIVE_DELETION);
  if (status != WIN32_SUCCESS)
    return status;
  HGROUPENUM members = api->ClusterGroupOpenEnum(group, CLUSTER_GROUP_ENUM_CONTAINS);
  if (members == NULL)
    return api->GetLastError();
  for (DWORD i = 0; status == WIN32_SUCCESS; i++) {
    WCHAR name[SCENARIO_NAME_UNITS];
    DWORD type = 0, units = SCENARIO_NAME_UNITS;
    status = api->ClusterGroupEnum(members, i, &type, name, &units);
    if (status == WIN32_SUCCESS) {
      struct target member = to_exist(named(CONTROL_OBJECT_RESOURCE, name), false);
      status = enter(&member, DESTRUCTIVE_DELETION);
    }
  }
  (void)api->ClusterGroupCloseEnum(members);
  status = save(status == WIN32_NO_MORE_ITEMS ? (DWORD)WIN32_SUCCESS : status);
  return status != WIN32_SUCCESS ? status : deleted(&target, api->DestroyClusterGroup(group));
}

/* The cluster moves the disk into a new group of its own, which is then the run's too. */
static DWORD WINAPI guarded_AddResourceToClusterSharedVolumes(HRESOURCE resource) {
  struct target target = to_set_all(of_resource(resource));
  DWORD status = change(&target, NULL);
  if (status != WIN32_SUCCESS)
    return status;
  status = answered(guard->api->AddResourceToClusterSharedVolumes(resource));
  struct target group = group_of(resource);
  if (journal_find(guard->journal, group.kind, group.name) == NULL &&
      snapshot_find(guard->before, group.kind, group.name) == NULL &&
      change(&group, NULL) == WIN32_SUCCESS)
    (void)created(&group, WIN32_SUCCESS);
  return status;
}

/* Undoing the run's own AddResourceToClusterSharedVolumes deletes nothing of the owner's. */
static DWORD WINAPI guarded_RemoveResourceFromClusterSharedVolumes(HRESOURCE resource) {
  struct target target = to_set_all(of_resource(resource));
  const struct snapshot_object *before = snapshot_find(guard->before, target.kind, target.name);
  bool existed = before != NULL && !snapshot_fact_has(before, FACT_SHARED_VOLUME, "no");
  DWORD status = change(&target, existed ? DESTRUCTIVE_DELETION : NULL);
  return status != WIN32_SUCCESS ? status
                                 : guard->api->RemoveResourceFromClusterSharedVolumes(resource);
}

const struct clusapi_table *change_guard_table(struct change_guard *new_guard) {
  static struct clusapi_table table;
  guard = new_guard;
  new_cluster_name[0] = '\0';
  own_error = WIN32_SUCCESS;
  table = *guard->api;
#define GUARD(function, ...) table.function = guarded_##function;
#define SENDS                GUARD
#define JOINS                GUARD
#define OPENS_NEW            GUARD
#define CREATES              GUARD
#define DELETES              GUARD
#define RENAMES              GUARD
#define CONTROLS             GUARD
#include "sim/scenario/real_cluster/guarded_functions.def"
  table.GetLastError = guarded_GetLastError;
  table.OpenCluster = guarded_OpenCluster;
  table.OpenClusterEx = guarded_OpenClusterEx;
  table.SetClusterName = guarded_SetClusterName;
  table.DestroyClusterGroup = guarded_DestroyClusterGroup;
  table.AddResourceToClusterSharedVolumes = guarded_AddResourceToClusterSharedVolumes;
  table.RemoveResourceFromClusterSharedVolumes = guarded_RemoveResourceFromClusterSharedVolumes;
  return &table;
}
