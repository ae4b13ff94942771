#ifndef SIM_PLANNING_IMPORT_INVENTORY_INVENTORY_TABLES_H
#define SIM_PLANNING_IMPORT_INVENTORY_INVENTORY_TABLES_H
/* Presents an inventory as the exports of Get-VM and Get-VMHost.  This is for questions that place
 * the VMs anew, where the cluster's roles and rules do not apply. */
#include "sim/planning/import/estate.h"
#include "sim/planning/import/planner_file.h"

/* Appends the two tables.  Returns false and sets estate->error on failure. */
bool inventory_tables_open(struct planner_files *files, const char *path, struct estate *estate);

#endif
