#ifndef SIM_SCENARIO_COMMANDS_SHOW_HOST_H
#define SIM_SCENARIO_COMMANDS_SHOW_HOST_H
/* show host: the computer behind a name or an address.  PowerShell's Win32 classes read it. */
#include "sim/scenario/language/scenario_state.h"

bool show_host(struct scenario *scenario, const struct word *name);

#endif
