#ifndef MODEL_VIEWS_CONFIGURATION_H
#define MODEL_VIEWS_CONFIGURATION_H
/* The configuration of a cluster: what each node has on its own disk, and starts from.
 *
 * Active members all have the present one.  So has a node that left, until the configuration
 * changes without it: from then on it has a copy, known by a number, until it joins again.  The
 * copies are not part of the block; its owner keeps them. */
#include "model/state/effects.h"

/* The nodes that would miss a change now and have no copy yet, a bit each. */
uint64_t configuration_missed_by(const struct cluster *cluster);

/* Takes everything else out of a block, the world too: what is left is a cluster whose nodes are
 * all Down. */
void configuration_alone(struct cluster *cluster);

/* Event handler, see event.def. */
bool configuration_leave_behind(struct cluster *cluster, const struct event *event,
                                struct effects *effects);

#endif
