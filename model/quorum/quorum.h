#ifndef MODEL_QUORUM_QUORUM_H
#define MODEL_QUORUM_QUORUM_H
/* The votes of a cluster as it is: those of its members, as their weights and the functional level
 * have it.  While quorum is lost, or forced, they are the last ones (model/nodes/quorum_loss.h). */
#include "model/quorum/votes.h"
#include "model/state/cluster.h"

struct votes quorum_votes(const struct cluster *cluster);

/* The same as they were while the witness was online. */
struct votes quorum_votes_with_witness(const struct cluster *cluster);

/* Those of these voters that are no longer members, and keep their vote (QRM-034). */
uint64_t quorum_absent_voters(const struct cluster *cluster, uint64_t voters);

/* Whether votes decide: the switch "quorum" says so, and the cluster has a place for a witness,
 * which one of an earlier database has not. */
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

/* Quorum is lost, and a witness might have kept it: what people are told then. */
#define QUORUM_WITHOUT_WITNESS                                                                     \
  "quorum was lost, and the cluster has no witness: Set-ClusterQuorum -FileShareWitness"           \
  " \\\\SERVER\\SHARE adds one"
bool quorum_lacks_witness(const struct cluster *cluster);

/* Whether the witness can be held: it has not failed, and nobody took it offline.  That includes
 * a witness on its way to another node. */
bool quorum_has_witness(const struct cluster *cluster);

/* DynamicWeight */
uint32_t quorum_weight_of_node(const struct cluster *cluster, uint32_t node);

/* Stands for the witness where a node is asked for. */
#define QUORUM_WITNESS CLUSTER_NONE

/* Whether what is left has the majority when a node, or the witness, fails all of a sudden. */
bool quorum_outlives(const struct cluster *cluster, uint32_t node);

/* The same when it is stopped in order, so that votes follow first; for good: when it is evicted,
 * or is the witness no more. */
bool quorum_allows(const struct cluster *cluster, uint32_t node, bool for_good);

#endif
