#ifndef SIM_SCENARIO_COMMANDS_DOWNTIME_CHECK_H
#define SIM_SCENARIO_COMMANDS_DOWNTIME_CHECK_H
/* check downtime VM below DURATION.  The table of checks in course_check.c calls these. */
#include "sim/scenario/commands/course_check.h"

bool downtime_check_begin(struct scenario *scenario, const struct words *words,
                          struct course_sight *sight);
void downtime_check_lay_out(struct course_sight *sight, struct sight_memory *memory);
void downtime_check_select(struct course_sight *sight, const struct world *world);
void downtime_check_step(void *context, struct scenario *past);
void downtime_check_catch_up(void *context, struct scenario *past);
void downtime_check_end(const struct course_sight *sight, const struct world *world,
                        uint64_t lasted, struct text *output);

#endif
