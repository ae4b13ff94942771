#ifndef SIM_PLANNING_IMPORT_PLANNER_JSON_H
#define SIM_PLANNING_IMPORT_PLANNER_JSON_H
/* Parses an inventory written by ConvertTo-Json: an array of objects, or a single object. */
#include "sim/planning/import/planner_file.h"

bool planner_json_parse(const char *path, const char *bytes, size_t size, struct planner_file *file,
                        struct text *error);

#endif
