#ifndef SIM_PLANNING_WHATIF_STUDY_TITLE_H
#define SIM_PLANNING_WHATIF_STUDY_TITLE_H
/* The question that a study asks, for the heading of its report. */
#include "sim/planning/whatif/study.h"

/* Appends, as one line, the first paragraph of comments that has a question mark, up to its last
 * one.  Only comments above the first line of the study's own file count.  Appends nothing if there
 * is no such paragraph. */
void study_title_of_comment(const struct study *study, struct text *title);

/* Appends that question, or else one about the arms. */
void study_title(const struct study *study, struct text *title);

#endif
