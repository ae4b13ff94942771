#ifndef MODEL_PLACEMENT_VOLUME_BALANCER_H
#define MODEL_PLACEMENT_VOLUME_BALANCER_H
/* CsvBalancer: from 2012 R2 on, the ownership of Cluster Shared Volumes is spread evenly over the
 * nodes (windowsserver "failover-cluster-csvs"; docs/fidelity/storage.md "shared-volume-balance").
 */
#include "model/state/effects.h"

/* Whether this is the group of a volume, and there are volumes to balance. */
bool volume_balancer_manages(const struct cluster *cluster, uint32_t group);

/* The number of volumes of each node.  One that is moving counts for its destination. */
void volume_balancer_count(const struct cluster *cluster, uint32_t volumes[NODES_MAX]);

/* These two start the balancer in a follow-up. */
void volume_balancer_node_joined(const struct cluster *cluster, struct effects *effects);
void volume_balancer_failed_over(const struct cluster *cluster, uint32_t group,
                                 struct effects *effects);

/* Event handler, see event.def.  Moves one volume, and repeats itself until none needs to move. */
bool volume_balancer_step(struct cluster *cluster, const struct event *event,
                          struct effects *effects);

#endif
