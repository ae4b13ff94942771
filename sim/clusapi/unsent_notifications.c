#include "sim/clusapi/unsent_notifications.h"
#include "sim/requests/world_differences.h"

/* The flags of an object type that a port makes up itself, or that only widen a filter.  The type 0
 * is the first interface. */
static uint64_t flags_of_port(DWORD type) {
  static const uint32_t flags[CLUSTER_OBJECT_TYPE_FAULTDOMAIN + 1] = {
      [0] = CLUSTER_CHANGE_CLUSTER_RECONNECT | CLUSTER_CHANGE_CLUSTER_STATE |
            CLUSTER_CHANGE_REGISTRY_SUBTREE,
      [CLUSTER_OBJECT_TYPE_CLUSTER] = CLUSTER_CHANGE_CLUSTER_RECONNECT_V2 |
                                      CLUSTER_CHANGE_CLUSTER_STATE_V2 |
                                      CLUSTER_CHANGE_CLUSTER_LOST_NOTIFICATIONS_V2,
      [CLUSTER_OBJECT_TYPE_REGISTRY] = CLUSTER_CHANGE_REGISTRY_SUBTREE_V2};
  assert(type <= CLUSTER_OBJECT_TYPE_FAULTDOMAIN);
  return flags[type] | notify_handle_close(type);
}

static uint64_t flags_sent(DWORD type) {
  uint64_t flags = flags_of_port(type);
  for (enum notification_id id = 0; id < NOTIFICATION_COUNT; id++)
    if (type == 0)
      flags |= notification_v1(id);
    else if (notification_type(id) == type)
      flags |= notification_filter(id);
  return flags;
}

/* Whether the filter has its type's mask for everything.  Newer SDKs have added flags, so this is
 * the oldest mask.  The flags that only concern the client's library are optional. */
static bool has_whole_mask(const struct notify_filter *filter, uint64_t possible) {
  static const uint32_t masks[CLUSTER_OBJECT_TYPE_FAULTDOMAIN + 1] = {
      [0] = ~(uint32_t)CLUSTER_CHANGE_RESOURCE_TYPE_PROPERTY,
      [CLUSTER_OBJECT_TYPE_CLUSTER] = 0x7FF,
      [CLUSTER_OBJECT_TYPE_GROUP] = CLUSTER_CHANGE_GROUP_ALL_V2,
      [CLUSTER_OBJECT_TYPE_RESOURCE] = 0x3FF,
      [CLUSTER_OBJECT_TYPE_RESOURCE_TYPE] = 0x1F,
      [CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE] = CLUSTER_CHANGE_NETINTERFACE_ALL_V2,
      [CLUSTER_OBJECT_TYPE_NETWORK] = CLUSTER_CHANGE_NETWORK_ALL_V2,
      [CLUSTER_OBJECT_TYPE_NODE] = CLUSTER_CHANGE_NODE_ALL_V2,
      [CLUSTER_OBJECT_TYPE_REGISTRY] = CLUSTER_CHANGE_REGISTRY_ALL_V2,
      [CLUSTER_OBJECT_TYPE_SHARED_VOLUME] = CLUSTER_CHANGE_SHARED_VOLUME_ALL_V2,
      [NOTIFY_TYPE_UPGRADE] = CLUSTER_CHANGE_UPGRADE_ALL,
      [CLUSTER_OBJECT_TYPE_GROUPSET] = CLUSTER_CHANGE_GROUPSET_ALL_V2};
  uint64_t mask = masks[filter->type] != 0 ? masks[filter->type] : UINT32_MAX;
  if (filter->type == 0)
    mask &= possible;
  return (mask & ~flags_of_port(filter->type) & ~filter->bits) == 0;
}

/* The quorum and Spaceport have only the flag 1, and so had shared volumes at first.  That flag is
 * also their mask for everything, and counts as such beside another whole mask. */
static bool asks_for_everything(const struct notify_port *port, const struct notify_filter *filter,
                                uint64_t possible) {
  bool is_only_flag = filter->bits == 1 && filter->type >= CLUSTER_OBJECT_TYPE_QUORUM &&
                      filter->type <= NOTIFY_TYPE_SPACEPORT;
  for (uint32_t i = 0; is_only_flag && i < port->filter_count; i++)
    if (has_whole_mask(&port->filters[i], possible))
      return true;
  return has_whole_mask(filter, possible);
}

static bool meets_newer_type(struct world *world, DWORD type) {
  if (type == CLUSTER_OBJECT_TYPE_GROUPSET)
    return world_meet_newer(world, DIFFERENCE_NEWER_GROUP_SET_FILTER);
  return type == NOTIFY_TYPE_UPGRADE && world_meet_newer(world, DIFFERENCE_NEWER_UPGRADE_FILTER);
}

void unsent_notifications_meet(struct world *world, const struct notify_port *port, uint32_t first,
                               uint64_t possible) {
  for (uint32_t i = first; i < port->filter_count; i++) {
    const struct notify_filter *filter = &port->filters[i];
    if (!meets_newer_type(world, filter->type) && (filter->bits & ~flags_sent(filter->type)) != 0 &&
        !asks_for_everything(port, filter, possible))
      world_meet_difference(world, DIFFERENCE_UNSENT_NOTIFICATION);
  }
}
