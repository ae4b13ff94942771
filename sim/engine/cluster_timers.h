#ifndef SIM_ENGINE_CLUSTER_TIMERS_H
#define SIM_ENGINE_CLUSTER_TIMERS_H
/* Cancels the timers of a cluster that was destroyed.  Those of VMs and faults continue. */
#include "sim/engine/engine.h"

void cluster_timers_carry_out(struct engine *engine, const struct order *order);

#endif
