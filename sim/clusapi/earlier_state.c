#include "sim/clusapi/earlier_state.h"
#include "model/state/node_set.h"

/* Advances `moment` to the next notification of this kind.  Returns false if there is none. */
static bool find_later_notice(struct earlier_moment *moment, enum notification_id id,
                              struct world_notice *notice) {
  uint64_t begin = 0, end = 0;
  world_notice_range(moment->world, &begin, &end);
  assert(moment->number >= begin);
  while (++moment->number < end) {
    *notice = world_notice(moment->world, moment->number);
    if (notice->notification.id == id && world_notice_reaches(notice, moment->server))
      return true;
  }
  return false;
}

static const struct cluster *side_of_moment(struct earlier_moment moment) {
  return world_view_of_host(moment.world, moment.server);
}

uint32_t earlier_owner_of_group(struct earlier_moment moment, uint32_t group) {
  struct world_notice notice;
  while (find_later_notice(&moment, NOTIFICATION_NODE_LOST, &notice))
    if (notice.notification.parent == group)
      return notice.notification.object;
  return cluster_group(side_of_moment(moment), group)->owner;
}

uint32_t earlier_group_of_resource(struct earlier_moment moment, uint32_t resource) {
  struct world_notice notice;
  while (find_later_notice(&moment, NOTIFICATION_GROUP_LOST, &notice))
    if (notice.notification.object == resource)
      return notice.notification.parent;
  return cluster_resource(side_of_moment(moment), resource)->group;
}

uint32_t earlier_state_of_new_node(struct earlier_moment moment, uint32_t node) {
  struct world_notice notice;
  while (find_later_notice(&moment, NOTIFICATION_NODE_STATE, &notice))
    if (notice.notification.object == node)
      return (uint32_t)notice.notification.value;
  return cluster_node(side_of_moment(moment), node)->state;
}

uint64_t earlier_members(struct earlier_moment moment) {
  uint64_t at = world_notice(moment.world, moment.number).at;
  uint64_t members = node_set_members(side_of_moment(moment));
  struct world_notice notice;
  /* Each of these notifications says that a node joined or left. */
  while (find_later_notice(&moment, NOTIFICATION_MEMBERSHIP, &notice))
    if (notice.at > at)
      members ^= node_set_of(notice.notification.object);
  return members;
}
