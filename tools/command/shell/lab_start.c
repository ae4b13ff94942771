/* wsfcsim lab start: opens the shell in a lab. */
#include "tools/command/common/standard_streams.h"
#include "tools/command/lab/lab_actions.h"
#include "tools/command/lab/lab_progress.h"
#include "tools/command/shell/shell.h"
#include "tools/command/subcommands.h"
#include <stdlib.h>
#include <string.h>

/* Returns an exit code. `wanted` is a name, a number, or NULL for the first unsolved lab. */
static int choose(const struct lab_course *course, const char *wanted, struct lab **lab) {
  size_t i = wanted != NULL ? lab_course_find(course, wanted) : lab_progress_next(course);
  if (i == course->count && wanted != NULL && wanted[strspn(wanted, "0123456789")] == '\0')
    i = (size_t)strtoul(wanted, NULL, 10) - 1;
  if (i >= course->count && wanted == NULL)
    return complain("lab start: all labs are solved; name the one that you want to repeat");
  if (i >= course->count)
    return complain("lab start: --labs has no lab '%s'", wanted);
  *lab = lab_share(course->labs[i]);
  return EXIT_AS_EXPECTED;
}

static int open_lab(const struct lab_options *options, struct lab **lab) {
  char error[LAB_ERROR_SIZE];
  const char *wanted = options->operands[0];
  if (wanted != NULL && options->labs.items.used == 0) {
    *lab = lab_course_open(wanted, error);
    return *lab != NULL ? EXIT_AS_EXPECTED : complain("%s", error);
  }
  struct lab_course course = {0};
  int result = lab_options_course(options, &course);
  if (result == EXIT_AS_EXPECTED)
    result = choose(&course, wanted, lab);
  lab_course_free(&course);
  return result;
}

int lab_start(const struct lab_options *options) {
  struct lab *lab = NULL;
  if (options->operand_count > 1)
    return complain("lab start: '%s': expected one lab", options->operands[1]);
  standard_streams_outlive_reader(); /* the trainee's progress is still to be saved */
  int result = open_lab(options, &lab);
  if (result == EXIT_AS_EXPECTED)
    result = shell_open_lab(lab, options->trainee);
  lab_free(lab);
  return result;
}
