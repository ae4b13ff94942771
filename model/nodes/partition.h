#ifndef MODEL_NODES_PARTITION_H
#define MODEL_NODES_PARTITION_H
/* Network partitions. When heartbeats are missed the nodes regroup, and the side with more than
 * half of the votes continues (QRM-005). On every other node the Cluster service stops (event
 * 1177); the node rejoins when it reaches all members. */
#include "model/state/effects.h"

/* Checks for a partition after a network, interface or link has changed. */
void partition_look(struct cluster *cluster, struct effects *effects);

/* Called after each step during a partition, because the loss of a member may end it. */
void partition_follow_members(struct cluster *cluster, struct effects *effects);

/* Cancels the pending regroup when no member is left. */
void partition_forget(struct cluster *cluster, struct effects *effects);

/* Seconds that a side waits before it tries for a witness that another one holds (QRM-025). */
uint64_t partition_arbitration_delay(const struct cluster *cluster);

/* Whether these nodes hold the witness, or can get it. */
bool partition_can_win_witness(const struct cluster *cluster, uint64_t side);

/* Called when a node is missed.  Returns true if its removal has to wait for ArbitrationDelay,
 * because the other nodes need a file share witness that a silent node holds.  They cannot tell a
 * crash from a cut link. */
bool partition_delay_removal(struct cluster *cluster, uint32_t node, struct effects *effects);

/* Called after a member is lost, so that nodes that could not reach it can join. */
void partition_let_join(struct cluster *cluster, struct effects *effects);

/* Whether a node reaches every active member, which it must to be a member itself. */
bool partition_reaches(const struct cluster *cluster, uint32_t node);

/* Event handlers, see event.def. */
bool partition_notice(struct cluster *cluster, const struct event *event, struct effects *effects);
bool partition_lose_node(struct cluster *cluster, const struct event *event,
                         struct effects *effects);

#endif
