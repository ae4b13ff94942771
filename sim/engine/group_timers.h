#ifndef SIM_ENGINE_GROUP_TIMERS_H
#define SIM_ENGINE_GROUP_TIMERS_H
/* Timers of groups and group sets: failback windows, start dependencies and failover periods. */
#include "sim/engine/engine.h"

/* Executes an order for a group, a group set or the whole cluster. */
void group_timers_carry_out(struct engine *engine, const struct order *order);

#endif
