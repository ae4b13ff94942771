#ifndef SIM_PLANNING_IMPORT_FAILED_ROLE_H
#define SIM_PLANNING_IMPORT_FAILED_ROLE_H
/* Gives the role of a VM the state Failed that it has in the user's files. */
#include "sim/text/string_list.h"
#include <stdint.h>

/* Lets the cluster finish its reaction to a fault. */
#define ESTATE_SETTLE "await settled within 12h"

/* Adds the lines for a VM that is off.  `restart_action` is the resource's RestartAction. */
void failed_role_write(const char *role, const char *resource, uint64_t restart_action,
                       struct string_list *lines);

#endif
