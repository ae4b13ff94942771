#ifndef SIM_TRAINING_LABS_LAB_MENUS_H
#define SIM_TRAINING_LABS_LAB_MENUS_H
/* Keeps what a lab would refuse out of the page's menus. */
#include <stdbool.h>

/* For dashboard_query.permits.  `attempt` is a struct lab_attempt, or NULL outside a lab. */
bool lab_attempt_offers(const void *attempt, const char *line);

#endif
