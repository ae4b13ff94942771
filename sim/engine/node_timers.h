#ifndef SIM_ENGINE_NODE_TIMERS_H
#define SIM_ENGINE_NODE_TIMERS_H
/* Timers of nodes: failure detection, service restart, joining, isolation and quarantine. */
#include "sim/engine/engine.h"

/* Executes an order for a node. */
void node_timers_carry_out(struct engine *engine, const struct order *order);

#endif
