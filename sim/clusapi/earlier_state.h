#ifndef SIM_CLUSAPI_EARLIER_STATE_H
#define SIM_CLUSAPI_EARLIER_STATE_H
/* What the cluster was like when a notification was made, for a client that reads it later.  Each
 * answer is derived from the present state and from the notifications made since, so the engine
 * stores nothing for it. */
#include "sim/requests/world.h"

struct earlier_moment {
  const struct world *world;
  uint64_t number; /* of a notification that the world still has */
  uint32_t server; /* the node whose side of the cluster is meant, as in world_notice_reaches() */
};

uint32_t earlier_owner_of_group(struct earlier_moment moment, uint32_t group);
uint32_t earlier_group_of_resource(struct earlier_moment moment, uint32_t resource);

/* The first state of the node that the notification announces as new. */
uint32_t earlier_state_of_new_node(struct earlier_moment moment, uint32_t node);

/* The nodes that were Up or Paused at the end of the notification's instant, a bit each. */
uint64_t earlier_members(struct earlier_moment moment);

#endif
