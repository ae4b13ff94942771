#include "model/reports/missed_nodes.h"
#include "model/nodes/link.h"
#include "model/nodes/node.h"
#include "model/state/node_set.h"

uint64_t missed_nodes_losers(const struct effects *effects) {
  uint64_t losers = 0;
  for (uint32_t i = 0; i < effects->change_count; i++) /* no side has quorum */
    if (effects->changes[i].property == PROPERTY_NODE_SERVICE)
      losers |= node_set_of(effects->changes[i].subject);
  for (uint32_t i = 0; i < effects->follow_up_count; i++) /* another side has it */
    if (effects->follow_ups[i].kind == EVENT_SIDE_LOST)
      losers |= node_set_of(effects->follow_ups[i].subject) | effects->follow_ups[i].value;
  return losers;
}

uint64_t missed_nodes_writers(const struct cluster *cluster, const struct event *event,
                              uint64_t losers, uint32_t node) {
  if (event->kind == EVENT_NODE_LOST && event->subject == node)
    return losers;
  if (!node_set_has(node_set_members(cluster), node))
    return 0;
  bool sent_heartbeats = node_set_has(losers, node) || node_answers(cluster, node) ||
                         cluster_host(cluster, node)->hung;
  return sent_heartbeats ? losers & ~link_heard_by(cluster, node) : losers;
}
