#ifndef TOOLS_COMMAND_WHATIF_SHORT_QUESTION_H
#define TOOLS_COMMAND_WHATIF_SHORT_QUESTION_H
/* The options of the built-in questions, and the study of --lose, --patch and --year. */
#include "sim/whatif/question.h"
#include "sim/whatif/study.h"
#include "tools/command/common/estate_option.h"

struct short_question {
  struct question question;
  bool size, mobility;
  uint64_t headroom; /* bytes; 0: not asked */
  uint64_t tolerate; /* 0: not given */
  const char *growth;
  struct estate_options estate; /* for inventory files, and the hosts of --size */
  const char *const *files;
  size_t file_count;
  bool print; /* --study */
  bool quiet; /* do not print the import notes */
};

/* The options that fill a struct short_question. */
extern const struct command_option question_option_table[];

bool short_question_is_asked(const struct short_question *question);

/* Checks that the options belong together.  Returns an exit code. */
int short_question_check(const struct short_question *question);

/* Builds the study, and prints it with --study.  Returns an exit code. */
int short_question_study(const struct short_question *question, struct study *study);

#endif
