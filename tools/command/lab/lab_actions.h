#ifndef TOOLS_COMMAND_LAB_LAB_ACTIONS_H
#define TOOLS_COMMAND_LAB_LAB_ACTIONS_H
/* The actions of `wsfcsim lab`. Each returns an exit code. */
#include "sim/text/string_list.h"
#include "tools/command/common/command_line.h"
#include "tools/command/lab/lab_course.h"

struct lab_options {
  const char *const *operands; /* those after the action's name; ends with NULL */
  size_t operand_count;
  struct string_list labs;
  const char *trainee;
  const char *format;
  const char *out;
  bool by_trainee;
  bool no_solutions;
  bool exam;
};

/* Adds the labs of --labs, or else the built-in ones. */
int lab_options_course(const struct lab_options *options, struct lab_course *course);

int lab_list(const struct lab_options *options);
int lab_start(const struct lab_options *options);
int lab_submit(const struct lab_options *options);
int lab_grade(const struct lab_options *options);
int lab_page(const struct lab_options *options);

/* Removes the JUnit report that `lab grade` is to replace. See `withdraw` in struct subcommand. */
bool lab_grade_withdraw(const struct command_line *line, const char *path, char *error);

#endif
