#ifndef SIM_SCENARIO_COMMANDS_SHOW_MOVES_H
#define SIM_SCENARIO_COMMANDS_SHOW_MOVES_H
/* `show moves`: the moves of Move-VMStorage and Move-VM that are in progress or have failed. */
#include "sim/scenario/language/scenario_state.h"

void show_moves(struct scenario *scenario);

#endif
