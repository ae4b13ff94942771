#ifndef TOOLS_COMMAND_WHATIF_SHORT_QUESTION_H
#define TOOLS_COMMAND_WHATIF_SHORT_QUESTION_H
/* Questions of `wsfcsim whatif` that need no study: --lose, --patch and --year, about a scenario, a
 * cluster database or files that planners have. */
#include "sim/whatif/question.h"
#include "sim/whatif/study.h"
#include "tools/command/common/estate_option.h"

struct short_question {
  struct question question;
  struct estate_options estate; /* of planners' files */
  const char *const *files;
  size_t file_count;
  bool print; /* --study */
  bool quiet; /* what was understood of the files has been said */
};

/* The options that fill a struct short_question. */
extern const struct command_option question_option_table[];

bool short_question_is_asked(const struct short_question *question);

/* Makes the study, and prints it where that was asked for. */
int short_question_study(const struct short_question *question, struct study *study);

#endif
