#ifndef MODEL_GROUPS_FAILBACK_H
#define MODEL_GROUPS_FAILBACK_H
/* A group goes back to a node it prefers (mscs/failback; FOV-027 to FOV-030). */
#include "model/state/effects.h"

/* Whether the role's VM would move offline, and then lack the memory to start on the node.  A live
 * migration finds that out without stopping the VM. */
bool failback_lacks_memory(const struct cluster *cluster, uint32_t group, uint32_t node);

/* A node has joined: a group that prefers it to its owner goes there where AutoFailbackType allows
 * that (FOV-027, FOV-030), within its failback window where it has one; false where it stays. */
bool failback_begin(struct cluster *cluster, uint32_t group, uint32_t node,
                    struct effects *effects);

/* The node that drained the group is resumed with -Failback Policy.  Returns true if the group
 * returns in its failback window, for which it has to remember that node. */
bool failback_await_return(const struct cluster *cluster, uint32_t group, struct effects *effects);

enum { FAILBACK_AFTER_DRAIN = 1 }; /* the argument of FAIL_BACK_GROUP for such a return */

/* Event handler: the failback window has begun, or what waits for it is inside. */
bool failback_in_window(struct cluster *cluster, const struct event *event,
                        struct effects *effects);

#endif
