#ifndef SIM_ENGINE_SIDES_H
#define SIM_ENGINE_SIDES_H
/* How views begin, take hosts from each other, and end (model/views/view.h). */
#include "sim/engine/engine.h"

/* Before a host's Cluster service is forced to start: the host gets a view of its own, from its own
 * configuration, and that is entered.  False when memory is short; nothing has changed then. */
bool sides_force(struct engine *engine, uint32_t node);

/* After an event and its follow-ups: the other views learn what it did to the world, and the engine
 * whether it is unsettled. */
void sides_follow(struct engine *engine, const struct event *event);

/* At the end of an instant: sides that hear each other come together, one at rest leaves only its
 * configuration, and the one with quorum becomes view 0. */
void sides_settle(struct engine *engine);

#endif
