#ifndef MODEL_REPORTS_MISSED_NODES_H
#define MODEL_REPORTS_MISSED_NODES_H
/* Event 1135 on nodes that lose quorum.  They remove the nodes that they no longer hear from their
 * membership before their Cluster service stops.  The model keeps no membership for such a side, so
 * these entries are derived from the step.  Sets of nodes have a bit per node. */
#include "model/state/effects.h"

/* The nodes that lose quorum in a NODE_LOST or HEARTBEATS_MISSED step. */
uint64_t missed_nodes_losers(const struct effects *effects);

/* Those of the losers that miss `node` after that step. */
uint64_t missed_nodes_writers(const struct cluster *cluster, const struct event *event,
                              uint64_t losers, uint32_t node);

#endif
