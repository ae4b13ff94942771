#ifndef MODEL_QUORUM_QUORUM_H
#define MODEL_QUORUM_QUORUM_H
/* Computes the current votes from the members, their weights and the functional level. While quorum
 * is lost or forced, returns the last votes (model/nodes/quorum_loss.h). */
#include "model/quorum/votes.h"
#include "model/state/cluster.h"

struct votes quorum_votes(const struct cluster *cluster);

/* The votes as they would be with the witness online. */
struct votes quorum_votes_with_witness(const struct cluster *cluster);

/* Those of these voters that are no longer members, and keep their vote (QRM-034). */
uint64_t quorum_absent_voters(const struct cluster *cluster, uint64_t voters);

/* Whether quorum applies: the switch "quorum" enables it, and the cluster has core groups. Clusters
 * from early databases have none, and so cannot have a witness. */
static inline bool quorum_is_enforced(const struct cluster *cluster) {
  return cluster->switches[SWITCH_QUORUM] == 0 && cluster->core_groups > 0;
}

/* The nodes whose NodeWeight is 1. */
uint64_t quorum_weighted_nodes(const struct cluster *cluster);

/* The host that the SharePath of a file share witness names; CLUSTER_NONE: no host of this world.
 */
uint32_t quorum_server_of(const struct cluster *cluster, uint32_t resource);

/* Whether the members have the majority of the last votes. */
bool quorum_is_regained(const struct cluster *cluster);

/* The advice shown when quorum is lost and a witness might have prevented it. */
#define QUORUM_WITHOUT_WITNESS                                                                     \
  "quorum was lost, and the cluster has no witness: Set-ClusterQuorum -FileShareWitness"           \
  " \\\\SERVER\\SHARE adds one"
bool quorum_lacks_witness(const struct cluster *cluster);

/* Whether the witness can be held: it has not failed, and nobody took it offline.  That includes
 * a witness on its way to another node. */
bool quorum_has_witness(const struct cluster *cluster);

/* DynamicWeight */
uint32_t quorum_weight_of_node(const struct cluster *cluster, uint32_t node);

/* Pass this as `node` to ask about the witness. */
#define QUORUM_WITNESS CLUSTER_NONE

/* Whether quorum survives the sudden failure of a node or of the witness. */
bool quorum_outlives(const struct cluster *cluster, uint32_t node);

/* Whether quorum survives a clean stop, before which the votes are adjusted. `for_good`: the node
 * is evicted, or the witness is removed. */
bool quorum_allows(const struct cluster *cluster, uint32_t node, bool for_good);

#endif
