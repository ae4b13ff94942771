#include "sim/clusapi/notify_fields.h"
#include "model/nodes/node.h"
#include "model/placement/placement.h"
#include "model/resources/dependency.h"
#include "model/resources/resource_types.h"
#include "model/state/node_set.h"
#include "sim/clusapi/clusapi_session.h"
#include <inttypes.h>
#include <stdio.h>

/* A node's ID is its number, and that of another object is a GUID. */
static const char *id_of_object(enum object_kind kind, uint32_t object, char text[GUID_TEXT]) {
  if (object == CLUSTER_NONE)
    text[0] = '\0';
  else if (kind == OBJECT_NODE)
    (void)snprintf(text, GUID_TEXT, "%" PRIu32, object + 1);
  else
    cluster_guid(clusapi_cluster(), kind, object, text);
  return text;
}

static struct earlier_moment moment_of_change(const struct notify_indication *indication) {
  const struct world *world = clusapi_session.world;
  return (struct earlier_moment){world, indication->number, world_standpoint(world)};
}

static bool is_change_of_object(const struct notify_indication *indication) {
  return indication->news == 0 && !indication->closed && indication->registry.change == 0;
}

/* The group that a notification about a group or a resource concerns. */
static uint32_t group_concerned(const struct notify_indication *indication) {
  const struct notification *told = &indication->notification;
  if (notification_subject(told->id) == OBJECT_GROUP)
    return told->object;
  return told->parent != CLUSTER_NONE
             ? told->parent
             : earlier_group_of_resource(moment_of_change(indication), told->object);
}

static uint32_t owner_concerned(const struct notify_indication *indication) {
  const struct notification *told = &indication->notification;
  return told->id == NOTIFICATION_GROUP_OWNER
             ? told->parent
             : earlier_owner_of_group(moment_of_change(indication), group_concerned(indication));
}

/* --- the texts --- */

const char *notify_fields_name(const struct notify_indication *indication,
                               char room[NAME_BYTES_MAX]) {
  const struct cluster *cluster = clusapi_cluster();
  const struct notify_filter *filter = indication->filter;
  if (indication->closed && filter->name != NULL)
    return ""; /* a key, by MS-CMRP 3.2.4.7 */
  if (indication->closed) {
    bool there = filter->kind == OBJECT_CLUSTER ||
                 filter->uses == cluster_uses(cluster, filter->kind, filter->object);
    return there ? cluster_name(cluster, filter->kind, filter->object) : "";
  }
  if (indication->registry.change != 0)
    return indication->registry.path;
  return indication->news != 0 ? cluster_name(cluster, OBJECT_CLUSTER, 0)
                               : notification_object_name(cluster, &indication->notification, room);
}

static void put_id_and_name(const struct notify_indication *indication,
                            struct notify_texts *texts) {
  const struct notification *told = &indication->notification;
  enum object_kind subject = notification_subject(told->id);
  if (told->id == NOTIFICATION_MEMBERSHIP || told->id == NOTIFICATION_CLUSTER_PROPERTY ||
      told->id == NOTIFICATION_CLUSTER_PRIVATE) {
    texts->name = "";
  } else if (told->id == NOTIFICATION_GROUP_GAINED || told->id == NOTIFICATION_GROUP_LOST) {
    texts->object = id_of_object(OBJECT_GROUP, told->parent, texts->id);
    texts->name = cluster_name(clusapi_cluster(), OBJECT_GROUP, told->parent);
  } else if (subject != OBJECT_CLUSTER && subject != OBJECT_PROPERTY) { /* a type has no ID */
    texts->object = id_of_object(subject, told->object, texts->id);
  }
}

static void put_parent_and_type(const struct notify_indication *indication,
                                struct notify_texts *texts) {
  const struct cluster *cluster = clusapi_cluster();
  const struct notification *told = &indication->notification;
  DWORD type = notification_type(told->id);
  if (type == CLUSTER_OBJECT_TYPE_GROUP || told->id == NOTIFICATION_GROUP_ADDED)
    (void)id_of_object(OBJECT_NODE, owner_concerned(indication), texts->parent);
  if (type == CLUSTER_OBJECT_TYPE_RESOURCE) {
    (void)id_of_object(OBJECT_GROUP, group_concerned(indication), texts->parent);
    texts->type = cluster_type_name(cluster, cluster_resource(cluster, told->object)->type);
  }
}

void notify_fields_texts(const struct notify_indication *indication, struct notify_texts *texts) {
  const struct notify_filter *filter = indication->filter;
  *texts = (struct notify_texts){.object = "", .type = ""};
  texts->name = notify_fields_name(indication, texts->room);
  if (is_change_of_object(indication)) {
    put_id_and_name(indication, texts);
    put_parent_and_type(indication, texts);
  } else if (indication->registry.change != 0) {
    texts->object = indication->registry.value;
  } else if (indication->closed && filter->name == NULL) {
    texts->object = id_of_object(filter->kind, filter->object, texts->id);
  } else if (indication->news == CLUSTER_CHANGE_CLUSTER_LOST_NOTIFICATIONS_V2) {
    texts->name = "";
  }
}

/* --- the buffer --- */

/* Counts on when the room is used up, so that `size` is what the client needs. */
struct notify_buffer {
  uint8_t *out;
  size_t room, size;
};

static void append_number(struct notify_buffer *buffer, uint32_t number, size_t bytes) {
  for (size_t i = 0; i < bytes; i++, buffer->size++)
    if (buffer->size < buffer->room)
      buffer->out[buffer->size] = (uint8_t)(number >> (8 * i));
}

static void append_utf16(struct notify_buffer *buffer, const char *text) {
  bool has_room = buffer->size < buffer->room;
  buffer->size += object_name_to_utf16le(text, has_room ? buffer->out + buffer->size : NULL,
                                         has_room ? buffer->room - buffer->size : 0);
}

static void append_id(struct notify_buffer *buffer, enum object_kind kind, uint32_t object) {
  char text[GUID_TEXT];
  append_utf16(buffer, id_of_object(kind, object, text));
}

/* CLUSTER_MEMBERSHIP_INFO as the SDK declares it.  Nodes without quorum are no members. */
static void append_membership(struct notify_buffer *buffer, uint64_t members) {
  append_number(buffer, members != 0, sizeof(BOOL));
  append_number(buffer, node_set_count(members), sizeof(DWORD));
  for (uint32_t node = 0; node < NODES_MAX; node++)
    if (node_set_has(members, node))
      append_number(buffer, node + 1, 1);
}

static void append_preferred_owners(struct notify_buffer *buffer, uint32_t index) {
  const struct group *group = cluster_group(clusapi_cluster(), index);
  for (uint32_t i = 0; placement_preferred(group, i) != CLUSTER_NONE; i++)
    append_id(buffer, OBJECT_NODE, placement_preferred(group, i));
  append_utf16(buffer, "");
}

static void append_possible_owners(struct notify_buffer *buffer, uint32_t resource) {
  const struct cluster *cluster = clusapi_cluster();
  uint64_t nodes = cluster_resource(cluster, resource)->possible_owners & nodes_in_cluster(cluster);
  for (uint32_t node = 0; node < NODES_MAX; node++)
    if (node_set_has(nodes, node))
      append_id(buffer, OBJECT_NODE, node);
  append_utf16(buffer, "");
}

static void append_dependents(struct notify_buffer *buffer, uint32_t index) {
  const struct cluster *cluster = clusapi_cluster();
  const struct resource *resource = cluster_resource(cluster, index);
  const struct group *group = cluster_group(cluster, resource->group);
  for (uint32_t i = 0; !resource->deleted && i < group->resource_count; i++)
    if (member_set_has(dependency_dependents(cluster, index), i))
      append_id(buffer, OBJECT_RESOURCE, group->resources[i]);
  append_utf16(buffer, "");
}

static void append_dependencies(struct notify_buffer *buffer, uint32_t resource) {
  static char text[DEPENDENCY_TEXT_MAX];
  bool has_text = !cluster_resource(clusapi_cluster(), resource)->deleted &&
                  dependency_text(clusapi_cluster(), resource, text, sizeof text);
  append_utf16(buffer, has_text ? text : "");
}

size_t notify_fields_buffer(const struct notify_indication *indication, uint8_t *out, size_t room) {
  const struct notification *told = &indication->notification;
  struct notify_buffer buffer = {out, room, 0};
  if (!is_change_of_object(indication))
    return 0;
  switch (told->id) {
  case NOTIFICATION_RESOURCE_PRIVATE:
  case NOTIFICATION_TYPE_PRIVATE: /* the client has to ask what has changed */
    break;
  case NOTIFICATION_GROUP_ADDED:
    append_number(&buffer, cluster_group(clusapi_cluster(), told->object)->type, sizeof(DWORD));
    break;
  case NOTIFICATION_NODE_ADDED:
    append_number(&buffer, earlier_state_of_new_node(moment_of_change(indication), told->object),
                  sizeof(DWORD));
    break;
  case NOTIFICATION_NODE_DELETED:
    append_number(&buffer, ClusterNodeDown, sizeof(DWORD));
    break;
  case NOTIFICATION_MEMBERSHIP:
    append_membership(&buffer, earlier_members(moment_of_change(indication)));
    break;
  case NOTIFICATION_GROUP_OWNER:
    append_id(&buffer, OBJECT_NODE, told->parent);
    break;
  case NOTIFICATION_NODE_GAINED:
  case NOTIFICATION_NODE_LOST:
  case NOTIFICATION_RESOURCE_ADDED:
  case NOTIFICATION_RESOURCE_OWNER_GROUP:
  case NOTIFICATION_RESOURCE_DELETED:
    append_id(&buffer, OBJECT_GROUP, group_concerned(indication));
    break;
  case NOTIFICATION_GROUP_GAINED:
  case NOTIFICATION_GROUP_LOST:
    append_id(&buffer, OBJECT_RESOURCE, told->object);
    break;
  case NOTIFICATION_GROUP_PREFERRED:
    append_preferred_owners(&buffer, told->object);
    break;
  case NOTIFICATION_RESOURCE_POSSIBLE:
    append_possible_owners(&buffer, told->object);
    break;
  case NOTIFICATION_RESOURCE_DEPENDENTS:
    append_dependents(&buffer, told->object);
    break;
  case NOTIFICATION_RESOURCE_DEPENDENCIES:
    append_dependencies(&buffer, told->object);
    break;
  default: /* a state, a list of the changed property, or nothing */
    return notification_payload(clusapi_cluster(), told, out, room);
  }
  return buffer.size;
}
