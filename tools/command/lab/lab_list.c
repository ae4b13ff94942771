/* wsfcsim lab list: the course by module, with the user's progress. */
#include "sim/scenario/language/quoting.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/lab/lab_actions.h"
#include "tools/command/lab/lab_progress.h"
#include "tools/command/subcommands.h"
#include <string.h>

static const char *module_of(const struct lab *lab) {
  return lab->module != NULL ? lab->module : "Labs";
}

static void print_lab(const struct lab *lab, size_t number, int name_width) {
  static const char *const words[] = {
      [LAB_IS_NEW] = "", [LAB_IS_STARTED] = "started", [LAB_IS_SOLVED] = "solved"};
  char minutes[32] = "";
  if (lab->minutes > 0)
    snprintf(minutes, sizeof minutes, "%llu min", (unsigned long long)lab->minutes);
  print_format(stdout, "%3zu  %-7s  %-*s  %-12s  %6s  %s\n", number,
               words[lab_progress_of(lab->name)], name_width, lab->name,
               lab->difficulty != NULL ? lab->difficulty : "", minutes, lab->title);
}

static void print_course(const struct lab_course *course) {
  size_t solved = 0, width = 0;
  for (size_t i = 0; i < course->count; i++) {
    size_t length = strlen(course->labs[i]->name);
    width = length > width ? length : width;
    solved += lab_progress_of(course->labs[i]->name) == LAB_IS_SOLVED;
  }
  for (size_t i = 0; i < course->count; i++) {
    const char *module = module_of(course->labs[i]);
    if (i == 0 || strcmp(module, module_of(course->labs[i - 1])) != 0)
      print_format(stdout, "%s%s\n", i > 0 ? "\n" : "", module);
    print_lab(course->labs[i], i + 1, (int)width);
  }
  printf("\n%zu of %zu labs solved.", solved, course->count);
  size_t next = lab_progress_next(course);
  if (next < course->count)
    print_format(stdout, " Next: wsfcsim lab start %s", AS_SHELL(course->labs[next]->path));
  putchar('\n');
}

int lab_list(const struct lab_options *options) {
  struct lab_course course = {0};
  if (options->operand_count > 0)
    return complain("lab list: '%s': unexpected argument; --labs names your own labs",
                    options->operands[0]);
  int result = lab_options_course(options, &course);
  if (result == EXIT_AS_EXPECTED)
    print_course(&course);
  lab_course_free(&course);
  return result;
}
