#ifndef SIM_ESTATE_PLANNER_SHEET_H
#define SIM_ESTATE_PLANNER_SHEET_H
/* Opens inventories that are tables: CSV files, and the sheets of workbooks. */
#include "sim/estate/planner_file.h"
#include "sim/tables/table_file.h"

bool planner_csv_parse(const char *path, const struct table_file *table, struct planner_file *file,
                       struct text *error);

/* Appends vInfo and vHost of an RVTools export.  Of any other workbook it appends the sheets that
 * list VMs, hosts or roles. */
bool planner_workbook_open(const char *path, const struct table_file *table,
                           struct planner_files *files, struct text *notes, struct text *error);

#endif
