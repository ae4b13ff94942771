#ifndef SIM_SCENARIO_COMMANDS_GUEST_LOAD_H
#define SIM_SCENARIO_COMMANDS_GUEST_LOAD_H
/* The options load=, dirty-rate= and dirty-curve=: how much memory a guest dirties in a given time.
 */
#include "sim/requests/world.h"
#include "sim/scenario/commands/scenario_command.h"

#define GUEST_LOADS "light, heavy or idle"

/* Inventories do not contain memory write rates, so a light database load is assumed.  The
 * amount of distinct memory written within a time t grows with t to the power of 0.65. */
#define LIGHT_DIRTY_CURVE "100ms:11MiB,1s:48MiB,10s:213MiB,100s:951MiB"

/* Whether the VM of the scenario's world has that curve. */
bool guest_load_is_assumed(struct scenario *scenario, uint32_t vm);

/* Appends the option that gives a VM the dirty curve of `vm`. */
void guest_load_write(const struct world_vm *vm, struct text *text);

bool guest_load_is_option(const struct word *word);

/* Reads one of the options into the dirty curve of `vm`. */
bool guest_load_read(struct scenario *scenario, const struct word *word, struct world_vm *vm);

/* Refuses a line whose words from `first` on have load= and one of the other two.  Sets `is_named`
 * if they have load=. */
bool guest_load_check_line(struct scenario *scenario, const struct words *words, size_t first,
                           bool *is_named);

#endif
