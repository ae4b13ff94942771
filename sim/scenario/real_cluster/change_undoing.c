#include "sim/scenario/real_cluster/change_undoing.h"
#include "model/reports/describe.h"
#include "sim/scenario/cmdlets/cluster/group_moving.h"
#include "sim/scenario/cmdlets/cluster/redirected_access.h"
#include "sim/scenario/reading/missing_function.h"
#include "sim/scenario/reading/unread.h"
#include "sim/scenario/real_cluster/cluster_rest.h"
#include "sim/scenario/real_cluster/needed_witness.h"
#include "sim/scenario/real_cluster/real_cluster.h"
#include <stdlib.h>
#include <string.h>

#define NO_WAY_BACK ((uint32_t)WIN32_CALL_NOT_IMPLEMENTED)

static bool was(const struct snapshot_object *object, enum object_fact fact, const char *text) {
  return strcmp(snapshot_fact(object, fact), text) == 0;
}

static uint32_t send_code(struct scenario *scenario, HCLUSTER cluster, const char *resource,
                          uint32_t code, const void *in, size_t size) {
  struct object_buffers buffers = {.in = in, .in_size = size};
  return object_control(scenario, cluster, &(struct object_name){CONTROL_OBJECT_RESOURCE, resource},
                        NULL, code, &buffers);
}

static uint32_t send_text(struct scenario *scenario, HCLUSTER cluster, const char *resource,
                          uint32_t code, const char *text) {
  uint8_t wide[WORDS_TEXT_MAX];
  size_t size = object_name_to_utf16le(text, wide, sizeof wide);
  return size > sizeof wide ? (uint32_t)WIN32_INVALID_PARAMETER
                            : send_code(scenario, cluster, resource, code, wide, size);
}

/* --- owners and states --- */

/* `context` receives the name of a VM that is not known to be stopped. */
static bool find_running_vm(struct scenario *scenario, HCLUSTER cluster, const char *name,
                            void *context) {
  struct resource_reading reading;
  if (reader_resource(scenario, cluster, name, &reading) != WIN32_SUCCESS ||
      strcmp(reading.type, "Virtual Machine") != 0 || reading.state == ClusterResourceOffline ||
      reading.state == ClusterResourceFailed)
    return true;
  memcpy(context, name, strlen(name) + 1);
  return false;
}

uint32_t undo_move(struct scenario *scenario, HCLUSTER cluster, const char *group,
                   const char *node) {
  char vm[NAME_BYTES_MAX] = "";
  cluster_rest_of_group(scenario, cluster, group);
  text_clear(&scenario->unread);
  (void)reader_group_resources(scenario, cluster, group, find_running_vm, vm);
  bool runs = vm[0] != '\0';
  if (!runs && scenario->unread.used > 0) /* an ordinary move would stop a running VM */
    return WIN32_RPC_S_CALL_FAILED;
  uint32_t status = runs ? group_moving_ask_live(scenario, cluster, group, node, 0)
                         : group_moving_ask(scenario, cluster, group, node, 0, MOVE_CONTEXT_NONE);
  if (runs && is_missing_function(status)) /* 2008 R2 has no MoveClusterGroupEx */
    status = send_text(scenario, cluster, vm, CLUSCTL_RESOURCE_VM_START_MIGRATION, node);
  if (status != WIN32_SUCCESS && status != WIN32_IO_PENDING)
    return status;
  cluster_rest_after_move(scenario, cluster, group, node);
  return WIN32_SUCCESS;
}

uint32_t undo_set_state(struct scenario *scenario, HCLUSTER cluster, const char *resource,
                        bool online) {
  struct handles handles = handles_of(scenario, cluster);
  struct resource_reading reading;
  HRESOURCE handle = handles_open(&handles, CONTROL_OBJECT_RESOURCE, resource);
  if (online)
    HANDLES_CALL(handles, OnlineClusterResource(handle));
  else
    HANDLES_CALL(handles, OfflineClusterResource(handle));
  if (reader_resource(scenario, cluster, resource, &reading) == WIN32_SUCCESS)
    cluster_rest_of_group(scenario, cluster, reading.group);
  return handles_close(&handles);
}

static uint32_t set_next_offline_action(const struct undoing *u, const char *vm, uint32_t action) {
  return send_code(u->scenario, u->cluster, vm, CLUSCTL_RESOURCE_VM_SET_NEXT_OFFLINE_ACTION,
                   &action, sizeof action);
}

/* ClusAPI cannot read or withdraw a next offline action, but it can be made the usual one. */
uint32_t undo_next_offline_action(const struct undoing *undoing, const char *vm) {
  uint64_t usual = 0;
  uint32_t status = object_number(undoing->scenario, undoing->cluster,
                                  &(struct object_name){CONTROL_OBJECT_RESOURCE, vm}, true,
                                  "OfflineAction", &usual);
  return status != WIN32_SUCCESS ? status : set_next_offline_action(undoing, vm, (uint32_t)usual);
}

/* A VM that was off is shut down, and one that was saved is saved, whatever its OfflineAction is.
 * Without the control code, that action must do, unless it would lose a saved VM's memory. */
static uint32_t prepare_to_stop_vm(const struct undoing *u, const struct cluster_change *change) {
  bool was_saved = was(change->before, FACT_VM_STATE, describe_vm_state(VM_SUSPENDED));
  if (!change->before->has_fact[FACT_VM_STATE] || !change->now->has_fact[FACT_VM_STATE])
    return change->before->incomplete || change->now->incomplete ? NO_WAY_BACK : WIN32_SUCCESS;
  if (!was_saved && (!was(change->before, FACT_VM_STATE, describe_vm_state(VM_DISABLED)) ||
                     !was(change->now, FACT_VM_STATE, describe_vm_state(VM_ENABLED))))
    return WIN32_SUCCESS;
  if (!was(change->now, FACT_STATE, describe_resource_state(ClusterResourceOnline)) ||
      (was_saved && snapshot_number_is(change->before, true, "OfflineAction", MOVE_CONTEXT_SAVE)))
    return WIN32_SUCCESS;
  uint32_t status = set_next_offline_action(u, change->now->name,
                                            was_saved ? MOVE_CONTEXT_SAVE : MOVE_CONTEXT_SHUT_DOWN);
  return !was_saved && unread_is_answer(u->scenario, status) ? (uint32_t)WIN32_SUCCESS : status;
}

static uint32_t undo_state(const struct undoing *u, const struct cluster_change *change) {
  const char *state = cluster_change_settled_state(change->before), *name = change->now->name;
  if (strcmp(state, describe_resource_state(ClusterResourceOnline)) == 0)
    return undo_set_state(u->scenario, u->cluster, name, true);
  if (strcmp(state, describe_resource_state(ClusterResourceOffline)) != 0)
    return NO_WAY_BACK;
  uint32_t status = was(change->now, FACT_TYPE, "Virtual Machine")
                        ? prepare_to_stop_vm(u, change)
                        : needed_witness_refusal(u->scenario, CONTROL_OBJECT_RESOURCE, name);
  return status != WIN32_SUCCESS ? status : undo_set_state(u->scenario, u->cluster, name, false);
}

static uint32_t set_paused(const struct undoing *u, const char *node, bool paused) {
  struct handles handles = handles_of(u->scenario, u->cluster);
  HNODE handle = handles_open(&handles, CONTROL_OBJECT_NODE, node);
  if (paused)
    HANDLES_CALL(handles, PauseClusterNode(handle));
  else
    HANDLES_CALL(handles, ResumeClusterNode(handle));
  return handles_close(&handles);
}

static uint32_t undo_node_state(const struct undoing *u, const struct cluster_change *change) {
  const char *up = describe_node_state(ClusterNodeUp);
  const char *paused = describe_node_state(ClusterNodePaused);
  if (was(change->before, FACT_NODE_STATE, up) && was(change->now, FACT_NODE_STATE, paused))
    return set_paused(u, change->now->name, false);
  if (was(change->before, FACT_NODE_STATE, paused) && was(change->now, FACT_NODE_STATE, up))
    return set_paused(u, change->now->name, true);
  return NO_WAY_BACK;
}

/* --- lists --- */

static uint32_t set_item(const struct undoing *u, const struct cluster_change *change,
                         const char *item, bool add) {
  static const uint32_t codes[][2] = {
      {CLUSCTL_RESOURCE_DELETE_REGISTRY_CHECKPOINT, CLUSCTL_RESOURCE_ADD_REGISTRY_CHECKPOINT},
      {CLUSCTL_RESOURCE_DELETE_CRYPTO_CHECKPOINT, CLUSCTL_RESOURCE_ADD_CRYPTO_CHECKPOINT}};
  const struct snapshot_object *object = change->now;
  struct handles handles = handles_of(u->scenario, u->cluster);
  if (change->fact == FACT_REGISTRY_CHECKPOINTS || change->fact == FACT_CRYPTO_CHECKPOINTS)
    return send_text(u->scenario, u->cluster, object->name,
                     codes[change->fact == FACT_CRYPTO_CHECKPOINTS][add], item);
  if (object->kind == CONTROL_OBJECT_AFFINITYRULE) {
    WCHAR rule[SCENARIO_NAME_UNITS] = {0};
    HGROUP group = handles_open(&handles, CONTROL_OBJECT_GROUP, item);
    (void)scenario_wide(object->name, rule);
    (void)(add ? HANDLES_CALL(handles, ClusterAddGroupToAffinityRule(u->cluster, rule, group))
               : HANDLES_CALL(handles,
                              ClusterRemoveGroupFromAffinityRule(u->cluster, rule, group)));
    return handles_close(&handles);
  }
  void *handle = handles_open(&handles, object->kind, object->name);
  if (change->fact == FACT_POSSIBLE_OWNERS) {
    HNODE node = handles_open(&handles, CONTROL_OBJECT_NODE, item);
    (void)(add ? HANDLES_CALL(handles, AddClusterResourceNode(handle, node))
               : HANDLES_CALL(handles, RemoveClusterResourceNode(handle, node)));
  } else if (change->fact == FACT_MEMBERS) {
    HGROUP group = handles_open(&handles, CONTROL_OBJECT_GROUP, item);
    (void)(add ? HANDLES_CALL(handles, ClusterAddGroupToGroupSet(handle, group))
               : HANDLES_CALL(handles, ClusterRemoveGroupFromGroupSet(group)));
  } else {
    HGROUPSET provider = handles_open(&handles, CONTROL_OBJECT_GROUPSET, item);
    (void)(add ? HANDLES_CALL(handles, AddClusterGroupSetDependency(handle, provider))
               : HANDLES_CALL(handles, RemoveClusterGroupSetDependency(handle, provider)));
  }
  return handles_close(&handles);
}

/* Adds before it removes, so that a resource always has a possible owner, and so that a member
 * that somebody has renamed is not lost. */
static uint32_t undo_set(const struct undoing *u, const struct cluster_change *change) {
  uint32_t first_failure = WIN32_SUCCESS;
  for (int add = 1; add >= 0 && first_failure == WIN32_SUCCESS; add--) {
    const struct string_list *items = &(add ? change->before : change->now)->facts[change->fact];
    for (const char *item = NULL; (item = string_list_next(items, item)) != NULL;) {
      if (snapshot_fact_has(add ? change->now : change->before, change->fact, item))
        continue;
      uint32_t status = set_item(u, change, item, add);
      first_failure = first_failure != WIN32_SUCCESS ? first_failure : status;
    }
  }
  return first_failure;
}

static uint32_t undo_preferred_owners(const struct undoing *u,
                                      const struct cluster_change *change) {
  const struct string_list *names = &change->before->facts[FACT_PREFERRED_OWNERS];
  struct handles handles = handles_of(u->scenario, u->cluster);
  HGROUP group = handles_open(&handles, CONTROL_OBJECT_GROUP, change->now->name);
  HNODE nodes[NODES_MAX];
  DWORD count = 0;
  for (const char *name = NULL;
       count < NODES_MAX && (name = string_list_next(names, name)) != NULL;)
    nodes[count++] = handles_open(&handles, CONTROL_OBJECT_NODE, name);
  HANDLES_CALL(handles, SetClusterGroupNodeList(group, count, count > 0 ? nodes : NULL));
  return handles_close(&handles);
}

/* --- other facts --- */

static uint32_t set_shared(const struct undoing *u, const char *resource, bool shared) {
  struct handles handles = handles_of(u->scenario, u->cluster);
  HRESOURCE handle = handles_open(&handles, CONTROL_OBJECT_RESOURCE, resource);
  if (shared)
    HANDLES_CALL(handles, AddResourceToClusterSharedVolumes(handle));
  else
    HANDLES_CALL(handles, RemoveResourceFromClusterSharedVolumes(handle));
  return handles_close(&handles);
}

static uint32_t undo_quorum(const struct undoing *u, const struct cluster_change *change) {
  const char *witness = snapshot_fact(change->before, FACT_WITNESS);
  DWORD type = witness[0] == '\0'                                   ? CLUS_NODE_MAJORITY_QUORUM
               : was(change->before, FACT_QUORUM_TYPE, "disk only") ? CLUS_LEGACY_QUORUM
                                                                    : CLUS_HYBRID_QUORUM;
  struct handles handles = handles_of(u->scenario, u->cluster);
  HRESOURCE resource =
      handles_open(&handles, CONTROL_OBJECT_RESOURCE,
                   witness[0] != '\0' ? witness : snapshot_fact(change->now, FACT_WITNESS));
  HANDLES_CALL(handles, SetClusterQuorumResource(resource, NULL, type));
  return handles_close(&handles);
}

/* A resource can change only between groups on the same node. */
static uint32_t undo_group(const struct undoing *u, const struct cluster_change *change) {
  const char *name = snapshot_fact(change->before, FACT_GROUP);
  struct resource_reading resource;
  struct role to;
  if (reader_resource(u->scenario, u->cluster, change->now->name, &resource) == WIN32_SUCCESS &&
      reader_group(u->scenario, u->cluster, name, &to) == WIN32_SUCCESS) {
    if (object_name_equal(resource.group, name))
      return WIN32_SUCCESS; /* it came along with its dependency tree */
    if (!object_name_equal(resource.owner, to.owner))
      (void)undo_move(u->scenario, u->cluster, resource.group, to.owner);
  }
  return handles_move_resource(u->scenario, u->cluster, change->now->name, name);
}

static uint32_t set_name(const struct undoing *u, const struct snapshot_object *object,
                         const char *name) {
  uint32_t status = handles_rename(u->scenario, u->cluster, object->kind, object->name, name);
  struct journal_entry *entry = journal_find(u->journal, object->kind, object->name);
  if (status == WIN32_SUCCESS && entry != NULL && object->kind != CONTROL_OBJECT_CLUSTER)
    memcpy(entry->name, entry->original, sizeof entry->name);
  return status;
}

static uint32_t undo_fact(const struct undoing *u, const struct cluster_change *change) {
  const char *name = change->now->name, *value = snapshot_fact(change->before, change->fact);
  switch (change->fact) {
  case FACT_NAME:
    return set_name(u, change->now, value);
  case FACT_NODE_STATE:
    return undo_node_state(u, change);
  case FACT_DEPENDENCY:
    return handles_set_dependency(u->scenario, u->cluster, name, value);
  case FACT_PREFERRED_OWNERS:
    return undo_preferred_owners(u, change);
  case FACT_POSSIBLE_OWNERS:
  case FACT_MEMBERS:
  case FACT_PROVIDERS:
  case FACT_REGISTRY_CHECKPOINTS:
  case FACT_CRYPTO_CHECKPOINTS:
    return undo_set(u, change);
  case FACT_REDIRECTED:
    return redirected_access_set(u->scenario, u->cluster, name, strcmp(value, "yes") == 0);
  case FACT_SHARED_VOLUME:
    return set_shared(u, name, strcmp(value, "yes") == 0);
  case FACT_WITNESS:
  case FACT_QUORUM_TYPE:
    return undo_quorum(u, change);
  case FACT_GROUP:
    return undo_group(u, change);
  case FACT_OWNER:
    return undo_move(u->scenario, u->cluster, name, value);
  case FACT_STATE:
    return undo_state(u, change);
  default:
    return NO_WAY_BACK;
  }
}

/* A value without data deletes a property that did not exist before. */
static uint32_t undo_property(const struct undoing *u, const struct cluster_change *change) {
  struct property_item item;
  if (!snapshot_property(change->before, change->is_private, change->property, &item)) {
    (void)snapshot_property(change->now, change->is_private, change->property, &item);
    item.size = 0;
  }
  size_t room = item.size + 2 * NAME_BYTES_MAX + 64;
  uint8_t *list = malloc(room);
  if (list == NULL)
    return WIN32_NOT_ENOUGH_MEMORY;
  struct property_writer writer = property_writer_begin(list, room);
  property_writer_value(&writer, item.name, item.syntax, item.data, item.size);
  uint32_t status = object_set(u->scenario, u->cluster,
                               &(struct object_name){change->now->kind, change->now->name},
                               change->is_private, &writer);
  free(list);
  return status == WIN32_RESOURCE_PROPERTIES_STORED ? (uint32_t)WIN32_SUCCESS : status;
}

/* --- whole objects --- */

static bool has_dependents(const struct undoing *u, HRESOURCE resource) {
  const struct clusapi_table *api = u->scenario->backend.api;
  HRESENUM dependents = api->ClusterResourceOpenEnum(resource, CLUSTER_RESOURCE_ENUM_PROVIDES);
  if (dependents == NULL)
    return true;
  WCHAR name[SCENARIO_NAME_UNITS];
  DWORD type = 0, units = SCENARIO_NAME_UNITS;
  DWORD status = api->ClusterResourceEnum(dependents, 0, &type, name, &units);
  (void)api->ClusterResourceCloseEnum(dependents);
  return status != WIN32_NO_MORE_ITEMS;
}

/* It is not taken offline while it is the witness, or while another resource needs it. */
static uint32_t delete_resource(const struct undoing *u, const struct snapshot_object *object) {
  struct handles handles = handles_of(u->scenario, u->cluster);
  if (snapshot_fact_has(&u->now->objects[0], FACT_WITNESS, object->name))
    return WIN32_CORE_RESOURCE;
  HRESOURCE resource = handles_open(&handles, CONTROL_OBJECT_RESOURCE, object->name);
  if (resource != NULL && has_dependents(u, resource))
    handles.status = WIN32_DEPENDENT_RESOURCE_EXISTS;
  if (handles.status == WIN32_SUCCESS) {
    if (was(object, FACT_SHARED_VOLUME, "yes"))
      (void)set_shared(u, object->name, false);
    (void)undo_set_state(u->scenario, u->cluster, object->name, false);
  }
  HANDLES_CALL(handles, DeleteClusterResource(resource));
  return handles_close(&handles);
}

/* DeleteClusterGroup refuses a group that still has resources, which may be the owner's. */
static uint32_t delete_object(const struct undoing *u, const struct snapshot_object *object) {
  struct handles handles = handles_of(u->scenario, u->cluster);
  WCHAR wide[SCENARIO_NAME_UNITS] = {0};
  (void)scenario_wide(object->name, wide);
  if (object->kind == CONTROL_OBJECT_RESOURCE)
    return delete_resource(u, object);
  if (object->kind == CONTROL_OBJECT_RESOURCE_TYPE)
    return handles.api->DeleteClusterResourceType(u->cluster, wide);
  if (object->kind == CONTROL_OBJECT_AFFINITYRULE)
    return handles.api->ClusterRemoveAffinityRule(u->cluster, wide);
  void *handle = handles_open(&handles, object->kind, object->name);
  if (object->kind == CONTROL_OBJECT_GROUP)
    HANDLES_CALL(handles, DeleteClusterGroup(handle));
  else if (object->kind == CONTROL_OBJECT_GROUPSET)
    HANDLES_CALL(handles, DeleteClusterGroupSet(handle));
  else
    HANDLES_CALL(handles, EvictClusterNode(handle));
  return handles_close(&handles);
}

static void create_group(const struct snapshot_object *object, const WCHAR *name,
                         struct handles *handles) {
  CLUSTER_CREATE_GROUP_INFO info = {
      .dwVersion = CLUSTER_CREATE_GROUP_INFO_VERSION_1,
      .groupType = (CLUSGROUP_TYPE)strtoul(snapshot_fact(object, FACT_TYPE), NULL, 10)};
  (void)handles_adopt(handles, object->kind,
                      object->has_fact[FACT_TYPE]
                          ? handles->api->CreateClusterGroupEx(handles->cluster, name, &info)
                          : handles->api->CreateClusterGroup(handles->cluster, name));
}

/* Creates an empty object. The next round gives it its properties, owners and state. */
static uint32_t create_object(const struct undoing *u, const struct snapshot_object *object) {
  struct handles handles = handles_of(u->scenario, u->cluster);
  const struct clusapi_table *api = handles.api;
  const char *type = snapshot_fact(object, FACT_TYPE);
  WCHAR wide[SCENARIO_NAME_UNITS] = {0}, wide_type[SCENARIO_NAME_UNITS] = {0};
  (void)scenario_wide(object->name, wide);
  if (object->kind == CONTROL_OBJECT_NODE) {
    (void)handles_adopt(&handles, object->kind, api->AddClusterNode(u->cluster, wide, NULL, NULL));
  } else if (object->kind == CONTROL_OBJECT_GROUP) {
    create_group(object, wide, &handles);
  } else if (object->kind == CONTROL_OBJECT_GROUPSET) {
    (void)handles_adopt(&handles, object->kind, api->CreateClusterGroupSet(u->cluster, wide));
  } else if (object->kind == CONTROL_OBJECT_AFFINITYRULE) {
    HANDLES_CALL(handles, ClusterCreateAffinityRule(
                              u->cluster, wide, (CLUS_AFFINITY_RULE_TYPE)strtoul(type, NULL, 10)));
  } else if (object->kind == CONTROL_OBJECT_RESOURCE && scenario_wide(type, wide_type)) {
    HGROUP group = handles_open(&handles, CONTROL_OBJECT_GROUP, snapshot_fact(object, FACT_GROUP));
    if (group != NULL)
      (void)handles_adopt(&handles, object->kind,
                          api->CreateClusterResource(group, wide, wide_type, 0));
  } else {
    return NO_WAY_BACK;
  }
  struct journal_entry *entry = journal_find_original(u->journal, object->kind, object->name);
  if (handles.status == WIN32_SUCCESS) {
    entry->deleted = false;
    memcpy(entry->name, entry->original, sizeof entry->name);
  }
  return handles_close(&handles);
}

/* --- the order --- */

enum stage {
  STAGE_SETTINGS, /* first, because they may forbid a move or a deletion */
  STAGE_GROUP_CHANGES,
  STAGE_DELETE_RULES,
  STAGE_DELETE_RESOURCES,
  STAGE_DELETE_GROUPS,
  STAGE_STOP_VMS, /* before their providers, which would stop them in the usual way */
  STAGE_STOP,     /* before the moves: a role that was offline need not run on its way back */
  STAGE_MOVE,
  STAGE_START,
  STAGE_PAUSE,
  STAGE_DELETE_OTHERS,
  STAGE_CREATE,
  STAGE_RENAME, /* last, because the other steps use the names of the snapshot */
  STAGE_COUNT
};

static enum stage stage_of_fact(const struct cluster_change *change) {
  switch (change->fact) {
  case FACT_NAME:
    return STAGE_RENAME;
  case FACT_NODE_STATE:
    return was(change->before, FACT_NODE_STATE, describe_node_state(ClusterNodeUp)) ? STAGE_SETTINGS
                                                                                    : STAGE_PAUSE;
  case FACT_GROUP:
    return STAGE_GROUP_CHANGES;
  case FACT_OWNER:
    return STAGE_MOVE;
  case FACT_STATE:
    return strcmp(cluster_change_settled_state(change->before),
                  describe_resource_state(ClusterResourceOnline)) == 0
               ? STAGE_START
           : was(change->now, FACT_TYPE, "Virtual Machine") ? STAGE_STOP_VMS
                                                            : STAGE_STOP;
  default:
    return STAGE_SETTINGS;
  }
}

static enum stage stage_of(const struct cluster_change *change) {
  if (change->kind == CHANGE_FACT)
    return stage_of_fact(change);
  if (change->kind != CHANGE_CREATED)
    return change->kind == CHANGE_RENAMED   ? STAGE_RENAME
           : change->kind == CHANGE_DELETED ? STAGE_CREATE
                                            : STAGE_SETTINGS;
  switch (change->now->kind) {
  case CONTROL_OBJECT_AFFINITYRULE:
  case CONTROL_OBJECT_GROUPSET:
    return STAGE_DELETE_RULES;
  case CONTROL_OBJECT_RESOURCE:
    return STAGE_DELETE_RESOURCES;
  case CONTROL_OBJECT_GROUP:
    return STAGE_DELETE_GROUPS;
  default:
    return STAGE_DELETE_OTHERS;
  }
}

static uint32_t undo(const struct undoing *u, const struct cluster_change *change) {
  switch (change->kind) {
  case CHANGE_RENAMED:
    return set_name(u, change->now, change->before->name);
  case CHANGE_PROPERTY:
    return undo_property(u, change);
  case CHANGE_FACT:
    return undo_fact(u, change);
  case CHANGE_CREATED:
    return delete_object(u, change->now);
  case CHANGE_DELETED:
    return create_object(u, change->before);
  default:
    return NO_WAY_BACK;
  }
}

/* Without dependencies among them, the run's own objects can be deleted in any order. A set must
 * also be empty; a member that the run has not touched was added by somebody else. */
static void detach(const struct undoing *u, const struct snapshot_object *object) {
  const struct cluster_change providers = {.now = object, .fact = FACT_PROVIDERS};
  const struct cluster_change members = {.now = object, .fact = FACT_MEMBERS};
  if (snapshot_fact(object, FACT_DEPENDENCY)[0] != '\0')
    (void)handles_set_dependency(u->scenario, u->cluster, object->name, "");
  for (const char *set = NULL;
       (set = string_list_next(&object->facts[FACT_PROVIDERS], set)) != NULL;)
    (void)set_item(u, &providers, set, false);
  for (const char *group = NULL;
       (group = string_list_next(&object->facts[FACT_MEMBERS], group)) != NULL;)
    if (object->kind == CONTROL_OBJECT_GROUPSET &&
        journal_find(u->journal, CONTROL_OBJECT_GROUP, group) != NULL)
      (void)set_item(u, &members, group, false);
}

/* Returns why a VM of the resource's role could not be stopped, or 0. */
static uint32_t status_of_vms(const struct cluster_changes *changes, const uint32_t *statuses,
                              const struct snapshot_object *resource) {
  for (size_t i = 0; i < changes->count; i++)
    if (statuses[i] != WIN32_SUCCESS && stage_of(&changes->items[i]) == STAGE_STOP_VMS &&
        was(changes->items[i].now, FACT_GROUP, snapshot_group(resource)))
      return statuses[i];
  return WIN32_SUCCESS;
}

bool undo_changes(const struct undoing *undoing, const struct cluster_changes *changes,
                  uint32_t *statuses) {
  bool was_cut_off = false;
  for (size_t i = 0; i < changes->count; i++)
    if (changes->items[i].by_run && changes->items[i].kind == CHANGE_CREATED)
      detach(undoing, changes->items[i].now);
  for (int stage = 0; stage < STAGE_COUNT; stage++)
    for (size_t i = 0; i < changes->count; i++) {
      const struct cluster_change *change = &changes->items[i];
      if (!change->by_run || stage_of(change) != (enum stage)stage)
        continue;
      statuses[i] = stage == STAGE_STOP ? status_of_vms(changes, statuses, change->now) : 0;
      if (statuses[i] == WIN32_SUCCESS)
        statuses[i] = undo(undoing, change);
      was_cut_off = was_cut_off || real_cluster_is_unreachable(statuses[i]) ||
                    undoing->scenario->unread.used > 0;
    }
  return was_cut_off;
}
