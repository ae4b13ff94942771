#ifndef SIM_ENGINE_FREE_PLACE_H
#define SIM_ENGINE_FREE_PLACE_H
/* Reuses the slots of deleted objects. */
#include "sim/engine/engine.h"

/* Returns the event. If it creates an object and all slots are taken, adds the slot to reuse: the
 * first deleted object to which no other object, log entry, notification or fault refers. The
 * choice depends only on the state, so it is reproducible. */
struct event free_place_for(const struct engine *engine, const struct event *event);

/* Whether a table is full.  Until then, no step has depended on the event log or the notifications.
 */
bool free_place_may_have_read_log(const struct engine *engine);

#endif
