#ifndef SIM_SCENARIO_COMMANDS_OUTAGE_FORECAST_H
#define SIM_SCENARIO_COMMANDS_OUTAGE_FORECAST_H
/* Lets `check downtime` count the present outage of a wanted VM to its end.  A copy of the world
 * runs on for that, so the world itself does not change. */
#include "sim/scenario/commands/course_check.h"

/* The time that a guest needs at least to be up again.  This takes no copy. */
uint64_t outage_forecast_least(const struct world *world, uint32_t index);

/* Outside a lab, call this for each guest that exists, after each step of the history. */
void outage_forecast_follow(const struct course_sight *sight, struct watched_guest *guest,
                            const struct world *world, uint32_t index);

/* Adds the places of the guests that the step can have changed. */
void outage_forecast_add_touched(struct course_sight *sight, const struct world *world,
                                 struct touched_objects *touched);

/* Sets `rest` and `stays_down` of the guests with `is_awaited`.  Returns false, and sets the
 * scenario's error, if memory runs out. */
bool outage_forecast(struct scenario *scenario, struct course_sight *sight);

/* For a check that has passed.  Sets the scenario's note if a wanted VM is down, and the check has
 * not looked ahead because of a study's operator. */
void outage_forecast_note_absence(struct scenario *scenario, const struct course_sight *sight);

#endif
