#ifndef SIM_ENGINE_EVENT_ROUTING_H
#define SIM_ENGINE_EVENT_ROUTING_H
/* Routes a request or fault to the views that it affects (model/views/event_scope.def). */
#include "sim/engine/engine.h"

/* Like engine_happen(). The entered view must be the caller's. */
bool event_routing_bring(struct engine *engine, const struct event *event, struct effects *effects);

#endif
