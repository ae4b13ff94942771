#ifndef SIM_PLANNING_WHATIF_ARM_TABLE_H
#define SIM_PLANNING_WHATIF_ARM_TABLE_H
/* The main figures of a study's arms, side by side. */
#include "sim/planning/whatif/study_result.h"

/* Appends the table, with an empty line before and after it.  Returns false if memory runs out. */
bool arm_table_print(const struct study_result *result, struct text *text);

#endif
