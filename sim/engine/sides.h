#ifndef SIM_ENGINE_SIDES_H
#define SIM_ENGINE_SIDES_H
/* Creates views, moves hosts between them, and removes them (model/views/view.h). */
#include "sim/engine/engine.h"

/* Prepares a forced start: creates a view from the host's own configuration and enters it. If out
 * of memory, returns false and changes nothing. */
bool sides_force(struct engine *engine, uint32_t node);

/* Called after an event and its follow-ups. Copies changes of the world to the other views, and
 * records whether sides_settle() is needed. */
void sides_follow(struct engine *engine, const struct event *event);

/* Called at the end of an instant. Merges sides that can reach each other, reduces stopped sides to
 * their configuration, and makes the side with quorum view 0. */
void sides_settle(struct engine *engine);

#endif
