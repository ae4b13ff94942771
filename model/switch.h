#ifndef MODEL_SWITCH_H
#define MODEL_SWITCH_H
/* Setting a switch (model/state/switches.def), and updating the state that depends on it. */
#include "model/state/effects.h"

/* Sets the switch and the defaults that it selects, without reporting a change. */
void switch_store(struct cluster *cluster, enum model_switch which, uint8_t value);

/* Event handlers, see event.def. */
bool switch_set(struct cluster *cluster, const struct event *event, struct effects *effects);
bool switch_sweep_group_states(struct cluster *cluster, const struct event *event,
                               struct effects *effects);

#endif
