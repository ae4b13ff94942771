#ifndef SIM_PLANNING_IMPORT_INVENTORY_INVENTORY_IMPORT_H
#define SIM_PLANNING_IMPORT_INVENTORY_INVENTORY_IMPORT_H
/* Imports the file of Export-WsfcsimInventory.ps1.  Unlike a list of VMs it describes the whole
 * cluster, so it is converted directly into estate->scenario. */
#include "sim/planning/import/estate.h"
#include "sim/planning/tables/inventory_file.h"

/* Whether one of the files is an inventory. */
bool inventory_is_among(const char *const *paths, size_t count);

/* Import files among which is an inventory, or an open one.  The estate must have its options and
 * nothing else.  They return false and set estate->error on failure. */
bool inventory_import(struct estate *estate, const char *const *paths, size_t count);
bool inventory_import_file(struct estate *estate, const struct inventory *file, const char *path);

#endif
