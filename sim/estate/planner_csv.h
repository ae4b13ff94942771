#ifndef SIM_ESTATE_PLANNER_CSV_H
#define SIM_ESTATE_PLANNER_CSV_H
/* Opens an inventory in CSV format, as written by Export-Csv, RVTools or a spreadsheet. */
#include "sim/estate/planner_file.h"

bool planner_csv_open(const char *path, struct planner_file *file, struct text *error);

#endif
