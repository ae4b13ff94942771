#ifndef TOOLS_COMMAND_WHATIF_QUESTION_REPORT_H
#define TOOLS_COMMAND_WHATIF_QUESTION_REPORT_H
/* report.html for built-in questions, with today's date and the files of the command line. */
#include "sim/planning/planner/cluster_report.h"
#include "tools/command/whatif/study_runner.h"

/* `version` is that of the program that found the answers. */
void question_report_write(const struct study_order *order, const char *version,
                           const struct cluster_report *clusters, size_t cluster_count,
                           size_t answer_count, struct text *html);

#endif
