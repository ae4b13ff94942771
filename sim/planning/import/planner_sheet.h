#ifndef SIM_PLANNING_IMPORT_PLANNER_SHEET_H
#define SIM_PLANNING_IMPORT_PLANNER_SHEET_H
/* Opens inventories that are tables: CSV files, and the sheets of workbooks. */
#include "sim/planning/import/planner_file.h"
#include "sim/planning/tables/table_file.h"

/* `meanings` may be NULL. */
bool planner_csv_parse(const char *path, const struct table_file *table,
                       const struct given_names *meanings, struct planner_file *file,
                       struct text *error);

/* Appends the sheets that are not empty.  One whose header is not understood has only its first
 * rows.  The further sheets of RVTools and Live Optics have no cells, and are ignored. */
bool planner_workbook_open(const char *path, const struct table_file *table,
                           struct planner_files *files, struct text *error);

#endif
