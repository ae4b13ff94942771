#ifndef MODEL_NODES_CLUSTER_STOP_H
#define MODEL_NODES_CLUSTER_STOP_H
/* Stop-Cluster. Each node takes its groups offline without moving them, and then all nodes leave
 * together. That way no group moves to a stopping node, and every node has the latest
 * configuration. */
#include "model/state/effects.h"

/* Called when a node has finished or failed. Completes the stop if it was the last one. */
void cluster_stop_look(struct cluster *cluster, struct effects *effects);

/* Event handlers, see event.def. */
bool cluster_stop_begin(struct cluster *cluster, const struct event *event,
                        struct effects *effects);
bool cluster_stop_node(struct cluster *cluster, const struct event *event, struct effects *effects);
bool cluster_stop_end(struct cluster *cluster, const struct event *event, struct effects *effects);
bool cluster_stop_leave(struct cluster *cluster, const struct event *event,
                        struct effects *effects);

#endif
