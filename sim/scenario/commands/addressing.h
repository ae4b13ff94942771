#ifndef SIM_SCENARIO_COMMANDS_ADDRESSING_H
#define SIM_SCENARIO_COMMANDS_ADDRESSING_H
/* The domain and the subnets of a scenario.  A function that fails has reported the error. */
#include "model/hardware/hardware_edit.h"
#include "sim/scenario/language/scenario_state.h"

/* Reads and checks address= of a `network` line, before the network is defined. */
bool addressing_read_subnet(struct scenario *scenario, const struct words *words,
                            struct hardware_edit *edit);

/* Checks that every subnet has an address for one more host. */
bool addressing_admits_host(struct scenario *scenario, const struct word *name);

/* Whether the text is a DNS name of at most 64 characters. */
bool addressing_is_dns_name(const char *name);

#endif
