/* Requests that make, take away, rename and rearrange what a cluster consists of. */
#include "model/groups/group.h"
#include "model/groups/regrouping.h"
#include "model/groups/vm_disks.h"
#include "model/nodes/node_release.h"
#include "model/properties/stored_property.h"
#include "model/resources/maintenance_mode.h"
#include "model/resources/resource_types.h"
#include "model/resources/shared_volume.h"
#include "model/state/object_guid.h"
#include "sim/requests/request_events.h"
#include "sim/requests/requests.h"
#include "sim/requests/windows_types.h"
#include "sim/requests/world_differences.h"
#include "sim/requests/world_state.h"

/* A new group belongs to the node the session is connected to, else to the first node that is Up.
 */
static uint32_t node_for_new_group(const struct session *session) {
  const struct cluster *cluster = world_cluster(session->world);
  if (session->node != CLUSTER_NONE)
    return session->node;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (cluster_node(cluster, i)->state == NODE_UP)
      return i;
  return CLUSTER_NONE;
}

uint32_t request_create_group(const struct session *session, const char *name, uint32_t type,
                              uint32_t *index) {
  struct effects effects;
  uint32_t status = request_may_change(session);
  if (status != WIN32_SUCCESS)
    return status;
  uint32_t node = node_for_new_group(session);
  if (node == CLUSTER_NONE)
    return WIN32_HOST_NODE_NOT_AVAILABLE;
  status = request_apply(
      session,
      &(struct event){.kind = EVENT_CREATE_GROUP, .subject = node, .argument = type, .name = name},
      &effects);
  *index = effects.created;
  return status;
}

uint32_t request_create_resource(const struct session *session, uint32_t group, const char *name,
                                 const char *type, uint32_t *index) {
  struct effects effects;
  uint32_t status = request_may_change(session);
  if (status != WIN32_SUCCESS)
    return status;
  uint32_t number = world_meet_type(session->world, type);
  if (number == CLUSTER_NONE)
    return WIN32_CLUSTER_RESOURCE_TYPE_NOT_FOUND;
  status = request_apply(
      session,
      &(struct event){
          .kind = EVENT_CREATE_RESOURCE, .subject = group, .argument = number, .name = name},
      &effects);
  *index = effects.created;
  return status;
}

uint32_t request_delete_resource(const struct session *session, uint32_t resource) {
  return request_change(session, EVENT_DELETE_RESOURCE, resource);
}

uint32_t request_delete_group(const struct session *session, uint32_t group) {
  return request_change(session, EVENT_DELETE_GROUP, group);
}

uint32_t request_destroy_group(const struct session *session, uint32_t group) {
  return request_change(session, EVENT_DESTROY_GROUP, group);
}

uint32_t request_rename(const struct session *session, enum object_kind kind, uint32_t index,
                        const char *name) {
  static const enum event_kind events[OBJECT_KIND_COUNT] = {[OBJECT_CLUSTER] = EVENT_RENAME_CLUSTER,
                                                            [OBJECT_NETWORK] = EVENT_RENAME_NETWORK,
                                                            [OBJECT_GROUP] = EVENT_RENAME_GROUP,
                                                            [OBJECT_RESOURCE] =
                                                                EVENT_RENAME_RESOURCE};
  assert(kind == OBJECT_CLUSTER || events[kind] != (enum event_kind)0);
  return request_change_with(session,
                             &(struct event){.kind = events[kind], .subject = index, .name = name});
}

uint32_t request_change_resource_group(const struct session *session, uint32_t resource,
                                       uint32_t group) {
  return request_change_with(
      session,
      &(struct event){.kind = EVENT_CHANGE_RESOURCE_GROUP, .subject = resource, .argument = group});
}

uint32_t request_set_witness(const struct session *session, uint32_t resource,
                             enum witness_role role) {
  return request_change_with(
      session, &(struct event){.kind = EVENT_SET_WITNESS, .subject = resource, .value = role});
}

uint32_t request_raise_functional_level(const struct session *session, bool perform) {
  const struct cluster *cluster = world_cluster(session->world);
  uint32_t status = node_release_check_raise(cluster);
  return status == WIN32_SUCCESS && perform && node_release_is_mixed(cluster)
             ? request_change(session, EVENT_RAISE_FUNCTIONAL_LEVEL, 0)
             : status;
}

/* --- resource types --- */

uint32_t request_register_resource_type(const struct session *session, const char *name,
                                        const char *display_name, const char *dll,
                                        uint32_t looks_alive, uint32_t is_alive) {
  uint8_t texts[4 * NAME_BYTES_MAX];
  size_t size = object_name_to_utf16le(display_name, texts, sizeof texts / 2);
  size += object_name_to_utf16le(dll, texts + size, sizeof texts - size);
  return request_change_with(session,
                             &(struct event){.kind = EVENT_REGISTER_RESOURCE_TYPE,
                                             .name = name,
                                             .value = (uint64_t)is_alive << 32 | looks_alive,
                                             .list = texts,
                                             .list_size = size});
}

uint32_t request_delete_resource_type(const struct session *session, const char *name) {
  uint32_t type = world_meet_type(session->world, name);
  return type == CLUSTER_NONE
             ? (uint32_t)WIN32_CLUSTER_RESOURCE_TYPE_NOT_FOUND
             : request_change_with(
                   session, &(struct event){.kind = EVENT_DELETE_RESOURCE_TYPE, .argument = type});
}

/* --- the registry --- */

uint32_t request_write_registry(const struct session *session, uint32_t action, const char *path,
                                uint32_t type, const uint8_t *bytes, size_t size) {
  return request_change_with(session, &(struct event){.kind = EVENT_WRITE_REGISTRY,
                                                      .name = path,
                                                      .argument = type,
                                                      .value = action,
                                                      .list = bytes,
                                                      .list_size = size});
}

uint32_t request_room_for_values(const struct session *session, uint32_t count) {
  if (stored_property_room(world_cluster(session->world), count) < count)
    return world_refuse_beyond(session->world, LIMIT_VALUES);
  return WIN32_SUCCESS;
}

uint32_t request_set_properties(const struct session *session, struct property_holder holder,
                                bool is_private, const uint8_t *list, size_t size) {
  enum common_control control =
      is_private ? CONTROL_SET_PRIVATE_PROPERTIES : CONTROL_SET_COMMON_PROPERTIES;
  struct request_control request = {.object = holder,
                                    .node = CLUSTER_NONE,
                                    .code = control_code_of(holder.object, control),
                                    .in = list,
                                    .in_size = size};
  return request_control(session, &request);
}

/* --- members --- */

uint32_t request_destroy_cluster(const struct session *session) {
  return request_change(session, EVENT_DESTROY_CLUSTER, 0);
}

uint32_t request_evict_node(const struct session *session, uint32_t node) {
  uint32_t status = request_change(session, EVENT_EVICT_NODE, node);
  return status == WIN32_IO_PENDING ? (uint32_t)WIN32_SUCCESS : status;
}

uint32_t request_add_node(const struct session *session, const char *name, uint32_t *node) {
  *node = cluster_find(world_cluster(session->world), OBJECT_NODE, name);
  uint32_t status = request_may_change(session);
  if (status != WIN32_SUCCESS)
    return status;
  return *node == CLUSTER_NONE ? (uint32_t)WIN32_CLUSTER_NODE_NOT_FOUND
                               : request_change(session, EVENT_ADD_NODE, *node);
}

uint32_t request_create_group_set(const struct session *session, const char *name, uint32_t *set) {
  struct effects effects;
  struct event event = {.kind = EVENT_CREATE_GROUP_SET, .name = name};
  uint32_t status = request_may_change(session);
  if (status == WIN32_SUCCESS)
    status = request_apply(session, &event, &effects);
  if (status == WIN32_SUCCESS)
    *set = effects.created;
  return status;
}

uint32_t request_delete_group_set(const struct session *session, uint32_t set) {
  return request_change(session, EVENT_DELETE_GROUP_SET, set);
}

uint32_t request_join_group_set(const struct session *session, uint32_t group, uint32_t set) {
  return request_change_with(
      session, &(struct event){.kind = EVENT_JOIN_GROUP_SET, .subject = group, .argument = set});
}

uint32_t request_leave_group_set(const struct session *session, uint32_t group) {
  return request_change(session, EVENT_LEAVE_GROUP_SET, group);
}

uint32_t request_group_set_dependency(const struct session *session, uint32_t set,
                                      uint32_t provider, bool add) {
  return request_change_with(
      session, &(struct event){.kind = add ? EVENT_ADD_SET_PROVIDER : EVENT_REMOVE_SET_PROVIDER,
                               .subject = set,
                               .argument = provider});
}

uint32_t request_create_affinity_rule(const struct session *session, const char *name,
                                      uint32_t type) {
  return request_change_with(
      session, &(struct event){.kind = EVENT_CREATE_AFFINITY_RULE, .name = name, .argument = type});
}

uint32_t request_remove_affinity_rule(const struct session *session, const char *name) {
  uint32_t rule = 0, status = request_open(session, OBJECT_AFFINITY_RULE, name, &rule);
  return status != WIN32_SUCCESS ? status
                                 : request_change(session, EVENT_DELETE_AFFINITY_RULE, rule);
}

uint32_t request_change_affinity_rule(const struct session *session, const char *name,
                                      uint32_t group, bool add) {
  uint32_t rule = 0, status = request_open(session, OBJECT_AFFINITY_RULE, name, &rule);
  struct event event = {.kind = add ? EVENT_JOIN_AFFINITY_RULE : EVENT_LEAVE_AFFINITY_RULE,
                        .subject = group,
                        .argument = rule};
  return status != WIN32_SUCCESS ? status : request_change_with(session, &event);
}

/* Why no disk could move into a new group.  An owner that is not Up refuses the group itself. */
static uint32_t refusal_to_leave(const struct cluster *cluster, uint32_t group) {
  if (cluster_node(cluster, cluster_group(cluster, group)->owner)->state != NODE_UP)
    return WIN32_SUCCESS;
  uint32_t status = group_unattended(cluster, group);
  return status == WIN32_SUCCESS && regrouping_is_busy(cluster, group)
             ? (uint32_t)WIN32_CLUSTER_GROUP_BUSY
             : status;
}

/* Available Storage keeps the disks that nothing uses: one that becomes a volume leaves it for a
 * group of its own, with its name or, where a group has that already, its Id.  One that cannot
 * become a volume stays. */
static uint32_t leave_available_storage(const struct session *session, uint32_t resource) {
  const struct cluster *cluster = world_cluster(session->world);
  uint32_t group = cluster_resource(cluster, resource)->group;
  struct effects effects;
  char id[GUID_TEXT];
  const char *name = cluster_name(cluster, OBJECT_RESOURCE, resource);
  if (cluster_is_deleted(cluster, OBJECT_RESOURCE, resource) ||
      group != vm_disks_available_storage(cluster) ||
      shared_volume_refusal(cluster, resource) != WIN32_SUCCESS)
    return WIN32_SUCCESS;
  uint32_t status = refusal_to_leave(cluster, group);
  if (status != WIN32_SUCCESS)
    return status;
  cluster_guid(cluster, OBJECT_RESOURCE, resource, id);
  status = request_apply(
      session,
      &(struct event){.kind = EVENT_CREATE_GROUP,
                      .subject = cluster_group(cluster, group)->owner,
                      .argument = GROUP_TYPE_SHARED_VOLUME,
                      .name =
                          cluster_find(cluster, OBJECT_GROUP, name) == CLUSTER_NONE ? name : id},
      &effects);
  uint32_t own = effects.created;
  if (status != WIN32_SUCCESS)
    return status;
  status = request_change_with(
      session,
      &(struct event){.kind = EVENT_CHANGE_RESOURCE_GROUP, .subject = resource, .argument = own});
  if (status != WIN32_SUCCESS)
    (void)request_change(session, EVENT_DELETE_GROUP, own);
  return status;
}

/* A group without a type is no application: scenarios and labs create one to hold a volume. */
static bool was_in_use(const struct cluster *cluster, uint32_t index) {
  const struct resource *disk = cluster_resource(cluster, index);
  enum group_type type = cluster_group(cluster, disk->group)->type;
  return disk->maintenance != MAINTENANCE_NONE ||
         (type != GROUP_TYPE_SHARED_VOLUME && type != GROUP_TYPE_UNKNOWN);
}

uint32_t request_add_shared_volume(const struct session *session, uint32_t resource) {
  uint32_t status = request_may_change(session);
  if (status == WIN32_SUCCESS)
    status = leave_available_storage(session, resource);
  if (status == WIN32_SUCCESS)
    status = request_change(session, EVENT_ADD_SHARED_VOLUME, resource);
  if (status == WIN32_SUCCESS && was_in_use(world_cluster(session->world), resource))
    world_meet_difference(session->world, DIFFERENCE_DISK_IN_USE);
  return status;
}

uint32_t request_remove_shared_volume(const struct session *session, uint32_t resource) {
  uint32_t status = request_change_with(
      session,
      &(struct event){.kind = EVENT_REMOVE_SHARED_VOLUME, .subject = resource, .argument = 1});
  const struct cluster *cluster = world_cluster(session->world);
  uint32_t storage = vm_disks_available_storage(cluster);
  if (status == WIN32_SUCCESS && storage != CLUSTER_NONE &&
      cluster_resource(cluster, resource)->group != storage)
    world_meet_difference(session->world, DIFFERENCE_BUSY_VOLUME);
  return status;
}
