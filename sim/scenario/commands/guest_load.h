#ifndef SIM_SCENARIO_COMMANDS_GUEST_LOAD_H
#define SIM_SCENARIO_COMMANDS_GUEST_LOAD_H
/* The options load=, dirty-rate= and dirty-curve=: how much memory a guest dirties in a given time.
 */
#include "sim/requests/world.h"
#include "sim/scenario/commands/scenario_command.h"

#define GUEST_LOADS "light, heavy or idle"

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
