#ifndef SIM_PLANNING_WHATIF_STUDY_DATABASE_H
#define SIM_PLANNING_WHATIF_STUDY_DATABASE_H
/* The cautions of a study's database. */
#include "sim/planning/whatif/study.h"

/* Inserts the database's lines `omitted`, `doubt` and `processor-load` after the command at
 * `index`, as if a file were included there.  Lines that the study has already are left out.  This
 * moves the commands in memory.  On failure, returns false and sets `error`. */
bool study_database_insert_cautions(struct study *study, size_t index, char *error, size_t room);

#endif
