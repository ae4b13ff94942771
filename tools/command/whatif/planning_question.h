#ifndef TOOLS_COMMAND_WHATIF_PLANNING_QUESTION_H
#define TOOLS_COMMAND_WHATIF_PLANNING_QUESTION_H
/* --size, --headroom and --mobility, which need no trials. */
#include "tools/command/whatif/short_question.h"
#include "tools/command/whatif/study_runner.h"

bool planning_question_is_asked(const struct short_question *question);

/* Prints the answer and writes the result folder.  Returns an exit code. */
int planning_question_answer(const struct short_question *question,
                             const struct study_order *order);

#endif
