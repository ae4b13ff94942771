#ifndef TOOLS_COMMAND_WHATIF_OVERVIEW_OUTPUT_H
#define TOOLS_COMMAND_WHATIF_OVERVIEW_OUTPUT_H
/* The two ways to one report on all questions.  Both functions return an exit code. */
#include "sim/planning/planner/short_question.h"
#include "tools/command/whatif/study_runner.h"

/* --all: prints each answer when it is found, and writes the report with --out. */
int overview_output_all(const struct short_question *question, struct study_order *order);

/* --page: writes the planner page. */
int overview_output_page(const char *path);

#endif
