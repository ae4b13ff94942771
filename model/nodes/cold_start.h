#ifndef MODEL_NODES_COLD_START_H
#define MODEL_NODES_COLD_START_H
/* The start of a cluster of which no node was left: which groups start at all (ColdStartSetting,
 * IgnorePersistentStateOnStartup), and which wait for their preferred or default owner
 * (ClusterGroupWaitDelay). */
#include "model/state/effects.h"

/* How far the wait for preferred nodes is in this start of the cluster. */
enum preferred_wait { PREFERRED_WAIT_NONE, PREFERRED_WAIT_RUNS, PREFERRED_WAIT_OVER };

/* Whether no node takes part.  Nodes that fail together are still Up until each is missed.  But no
 * node runs, so no group can change its owner before the next start. */
bool cold_start_nobody_left(const struct cluster *cluster);

/* A node joins: where none takes part, this is a start of the cluster, and an idle one brings
 * nothing online (Start-Cluster -IgnorePersistentState). */
void cold_start_begin(struct cluster *cluster, bool idle, struct effects *effects);

/* No node could take the group: where none takes part any more it starts cold when one does again.
 * False: some do, or it is known already. */
bool cold_start_lose_group(struct cluster *cluster, uint32_t group, struct effects *effects);

/* Where a group starts whose owner has joined: on the node that it waited for, or else on its
 * owner, unless only another node can run it. */
uint32_t cold_start_node(const struct cluster *cluster, uint32_t group);

/* Whether the group stays without a node for now, because its preferred one may come yet, or one
 * without which it cannot start. */
bool cold_start_waits(struct cluster *cluster, uint32_t group, struct effects *effects);

/* Whether no setting keeps the group offline when the cluster starts. */
bool cold_start_allows(const struct cluster *cluster, uint32_t group);

/* The group has a node again; whether it is started there. */
bool cold_start_take_group(struct cluster *cluster, uint32_t group, struct effects *effects);

/* Event handlers, see event.def. */
bool cold_start_wait_over(struct cluster *cluster, const struct event *event,
                          struct effects *effects);

#endif
