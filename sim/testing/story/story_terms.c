#include "sim/testing/story/story_terms.h"
#include "model/groups/group.h"
#include "model/nodes/node.h"
#include "model/quorum/quorum.h"
#include "model/state/node_set.h"
#include "sim/training/dashboard/quorum_summary.h"

const char *story_term_of_event(const struct cluster *cluster, const struct logged *entry) {
  if (entry->id == LOG_ID_UNMONITORED)
    return "Unmonitored: the cluster does not know whether the VM runs, and leaves it alone.";
  if (event_log_subject(entry->id) != OBJECT_GROUP)
    return NULL;
  if (cluster_group(cluster, entry->subject)->type == GROUP_TYPE_CORE_CLUSTER)
    return "This role holds the cluster's own name, address and witness. It has no VM.";
  if (cluster_group(cluster, entry->subject)->type == GROUP_TYPE_STORAGE_POOL)
    return "This role holds the storage pool. Windows names it with a GUID.";
  return NULL;
}

const char *story_term_of_quorum(const struct cluster *cluster) {
  struct quorum_summary summary = quorum_summary_of(cluster);
  if (!quorum_is_enforced(cluster) || summary.nodes == 0 || cluster->forced)
    return NULL;
  if (cluster->quorum_lost)
    return "Without a majority of the votes, the cluster starts, moves and fails over nothing. It "
           "starts again when enough voters are back, or with Start-ClusterNode -ForceQuorum.";
  uint64_t without_vote = quorum_weighted_nodes(cluster) & ~summary.votes.nodes;
  if ((without_vote & summary.nodes) != 0)
    return "Dynamic quorum has taken the vote of a running node, so that there can be no tie.";
  if (without_vote != 0)
    return "Dynamic quorum has taken the votes of the nodes that are down.";
  return NULL;
}

const char *story_term_of_node(const struct cluster *cluster, uint32_t node) {
  const struct node *own = cluster_node(cluster, node);
  if (node_set_has(cluster->elsewhere, node))
    return "A forced start has split the cluster into sides that run independently. States are "
           "those that the main side sees.";
  if (!cluster_host(cluster, node)->powered && own->state == NODE_UP && !cluster->quorum_lost)
    return "The other nodes find out only when they have missed enough of its heartbeats.";
  if (own->state == NODE_PAUSED && own->drain == DRAIN_IN_PROGRESS)
    return "A paused node gets no new roles. The drain moves its roles to other nodes.";
  if (own->state == NODE_PAUSED && own->drain == DRAIN_FAILED)
    return "The roles that could not move stay on the node, and the node stays paused. Remove "
           "the cause and drain it again, or use Resume-ClusterNode.";
  return NULL;
}
