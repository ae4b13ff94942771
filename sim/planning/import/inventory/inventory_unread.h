#ifndef SIM_PLANNING_IMPORT_INVENTORY_INVENTORY_UNREAD_H
#define SIM_PLANNING_IMPORT_INVENTORY_INVENTORY_UNREAD_H
/* What the collector could not read, as doubts for the first line of an answer. */
#include "sim/planning/import/estate.h"
#include "sim/planning/tables/inventory_file.h"

void inventory_doubt_unread(struct estate *estate, const struct inventory *file);

#endif
