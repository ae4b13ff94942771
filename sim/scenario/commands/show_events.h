#ifndef SIM_SCENARIO_COMMANDS_SHOW_EVENTS_H
#define SIM_SCENARIO_COMMANDS_SHOW_EVENTS_H
#include "sim/scenario/language/scenario_state.h"

/* Prints the merged event logs of all nodes, oldest first, including hosts that are off. */
void show_events(struct scenario *scenario);

#endif
