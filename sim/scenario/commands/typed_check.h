#ifndef SIM_SCENARIO_COMMANDS_TYPED_CHECK_H
#define SIM_SCENARIO_COMMANDS_TYPED_CHECK_H
/* check commands without "TEXT".  The table of checks in course_check.c calls these. */
#include "sim/scenario/commands/course_check.h"

bool typed_check_begin(struct scenario *scenario, const struct words *words,
                       struct course_sight *sight);
void typed_check_command(void *context, const char *line);
void typed_check_end(const struct course_sight *sight, const struct world *world, uint64_t lasted,
                     struct text *output);

#endif
