#include "model/reports/notification.h"
#include "model/nodes/membership.h"
#include "model/nodes/network_state.h"
#include "model/nodes/node.h"
#include "model/properties/registry.h"
#include "model/resources/resource_types.h"
#include <string.h>

static const struct {
  enum object_kind subject;
  uint32_t v1, type, filter;
  const char *v1_name, *v2_name;
} rows[NOTIFICATION_COUNT] = {
#define NOTIFICATION(row, id, subject, v1, type, filter, v1_name, v2_name)                         \
  [row] = {OBJECT_##subject, v1, type, filter, v1_name, v2_name},
#include "model/reports/notification.def"
#undef NOTIFICATION
};

enum object_kind notification_subject(enum notification_id id) {
  assert((unsigned)id < NOTIFICATION_COUNT);
  return rows[id].subject;
}

uint32_t notification_v1(enum notification_id id) {
  assert((unsigned)id < NOTIFICATION_COUNT);
  return rows[id].v1;
}

uint32_t notification_type(enum notification_id id) {
  assert((unsigned)id < NOTIFICATION_COUNT);
  return rows[id].type;
}

uint32_t notification_filter(enum notification_id id) {
  assert((unsigned)id < NOTIFICATION_COUNT);
  return rows[id].filter;
}

const char *notification_v1_name(enum notification_id id) {
  assert((unsigned)id < NOTIFICATION_COUNT);
  return rows[id].v1_name;
}

const char *notification_v2_name(enum notification_id id) {
  assert((unsigned)id < NOTIFICATION_COUNT);
  return rows[id].v2_name;
}

_Static_assert(NOTIFICATION_COUNT < UINT8_MAX, "one more than any fits into a byte");

const char *notification_object_name(const struct cluster *cluster,
                                     const struct notification *notification,
                                     char room[NAME_BYTES_MAX]) {
  if (notification->id == NOTIFICATION_TYPE_PROPERTY ||
      notification->id == NOTIFICATION_TYPE_PRIVATE)
    return cluster_type_name(cluster, notification->parent);
  const char *name =
      cluster_name(cluster, notification_subject(notification->id), notification->object);
  const char *mark =
      notification->id == NOTIFICATION_REGISTRY_VALUE ? strstr(name, REGISTRY_VALUE_MARK) : NULL;
  if (mark == NULL)
    return name;
  memcpy(room, name, (size_t)(mark - name));
  room[mark - name] = '\0';
  return room;
}

/* --- what a step tells --- */

struct collector {
  const struct cluster *cluster;
  struct notification *out;
  uint32_t count, most;
};

static void add(struct collector *collector, struct notification notification) {
  if (collector->count < collector->most)
    collector->out[collector->count++] = notification;
}

static void tell(struct collector *collector, enum notification_id id,
                 const struct change *change) {
  add(collector, (struct notification){.id = id,
                                       .object = change->subject,
                                       .parent = CLUSTER_NONE,
                                       .property = change->property,
                                       .which = change->which,
                                       .value = change->after});
}

/* NTF-018, NTF-013: the new owner, and not the old one, beside the group. */
static void tell_owner(struct collector *collector, const struct change *change) {
  struct notification owner = {.id = NOTIFICATION_GROUP_OWNER,
                               .object = change->subject,
                               .parent = (uint32_t)change->after,
                               .property = change->property,
                               .value = change->after};
  add(collector, owner);
  owner.parent = change->subject;
  owner.id = NOTIFICATION_NODE_LOST;
  owner.object = (uint32_t)change->before;
  add(collector, owner);
  owner.id = NOTIFICATION_NODE_GAINED;
  owner.object = (uint32_t)change->after;
  add(collector, owner);
}

static bool is_member(uint64_t state) {
  return state == NODE_UP || state == NODE_PAUSED;
}

/* A node that is paused or resumed stays a member. */
static void tell_node_state(struct collector *collector, const struct change *change) {
  if (change->after != NODE_NONE) /* that it was deleted says it */
    tell(collector, NOTIFICATION_NODE_STATE, change);
  if (is_member(change->before) != is_member(change->after))
    tell(collector, NOTIFICATION_MEMBERSHIP, change);
}

/* Both are flags of one property. */
static void tell_node_status(struct collector *collector, const struct change *change) {
  struct change status = *change;
  status.after = membership_status_information(collector->cluster, change->subject);
  tell(collector, NOTIFICATION_NODE_PROPERTY, &status);
}

static void tell_resource_state(struct collector *collector, const struct change *change) {
  tell(collector, NOTIFICATION_RESOURCE_STATE, change);
  if (change->after == RESOURCE_ONLINE || change->after == RESOURCE_OFFLINE ||
      change->after == RESOURCE_FAILED)
    tell(collector, NOTIFICATION_RESOURCE_TERMINAL, change);
}

static void tell_of(struct collector *collector, enum notification_id id, uint32_t object,
                    uint32_t parent) {
  add(collector, (struct notification){
                     .id = id, .object = object, .parent = parent, .property = PROPERTY_COUNT});
}

/* As when a resource is added (NTF-010): the resource, and the group beside it. */
static void tell_group_of_resource(struct collector *collector, const struct change *change) {
  const struct {
    enum notification_id id, members;
    uint32_t group;
  } told[] = {
      {NOTIFICATION_GROUP_LOST, NOTIFICATION_GROUP_MEMBERS, (uint32_t)change->before},
      {NOTIFICATION_GROUP_GAINED, NOTIFICATION_GROUP_MEMBERS, (uint32_t)change->after},
  };
  struct notification notification = {.id = NOTIFICATION_RESOURCE_OWNER_GROUP,
                                      .object = change->subject,
                                      .parent = (uint32_t)change->after,
                                      .property = PROPERTY_COUNT};
  add(collector, notification);
  for (int i = 0; i < 2; i++) {
    notification.id = told[i].id;
    notification.parent = told[i].group;
    add(collector, notification);
    tell_of(collector, told[i].members, told[i].group, CLUSTER_NONE);
  }
}

static void tell_dependencies(struct collector *collector, const struct change *change) {
  uint32_t group = cluster_resource(collector->cluster, change->subject)->group;
  const struct group *members = cluster_group(collector->cluster, group);
  uint64_t concerned = change->before ^ change->after;
  tell(collector, NOTIFICATION_RESOURCE_DEPENDENCIES, change);
  /* The change has one word of the set of providers, and does not say which one. */
  for (uint32_t i = 0; i < members->resource_count; i++)
    if (((concerned >> i % 64) & 1) != 0)
      add(collector, (struct notification){.id = NOTIFICATION_RESOURCE_DEPENDENTS,
                                           .object = members->resources[i],
                                           .parent = CLUSTER_NONE,
                                           .property = change->property});
}

/* NTF-017: a machine's properties are its resource's, told by the node it runs on: what a host does
 * that is gone is found out later. */
static void tell_machine(struct collector *collector, const struct change *change) {
  const struct vm *vm = cluster_vm(collector->cluster, change->subject);
  uint32_t resource = vm->resource;
  struct change of_resource = *change;
  of_resource.subject = resource;
  if (resource != CLUSTER_NONE && node_answers(collector->cluster, vm->host))
    tell(collector, NOTIFICATION_RESOURCE_PRIVATE, &of_resource);
}

/* The properties of a type, which has no place of its own. */
static void tell_type(struct collector *collector, enum notification_id id,
                      const struct change *change) {
  add(collector, (struct notification){.id = id,
                                       .parent = change->subject,
                                       .property = change->property,
                                       .which = change->which,
                                       .value = change->after});
}

/* Changes that are told as they are: 1 + the notification. */
static const uint8_t plain[PROPERTY_COUNT] = {
    [PROPERTY_NODE_DRAIN_STATUS] = 1 + NOTIFICATION_NODE_PROPERTY,
    [PROPERTY_NODE_COMMON] = 1 + NOTIFICATION_NODE_COMMON,
    [PROPERTY_NODE_PRIVATE] = 1 + NOTIFICATION_NODE_PRIVATE,
    [PROPERTY_NETWORK_STATE] = 1 + NOTIFICATION_NETWORK_STATE,
    [PROPERTY_NETWORK_COMMON] = 1 + NOTIFICATION_NETWORK_PROPERTY,
    [PROPERTY_NETWORK_PRIVATE] = 1 + NOTIFICATION_NETWORK_PRIVATE,
    [PROPERTY_GROUP_STATE] = 1 + NOTIFICATION_GROUP_STATE,
    [PROPERTY_GROUP_STATUS_INFORMATION] = 1 + NOTIFICATION_GROUP_PROPERTY,
    [PROPERTY_GROUP_COMMON] = 1 + NOTIFICATION_GROUP_PROPERTY,
    [PROPERTY_GROUP_PRIVATE] = 1 + NOTIFICATION_GROUP_PRIVATE,
    [PROPERTY_GROUP_PREFERRED_OWNERS] = 1 + NOTIFICATION_GROUP_PREFERRED,
    [PROPERTY_RESOURCE_COMMON] = 1 + NOTIFICATION_RESOURCE_PROPERTY,
    [PROPERTY_RESOURCE_PRIVATE] = 1 + NOTIFICATION_RESOURCE_PRIVATE,
    [PROPERTY_RESOURCE_MAINTENANCE] = 1 + NOTIFICATION_RESOURCE_PRIVATE,
    [PROPERTY_RESOURCE_POSSIBLE_OWNERS] = 1 + NOTIFICATION_RESOURCE_POSSIBLE,
    [PROPERTY_CLUSTER_COMMON] = 1 + NOTIFICATION_CLUSTER_PROPERTY,
    [PROPERTY_CLUSTER_PRIVATE] = 1 + NOTIFICATION_CLUSTER_PRIVATE,
};

static void tell_change(struct collector *collector, const struct change *change) {
  if (plain[change->property] != 0)
    tell(collector, (enum notification_id)(plain[change->property] - 1), change);
  switch (change->property) {
  case PROPERTY_NODE_STATE:
    tell_node_state(collector, change);
    return;
  case PROPERTY_NODE_ISOLATED:
    if (!cluster_node(collector->cluster, change->subject)->quarantined) /* else it does not show */
      tell_node_status(collector, change);
    return;
  case PROPERTY_NODE_QUARANTINED:
    tell_node_status(collector, change);
    return;
  case PROPERTY_NETWORK_LINK_STATE:
    if (network_state(collector->cluster, change->subject) == change->after)
      tell(collector, NOTIFICATION_NETWORK_STATE, change);
    return;
  case PROPERTY_GROUP_OWNER:
    tell_owner(collector, change);
    return;
  case PROPERTY_RESOURCE_GROUP:
    tell_group_of_resource(collector, change);
    return;
  case PROPERTY_RESOURCE_STATE:
    tell_resource_state(collector, change);
    return;
  case PROPERTY_RESOURCE_DEPENDENCIES:
    tell_dependencies(collector, change);
    return;
  case PROPERTY_TYPE_COMMON:
    tell_type(collector, NOTIFICATION_TYPE_PROPERTY, change);
    return;
  case PROPERTY_TYPE_PRIVATE:
    tell_type(collector, NOTIFICATION_TYPE_PRIVATE, change);
    return;
  case PROPERTY_VM_STATE:
  case PROPERTY_MIGRATION_STATE:
  case PROPERTY_MIGRATION_PROGRESS:
  case PROPERTY_MIGRATION_FAILURE_REASON:
  case PROPERTY_VM_OFFLINE_ACTION:
  case PROPERTY_VM_SHUTDOWN_ACTION:
    tell_machine(collector, change);
    return;
  default:
    return;
  }
}

/* A key is the last thing that goes with it, a type the first that comes. */
static void tell_registry(struct collector *collector, const struct event *event,
                          const struct effects *effects) {
  if (effects->change_count > 0)
    tell_of(collector,
            event->value <= REGISTRY_DELETE_KEY ? NOTIFICATION_REGISTRY_NAME
                                                : NOTIFICATION_REGISTRY_VALUE,
            effects->changes[effects->change_count - 1].subject, CLUSTER_NONE);
}

static void tell_event(struct collector *collector, const struct event *event,
                       const struct effects *effects) {
  switch (event->kind) {
  case EVENT_ADD_NODE:
    tell_of(collector, NOTIFICATION_NODE_ADDED, event->subject, CLUSTER_NONE);
    return;
  case EVENT_NODE_EVICTED:
    tell_of(collector, NOTIFICATION_NODE_DELETED, event->subject, CLUSTER_NONE);
    return;
  case EVENT_RENAME_CLUSTER:
    tell_of(collector, NOTIFICATION_CLUSTER_RENAME, 0, CLUSTER_NONE);
    return;
  case EVENT_CREATE_GROUP:
    tell_of(collector, NOTIFICATION_GROUP_ADDED, effects->created, CLUSTER_NONE);
    return;
  case EVENT_DELETE_GROUP:
    tell_of(collector, NOTIFICATION_GROUP_DELETED, event->subject, CLUSTER_NONE);
    return;
  case EVENT_CREATE_RESOURCE: /* NTF-010 */
    tell_of(collector, NOTIFICATION_RESOURCE_ADDED, effects->created, event->subject);
    tell_of(collector, NOTIFICATION_GROUP_MEMBERS, event->subject, CLUSTER_NONE);
    return;
  case EVENT_DELETE_RESOURCE:
    tell_of(collector, NOTIFICATION_RESOURCE_DELETED, event->subject, CLUSTER_NONE);
    tell_of(collector, NOTIFICATION_GROUP_MEMBERS,
            cluster_resource(collector->cluster, event->subject)->group, CLUSTER_NONE);
    return;
  case EVENT_REGISTER_RESOURCE_TYPE:
    tell_of(collector, NOTIFICATION_TYPE_ADDED, effects->changes[0].subject, CLUSTER_NONE);
    return;
  case EVENT_DELETE_RESOURCE_TYPE:
    if (!cluster_type_exists(collector->cluster, event->argument)) /* it can take several steps */
      tell_of(collector, NOTIFICATION_TYPE_DELETED,
              effects->changes[effects->change_count - 1].subject, CLUSTER_NONE);
    return;
  case EVENT_WRITE_REGISTRY:
    tell_registry(collector, event, effects);
    return;
  default:
    return;
  }
}

uint32_t notification_of_step(const struct cluster *cluster, const struct event *event,
                              const struct effects *effects, struct notification *out,
                              uint32_t most) {
  struct collector collector = {.cluster = cluster, .out = out, .most = most};
  assert(out != NULL && effects->change_count <= CHANGES_MAX);
  tell_event(&collector, event, effects);
  for (uint32_t i = 0; i < effects->change_count; i++)
    tell_change(&collector, &effects->changes[i]);
  return collector.count;
}
