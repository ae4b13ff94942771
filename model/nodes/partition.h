#ifndef MODEL_NODES_PARTITION_H
#define MODEL_NODES_PARTITION_H
/* Members that do not hear each other any more: once their heartbeats are missed, the nodes
 * regroup, and the side with more than half of the votes goes on (QRM-005).  The Cluster service of
 * every other node stops (1177), and joins again when it reaches all members. */
#include "model/state/effects.h"

/* After a change of networks, interfaces or links. */
void partition_look(struct cluster *cluster, struct effects *effects);

/* After each step while members do not hear each other: those that are left may. */
void partition_follow_members(struct cluster *cluster, struct effects *effects);

/* No member is left to miss another one. */
void partition_forget(struct cluster *cluster, struct effects *effects);

/* Seconds that a side waits before it tries for a witness that another one holds (QRM-025). */
uint64_t partition_arbitration_delay(const struct cluster *cluster);

/* Whether these nodes hold the witness, or can get it. */
bool partition_can_win_witness(const struct cluster *cluster, uint64_t side);

/* Called when a node is missed.  Returns true if its removal has to wait for ArbitrationDelay,
 * because the other nodes need a file share witness that a silent node holds.  They cannot tell a
 * crash from a cut link. */
bool partition_delay_removal(struct cluster *cluster, uint32_t node, struct effects *effects);

/* After a member was lost: whoever could not reach it may join now. */
void partition_let_join(struct cluster *cluster, struct effects *effects);

/* Whether a node hears every member; only then it can be one (regroup prunes others). */
bool partition_reaches(const struct cluster *cluster, uint32_t node);

/* Event handlers, see event.def. */
bool partition_notice(struct cluster *cluster, const struct event *event, struct effects *effects);
bool partition_lose_node(struct cluster *cluster, const struct event *event,
                         struct effects *effects);

#endif
