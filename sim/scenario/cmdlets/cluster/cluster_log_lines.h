#ifndef SIM_SCENARIO_CMDLETS_CLUSTER_CLUSTER_LOG_LINES_H
#define SIM_SCENARIO_CMDLETS_CLUSTER_CLUSTER_LOG_LINES_H
/* The content of a node's cluster log, made from the event log (docs/fidelity/cmdlets.md). */
#include "sim/scenario/language/scenario_state.h"

/* Appends the log from the time `since` on, in UTF-16.  Sets file->failed if memory is short. */
void cluster_log_lines(struct text *file, const struct world *world, uint32_t node, uint64_t since);

#endif
