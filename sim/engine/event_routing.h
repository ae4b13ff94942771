#ifndef SIM_ENGINE_EVENT_ROUTING_H
#define SIM_ENGINE_EVENT_ROUTING_H
/* Brings a request or a fault to the views it concerns (model/views/event_scope.def). */
#include "sim/engine/engine.h"

/* As engine_happen(); the view that is entered is that of whoever asks. */
bool event_routing_bring(struct engine *engine, const struct event *event, struct effects *effects);

#endif
