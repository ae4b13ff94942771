#ifndef SIM_SCENARIO_COMMANDS_GUEST_LOAD_H
#define SIM_SCENARIO_COMMANDS_GUEST_LOAD_H
/* Loads by name (load=light): how much memory such a guest dirties in a given time. */
#include "sim/requests/world.h"

#define GUEST_LOADS "light, heavy or idle"

/* Gives the VM the dirty curve of this load; false if there is none of this name. */
bool guest_load_set(struct world_vm *vm, const char *name);

#endif
