#include "sim/clusapi/registry_notifications.h"
#include "sim/clusapi/registry_view.h"
#include <stdio.h>
#include <string.h>

/* The change to the object's registry key. Returns false if the key is unaffected. */
static bool change_of_object(const struct notification *notification, DWORD *change,
                             struct property_holder *holder) {
  static const struct {
    enum notification_id id;
    enum control_object object;
    DWORD change;
  } rows[] = {
      {NOTIFICATION_NODE_ADDED, CONTROL_OBJECT_NODE, CLUSTER_CHANGE_REGISTRY_NAME},
      {NOTIFICATION_NODE_DELETED, CONTROL_OBJECT_NODE, CLUSTER_CHANGE_REGISTRY_NAME},
      {NOTIFICATION_GROUP_ADDED, CONTROL_OBJECT_GROUP, CLUSTER_CHANGE_REGISTRY_NAME},
      {NOTIFICATION_GROUP_DELETED, CONTROL_OBJECT_GROUP, CLUSTER_CHANGE_REGISTRY_NAME},
      {NOTIFICATION_GROUP_MEMBERS, CONTROL_OBJECT_GROUP, CLUSTER_CHANGE_REGISTRY_VALUE},
      {NOTIFICATION_RESOURCE_ADDED, CONTROL_OBJECT_RESOURCE, CLUSTER_CHANGE_REGISTRY_NAME},
      {NOTIFICATION_RESOURCE_DELETED, CONTROL_OBJECT_RESOURCE, CLUSTER_CHANGE_REGISTRY_NAME},
      {NOTIFICATION_CLUSTER_RENAME, CONTROL_OBJECT_CLUSTER, CLUSTER_CHANGE_REGISTRY_VALUE},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    if (rows[i].id == notification->id) {
      *change = rows[i].change;
      *holder = (struct property_holder){rows[i].object, notification->object};
      return true;
    }
  return false;
}

bool registry_told_by(const struct notification *notification, struct registry_told *told) {
  struct property_holder holder;
  bool is_private = false;
  char room[NAME_BYTES_MAX];
  const char *name = notification_object_name(clusapi_cluster(), notification, room);
  told->change = CLUSTER_CHANGE_REGISTRY_NAME;
  switch (notification->id) {
  case NOTIFICATION_REGISTRY_VALUE:
    told->change = CLUSTER_CHANGE_REGISTRY_VALUE;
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
  if (!change_of_object(notification, &told->change, &holder)) {
    if (!notification_holder(notification, &holder, &is_private) ||
        (is_private && holder.object == CONTROL_OBJECT_CLUSTER)) /* which has no key for them */
      return false;
    told->change = CLUSTER_CHANGE_REGISTRY_VALUE;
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
