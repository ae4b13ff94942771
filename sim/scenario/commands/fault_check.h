#ifndef SIM_SCENARIO_COMMANDS_FAULT_CHECK_H
#define SIM_SCENARIO_COMMANDS_FAULT_CHECK_H
/* check faults happened: fails while a fault that was injected has had no effect. */
#include "sim/requests/world_faults.h"
#include "sim/scenario/language/scenario_state.h"

bool is_fault_check(const struct words *check);
bool fault_check(struct scenario *scenario, const struct words *check);

/* Appends "the fault 'host B crash' has not happened: " and the reason, without a line end. */
void fault_check_describe(const struct world *world, const struct unmet_fault *fault,
                          struct text *text);

/* Adds an entry that fails the run, unless the fault has mean=.  `place` may be NULL. */
void fault_check_record(const struct world *world, const struct unmet_fault *fault,
                        const char *place, struct gap_record *record);

/* The same for a cluster that ends, and for every fault with a number above `after`. */
void fault_check_record_all(const struct world *world, uint32_t after, struct gap_record *record);

#endif
