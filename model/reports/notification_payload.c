/* Builds the data buffer that GetClusterNotifyV2 returns with a notification. */
#include "model/control/object_property.h"
#include "model/nodes/network_state.h"
#include "model/reports/notification.h"
#include "model/resources/resource_types.h"

static size_t put_state(uint32_t state, uint8_t *out, size_t room) {
  for (size_t i = 0; i < 4 && room >= 4; i++)
    out[i] = (uint8_t)(state >> (8 * i));
  return 4;
}

/* Common and private properties, by what changed. */
static const struct {
  enum property property;
  enum control_object object;
  bool is_private;
} of_objects[] = {
    {PROPERTY_CLUSTER_COMMON, CONTROL_OBJECT_CLUSTER, false},
    {PROPERTY_CLUSTER_PRIVATE, CONTROL_OBJECT_CLUSTER, true},
    {PROPERTY_NODE_COMMON, CONTROL_OBJECT_NODE, false},
    {PROPERTY_NODE_PRIVATE, CONTROL_OBJECT_NODE, true},
    {PROPERTY_NETWORK_COMMON, CONTROL_OBJECT_NETWORK, false},
    {PROPERTY_NETWORK_PRIVATE, CONTROL_OBJECT_NETWORK, true},
    {PROPERTY_GROUP_COMMON, CONTROL_OBJECT_GROUP, false},
    {PROPERTY_GROUP_PRIVATE, CONTROL_OBJECT_GROUP, true},
    {PROPERTY_RESOURCE_COMMON, CONTROL_OBJECT_RESOURCE, false},
    {PROPERTY_RESOURCE_PRIVATE, CONTROL_OBJECT_RESOURCE, true},
    {PROPERTY_TYPE_COMMON, CONTROL_OBJECT_RESOURCE_TYPE, false},
    {PROPERTY_TYPE_PRIVATE, CONTROL_OBJECT_RESOURCE_TYPE, true},
};

bool notification_holder(const struct notification *notification, struct property_holder *holder,
                         bool *is_private) {
  for (size_t i = 0; i < sizeof of_objects / sizeof of_objects[0]; i++)
    if (of_objects[i].property == notification->property) {
      holder->object = of_objects[i].object;
      *is_private = of_objects[i].is_private;
      holder->index = holder->object == CONTROL_OBJECT_RESOURCE_TYPE ? notification->parent
                                                                     : notification->object;
      return true;
    }
  return false;
}

bool notification_is_sound(const struct cluster *cluster, const struct notification *notification) {
  struct property_holder holder;
  bool is_private = false;
  return !notification_holder(notification, &holder, &is_private) ||
         (property_which_exists(cluster, notification->which) &&
          (holder.object != CONTROL_OBJECT_RESOURCE_TYPE || resource_type_is_number(holder.index)));
}

const char *notification_property_name(const struct cluster *cluster,
                                       const struct notification *notification) {
  struct property_holder holder;
  bool is_private = false;
  switch (notification->property) {
  case PROPERTY_GROUP_STATUS_INFORMATION:
  case PROPERTY_NODE_ISOLATED:
  case PROPERTY_NODE_QUARANTINED:
    return "StatusInformation";
  case PROPERTY_NODE_DRAIN_STATUS:
    return "NodeDrainStatus";
  default:
    break;
  }
  if (!notification_holder(notification, &holder, &is_private))
    return property_name(notification->property);
  return property_which_is_row(notification->which)
             ? property_schema_at(property_which_row(notification->which))->name
             : cluster_name(cluster, OBJECT_PROPERTY, property_which_slot(notification->which));
}

/* Writes the changed property. A user-defined property that was deleted since has no value. */
static void put_property(const struct cluster *cluster, const struct notification *notification,
                         struct property_holder holder, struct property_writer *writer) {
  const char *name = notification_property_name(cluster, notification);
  struct property_value value = {0};
  if (property_which_is_row(notification->which)) {
    property_value_of_row(&(struct property_reader){.cluster = cluster, .holder = holder},
                          property_schema_at(property_which_row(notification->which)), &value);
  } else {
    const struct stored_property *stored =
        cluster_property(cluster, property_which_slot(notification->which));
    value.syntax = stored->syntax;
    value.size = stored->size;
    value.data = stored->value;
  }
  if (value.syntax == PROPERTY_SYNTAX_DWORD)
    property_writer_dword(writer, name, (uint32_t)notification->value);
  else if (value.syntax == PROPERTY_SYNTAX_ULARGE_INTEGER)
    property_writer_ularge_integer(writer, name, notification->value);
  else if (value.syntax != 0)
    property_writer_value(writer, name, value.syntax, value.data, value.size);
}

size_t notification_payload(const struct cluster *cluster, const struct notification *notification,
                            uint8_t *out, size_t room) {
  struct property_writer writer = property_writer_begin(out, room);
  struct property_holder holder;
  bool is_private = false;
  if (notification->property == PROPERTY_COUNT) /* an object came or went */
    return 0;
  const char *name = notification_property_name(cluster, notification);
  switch (notification->property) {
  case PROPERTY_NETWORK_STATE:
    return put_state(notification->value != 0 ? NETWORK_UP : NETWORK_DOWN, out, room);
  case PROPERTY_NODE_STATE:
  case PROPERTY_NETWORK_LINK_STATE:
  case PROPERTY_GROUP_STATE:
  case PROPERTY_RESOURCE_STATE:
    return put_state((uint32_t)notification->value, out, room);
  case PROPERTY_GROUP_STATUS_INFORMATION:
    property_writer_ularge_integer(&writer, name, notification->value);
    break;
  case PROPERTY_NODE_DRAIN_STATUS:
  case PROPERTY_NODE_ISOLATED:
  case PROPERTY_NODE_QUARANTINED:
  case PROPERTY_VM_STATE:
  case PROPERTY_MIGRATION_STATE:
  case PROPERTY_MIGRATION_PROGRESS:
  case PROPERTY_MIGRATION_FAILURE_REASON:
  case PROPERTY_VM_OFFLINE_ACTION:
  case PROPERTY_VM_SHUTDOWN_ACTION:
    property_writer_dword(&writer, name, (uint32_t)notification->value);
    break;
  default:
    if (!notification_holder(notification, &holder, &is_private))
      return 0;
    put_property(cluster, notification, holder, &writer);
  }
  (void)property_writer_end(&writer);
  return writer.needed;
}
