#include "sim/clusapi/registry_notifications.h"
#include "model/properties/registry.h"
#include "sim/clusapi/registry_view.h"
#include <stdio.h>
#include <string.h>

/* The change to the object's registry key. Returns false if the key is unaffected. */
static bool change_of_object(const struct notification *notification, struct registry_told *told,
                             struct property_holder *holder) {
  static const struct {
    enum notification_id id;
    enum control_object object;
    const char *value; /* "": the key is created or deleted */
  } rows[] = {
      {NOTIFICATION_NODE_ADDED, CONTROL_OBJECT_NODE, ""},
      {NOTIFICATION_NODE_DELETED, CONTROL_OBJECT_NODE, ""},
      {NOTIFICATION_GROUP_ADDED, CONTROL_OBJECT_GROUP, ""},
      {NOTIFICATION_GROUP_DELETED, CONTROL_OBJECT_GROUP, ""},
      {NOTIFICATION_GROUP_MEMBERS, CONTROL_OBJECT_GROUP, "Contains"},
      {NOTIFICATION_RESOURCE_ADDED, CONTROL_OBJECT_RESOURCE, ""},
      {NOTIFICATION_RESOURCE_DELETED, CONTROL_OBJECT_RESOURCE, ""},
      {NOTIFICATION_CLUSTER_RENAME, CONTROL_OBJECT_CLUSTER, "ClusterName"},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    if (rows[i].id == notification->id) {
      told->value = rows[i].value;
      told->change =
          *told->value == '\0' ? CLUSTER_CHANGE_REGISTRY_NAME : CLUSTER_CHANGE_REGISTRY_VALUE;
      *holder = (struct property_holder){rows[i].object, notification->object};
      return true;
    }
  return false;
}

/* A value is stored under the path of its key, a mark, and its own name. */
static const char *name_of_stored_value(uint32_t place) {
  const char *mark =
      strstr(cluster_name(clusapi_cluster(), OBJECT_PROPERTY, place), REGISTRY_VALUE_MARK);
  return mark == NULL ? "" : mark + strlen(REGISTRY_VALUE_MARK);
}

bool registry_told_by(const struct notification *notification, struct registry_told *told) {
  struct property_holder holder;
  bool is_private = false;
  char room[NAME_BYTES_MAX];
  const char *name = notification_object_name(clusapi_cluster(), notification, room);
  told->change = CLUSTER_CHANGE_REGISTRY_NAME;
  told->value = "";
  switch (notification->id) {
  case NOTIFICATION_REGISTRY_VALUE:
    told->change = CLUSTER_CHANGE_REGISTRY_VALUE;
    told->value = name_of_stored_value(notification->object);
    (void)snprintf(told->path, sizeof told->path, "%s", name);
    return true;
  case NOTIFICATION_REGISTRY_NAME:
    (void)snprintf(told->path, sizeof told->path, "%s", name);
    return true;
  case NOTIFICATION_TYPE_ADDED:
  case NOTIFICATION_TYPE_DELETED:
    (void)snprintf(told->path, sizeof told->path, "ResourceTypes\\%.300s", name);
    return true;
  default:
    break;
  }
  if (!change_of_object(notification, told, &holder)) {
    if (!notification_holder(notification, &holder, &is_private) ||
        (is_private && holder.object == CONTROL_OBJECT_CLUSTER)) /* which has no key for them */
      return false;
    told->change = CLUSTER_CHANGE_REGISTRY_VALUE;
    told->value = notification_property_name(clusapi_cluster(), notification);
  }
  registry_path_of(holder, told->path);
  if (is_private)
    (void)snprintf(told->path + strlen(told->path), sizeof "\\Parameters", "\\Parameters");
  return true;
}

bool registry_heard_at(const char *key, bool subtree, const struct registry_told *told) {
  if (object_name_equal(told->path, key))
    return true;
  const char *below = registry_below(told->path, key);
  return below != NULL &&
         (subtree || (told->change == CLUSTER_CHANGE_REGISTRY_NAME && strchr(below, '\\') == NULL));
}
