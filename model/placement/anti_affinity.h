#ifndef MODEL_PLACEMENT_ANTI_AFFINITY_H
#define MODEL_PLACEMENT_ANTI_AFFINITY_H
/* Groups that are kept apart: two whose AntiAffinityClassNames hold the same text
 * (mscs/groups-antiaffinityclassnames).  It is looked at when a node is chosen and, where
 * ClusterEnforcedAntiAffinity is 1, when something is to come online; what is online stays where it
 * is (PLC-009). */
#include "model/placement/anti_affinity_class.h"
#include "model/state/effects.h"

/* Those where it may not come online: of these where ClusterEnforcedAntiAffinity is 1, and where an
 * affinity rule says so. */
uint64_t anti_affinity_forbidden(const struct cluster *cluster, uint32_t group);

/* 5071 where ClusterEnforcedAntiAffinity does not let the group be brought online on the node
 * (MS-CMRP ApiOnlineGroup), else what the affinity rules say (affinity_rule_refusal()).  This also
 * holds for a live migration, a failback or a drain to the node. */
uint32_t anti_affinity_refusal(const struct cluster *cluster, uint32_t group, uint32_t node,
                               bool ignored);

/* A group has another state, or a rule is another one: what waits to move may go elsewhere now. */
void anti_affinity_changed(struct cluster *cluster, struct effects *effects);

/* Before anything of it comes online: where that is forbidden (PLC-008), nothing does, and its
 * status says why. */
void anti_affinity_check(struct cluster *cluster, uint32_t group, struct effects *effects);

/* It is taken offline, and waits for nothing. */
void anti_affinity_forget(struct cluster *cluster, uint32_t group, struct effects *effects);

/* A node has joined: whether a group that was kept offline goes there (docs/fidelity.md row
 * "anti-affinity-joined"). */
bool anti_affinity_try_again(struct cluster *cluster, uint32_t group, uint32_t node,
                             struct effects *effects);

/* Lets the groups that are kept offline try this node. */
void anti_affinity_offer_node(const struct cluster *cluster, uint32_t node,
                              struct effects *effects);

/* A group has left the node, so the groups that were kept apart from it may start there. */
void anti_affinity_group_left(const struct cluster *cluster, uint32_t group, uint32_t node,
                              struct effects *effects);

/* The handler of SWEEP_KEPT_APART. */
bool anti_affinity_sweep(struct cluster *cluster, const struct event *event,
                         struct effects *effects);

#endif
