#ifndef SIM_TRAINING_DASHBOARD_INSPECTOR_H
#define SIM_TRAINING_DASHBOARD_INSPECTOR_H
/* The properties, menus and dialogs of the object that the page has selected. */
#include "sim/training/dashboard/dashboard.h"

/* Appends the member "inspection" if the query's object exists, and the member "form" if that
 * object offers the query's form. */
void inspector_put(const struct world *world, const struct dashboard_query *query,
                   struct text *json);

#endif
