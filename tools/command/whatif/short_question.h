#ifndef TOOLS_COMMAND_WHATIF_SHORT_QUESTION_H
#define TOOLS_COMMAND_WHATIF_SHORT_QUESTION_H
/* The built-in questions --lose, --patch and --year, for a scenario, a cluster database or
 * inventory files. */
#include "sim/whatif/question.h"
#include "sim/whatif/study.h"
#include "tools/command/common/estate_option.h"

struct short_question {
  struct question question;
  struct estate_options estate; /* for inventory files */
  const char *const *files;
  size_t file_count;
  bool print; /* --study */
  bool quiet; /* do not print the import notes */
};

/* The options that fill a struct short_question. */
extern const struct command_option question_option_table[];

bool short_question_is_asked(const struct short_question *question);

/* Builds the study, and prints it with --study.  Returns an exit code. */
int short_question_study(const struct short_question *question, struct study *study);

#endif
