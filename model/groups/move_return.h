#ifndef MODEL_GROUPS_MOVE_RETURN_H
#define MODEL_GROUPS_MOVE_RETURN_H
/* Moves with RETURN_TO_SOURCE_NODE_ON_ERROR: a group that does not reach its persistent state on
 * the destination goes back to the source (MIG-036).  This does not count as a failover. */
#include "model/state/effects.h"

/* Sends the group back.  Returns false if its move had no such flag or the source cannot take it.
 */
bool move_return_begin(struct cluster *cluster, uint32_t group, struct effects *effects);

/* Called when the owner has nothing more to start or stop for now.  Sends the group back if a
 * resource will not come online, and forgets the source once all of them have. */
void move_return_review(struct cluster *cluster, uint32_t group, struct effects *effects);

#endif
