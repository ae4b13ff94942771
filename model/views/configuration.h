#ifndef MODEL_VIEWS_CONFIGURATION_H
#define MODEL_VIEWS_CONFIGURATION_H
/* The cluster configuration that each node keeps on its disk and starts from. Active members have
 * the current one. A node that has left has it too, until the configuration changes; the node then
 * refers to a numbered copy until it rejoins. The copies are kept outside the state block, by its
 * owner. */
#include "model/state/effects.h"

/* The nodes that would miss a change now and have no copy yet, as a bit set. */
uint64_t configuration_missed_by(const struct cluster *cluster);

/* Reduces a state block to its configuration: a cluster whose nodes are all Down, without the
 * world's state. */
void configuration_alone(struct cluster *cluster);

/* Event handler, see event.def. */
bool configuration_leave_behind(struct cluster *cluster, const struct event *event,
                                struct effects *effects);

#endif
