#include "model/machines/requested_stop.h"
#include "model/machines/virtual_machine.h"
#include "model/resources/resource.h"

/* Returns 1 + the action that the request has for this resource, or 0 if it has none. */
static uint32_t action_for(const struct cluster *cluster, const struct event *request,
                           uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  uint64_t asked = request->value >> 32;
  bool applies = resource->type == TYPE_VIRTUAL_MACHINE && !resource_is_down(resource->state) &&
                 asked <= 1 + OFFLINE_SHUT_DOWN_FORCED;
  return applies ? (uint32_t)asked : 0;
}

bool requested_stop_is_possible(const struct cluster *cluster, const struct event *request,
                                uint32_t resource) {
  uint32_t asked = action_for(cluster, request, resource);
  if (asked == 0)
    return resource_can_stop(cluster, resource);
  return virtual_machine_can_go_offline(cluster, cluster_resource(cluster, resource)->vm, asked);
}

bool requested_stop_takes_time(const struct cluster *cluster, const struct event *request,
                               uint32_t resource) {
  uint32_t asked = action_for(cluster, request, resource);
  return asked == 0 ? resource_takes_time(cluster, resource, false) : asked != 1 + OFFLINE_TURN_OFF;
}

static void set_action(struct cluster *cluster, uint32_t index, uint32_t asked,
                       struct effects *effects) {
  struct group *group = cluster_group(cluster, index);
  effects_change(effects, PROPERTY_GROUP_OFFLINE_ASKED, index, group->offline_asked, asked);
  group->offline_asked = asked;
}

void requested_stop_remember(struct cluster *cluster, const struct event *request,
                             uint32_t resource, struct effects *effects) {
  uint32_t asked = action_for(cluster, request, resource);
  if (asked != 0)
    set_action(cluster, cluster_resource(cluster, resource)->group, asked, effects);
}

void requested_stop_forget(struct cluster *cluster, uint32_t group, struct effects *effects) {
  if (cluster_group(cluster, group)->moving_to == CLUSTER_NONE) /* a move drops its own action */
    set_action(cluster, group, 0, effects);
}
