#ifndef SIM_SCENARIO_COMMANDS_SHOW_QUORUM_H
#define SIM_SCENARIO_COMMANDS_SHOW_QUORUM_H
/* show quorum: who has a vote, how many are needed, and whose failure would cost quorum. */
#include "sim/scenario/language/scenario_state.h"

void show_quorum(struct scenario *scenario);

/* The same from the viewpoint of a node that is not an active member. */
void show_quorum_outside(struct scenario *scenario, uint32_t index);

#endif
