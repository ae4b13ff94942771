#ifndef SIM_TESTING_EXPLORE_TRANSITION_RULES_H
#define SIM_TESTING_EXPLORE_TRANSITION_RULES_H
/* Rules that relate the states before and after an instant. Invariants cover single states. */
#include "model/state/effects.h"

/* Returns a description of the violated rule, or NULL. */
const char *transition_rules_broken(const struct cluster *before, const struct cluster *after,
                                    const struct event *event);

#endif
