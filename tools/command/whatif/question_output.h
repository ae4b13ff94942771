#ifndef TOOLS_COMMAND_WHATIF_QUESTION_OUTPUT_H
#define TOOLS_COMMAND_WHATIF_QUESTION_OUTPUT_H
/* Prints what sim/planning/planner makes of a built-in question.  The functions return an exit
 * code. */
#include "sim/planning/planner/short_question.h"
#include "sim/planning/whatif/verdict.h"
#include "tools/command/whatif/study_runner.h"

/* Builds the study of --lose, --patch or --year, and prints it with --study. */
int question_output_study(const struct short_question *question, struct study_order *order,
                          struct study *study);

/* Answers --size, --headroom or --mobility. */
int question_output_search(const struct short_question *question, struct study_order *order);

/* The exit code of --check for a single question. */
int question_output_check(const struct verdict *verdict);

#endif
