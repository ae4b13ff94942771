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

static const char *const words[] = {
    [LAB_IS_NEW] = "", [LAB_IS_STARTED] = "started", [LAB_IS_SOLVED] = "solved"};

static void print_lab(const struct lab *lab, size_t number, int name_width) {
  char minutes[32] = "";
  if (lab->minutes > 0)
    snprintf(minutes, sizeof minutes, "%llu min", (unsigned long long)lab->minutes);
  print_format(stdout, "%3zu  %-7s  %-*s  %-12s  %6s  %s\n", number, words[lab_progress_of(lab)],
               name_width, lab->name, lab->difficulty != NULL ? lab->difficulty : "", minutes,
               lab->title);
}

/* A changed or renamed lab shows its progress in the course itself. */
static void print_removed(const struct lab_course *course, const struct lab_course *earlier) {
  const char *heading = "\nNo longer in the course; 'wsfcsim lab start NAME' still opens them\n";
  for (size_t i = 0; i < earlier->count; i++) {
    const struct lab *lab = earlier->labs[i];
    enum lab_progress progress = lab_progress_of(lab);
    if (progress == LAB_IS_NEW || lab_course_find(earlier, lab->name) < i ||
        lab_course_find(course, lab->name) < course->count ||
        lab_course_find_version(course, NULL, lab->digest) < course->count)
      continue;
    print_format(stdout, "%s     %-7s  %s  %s\n", heading, words[progress], lab->name, lab->title);
    heading = "";
  }
}

static void print_course(const struct lab_course *course, const struct lab_course *earlier) {
  size_t solved = 0, width = 0;
  for (size_t i = 0; i < course->count; i++) {
    size_t length = strlen(course->labs[i]->name);
    width = length > width ? length : width;
    solved += lab_progress_of(course->labs[i]) == LAB_IS_SOLVED;
  }
  for (size_t i = 0; i < course->count; i++) {
    const char *module = module_of(course->labs[i]);
    if (i == 0 || strcmp(module, module_of(course->labs[i - 1])) != 0)
      print_format(stdout, "%s%s\n", i > 0 ? "\n" : "", module);
    print_lab(course->labs[i], i + 1, (int)width);
  }
  print_removed(course, earlier);
  printf("\n%zu of %zu labs solved.", solved, course->count);
  size_t next = lab_progress_next(course);
  if (next < course->count)
    print_format(stdout, " Next: wsfcsim lab start %s", AS_SHELL(course->labs[next]->path));
  putchar('\n');
}

int lab_list(const struct lab_options *options) {
  char error[LAB_ERROR_SIZE];
  struct lab_course course = {0}, earlier = {0};
  if (options->operand_count > 0)
    return complain("lab list: '%s': unexpected argument; --labs names your own labs",
                    options->operands[0]);
  int result = lab_options_course(options, &course);
  if (result == EXIT_AS_EXPECTED && options->labs.items.used == 0 &&
      !lab_course_add_earlier(&earlier, error))
    result = complain("%s", error);
  if (result == EXIT_AS_EXPECTED)
    print_course(&course, &earlier);
  lab_course_free(&earlier);
  lab_course_free(&course);
  return result;
}
