#ifndef SIM_PLANNING_WHATIF_STUDY_CAUTIONS_H
#define SIM_PLANNING_WHATIF_STUDY_CAUTIONS_H
/* What a study's input leaves out or leaves open, in words. */
#include "sim/planning/whatif/study.h"
#include "sim/requests/world_differences.h"
#include "sim/text/string_list.h"

/* Whether the cluster has the VM of an `omitted` line, and runs it.  The line then does not apply.
 */
bool study_omission_is_void(const struct study_omission *omission, const struct cluster *cluster);

/* Adds sentences for the lines `omitted`, `doubt` and `processor-load` of a study without a
 * question.  If it omits VMs, this builds its arms. */
void study_cautions_find(const struct study *study, struct string_list *sentences);

/* Appends a line for each open doubt, for a command that gives no verdict.  Each begins with
 * `before`. */
void study_cautions_print_open(const struct study *study, const char *before, struct text *text);

/* Appends a clause that names these settings as ignored.  The set must not be empty. */
void study_cautions_name_ignored(struct difference_set settings, struct text *clause);

#endif
