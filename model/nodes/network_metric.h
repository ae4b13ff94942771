#ifndef MODEL_NODES_NETWORK_METRIC_H
#define MODEL_NODES_NETWORK_METRIC_H
/* AutoMetric: the cluster derives a network's Metric from its role and speed (docs/fidelity.md
 * "network-metric"). */
#include "model/state/effects.h"

/* The metric of a network for which a scenario states none, where it is not automatic. */
enum { NETWORK_FIXED_METRIC = 1000 };

/* False for a network without a speed, which a stored database can have.  Its AutoMetric is stored
 * and has no effect. */
static inline bool network_metric_is_modelled(const struct cluster *cluster, uint32_t network) {
  return cluster_network(cluster, network)->link_speed != 0;
}

/* Call this after a network is defined. */
void network_metric_of_new_network(struct cluster *cluster);

/* Call network_metric_update() afterwards. */
void network_metric_set_automatic(struct cluster *cluster, uint32_t network, bool automatic,
                                  struct effects *effects);

/* Recalculates the Metric of every network with AutoMetric.  With NULL for `effects`, no change is
 * reported. */
void network_metric_update(struct cluster *cluster, struct effects *effects);

#endif
