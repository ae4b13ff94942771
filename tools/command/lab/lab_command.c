/* wsfcsim lab: the course, its labs, and the grades of a class. */
#include "sim/text/suggestion.h"
#include "tools/command/common/options.h"
#include "tools/command/lab/lab_actions.h"
#include "tools/command/subcommands.h"
#include <string.h>

static bool read_labs(const struct command_option *option, const char *text, void *field) {
  (void)option;
  string_list_add(field, text);
  return text[0] != '\0';
}

static const struct command_option option_table[] = {
    {"--labs", "FILE", read_labs, offsetof(struct lab_options, labs),
     .help = "For list, start, submit and grade: uses your own lab, or the labs in a folder. Can "
             "be given "
             "several times.",
     .expected = "a file or a folder"},
    {"--trainee", OPTION_NONEMPTY_TEXT("NAME", struct lab_options, trainee),
     .help = "For start and submit: the name in your submissions. The default is your user name."},
    {"--format", OPTION_NONEMPTY_TEXT("table|csv|junit|html", struct lab_options, format),
     .help = "For grade: the format of the results. The default is table, or csv or junit if --out "
             "ends in .csv or .xml. With --by-trainee it is csv, or html if --out ends in .html."},
    {"--by-trainee", OPTION_FLAG(struct lab_options, by_trainee),
     .help = "For grade: a row for each trainee and a column for each lab, as CSV or HTML."},
    {"--out", OPTION_NONEMPTY_TEXT("FILE", struct lab_options, out),
     .help = "For grade: writes the results to this file. For submit and page: the file to write."},
    {"--no-solutions", OPTION_FLAG(struct lab_options, no_solutions),
     .help = "For page: leaves out the solutions and the explanations."},
    {"--exam", OPTION_FLAG(struct lab_options, exam),
     .help = "For page: leaves out the hints, solutions, explanations and checks. The page shows "
             "the goals, and only 'lab grade' tells whether they are met."},
    {0}};

static const struct action {
  const char *name;
  int (*run)(const struct lab_options *options);
  const char *options; /* those that it takes, each followed by a space */
} actions[] = {
    {"list", lab_list, "--labs "},
    {"start", lab_start, "--labs --trainee "},
    {"submit", lab_submit, "--labs --trainee --out "},
    {"grade", lab_grade, "--labs --format --by-trainee --out "},
    {"page", lab_page, "--out --no-solutions --exam "},
};

int lab_options_course(const struct lab_options *options, struct lab_course *course) {
  char error[LAB_ERROR_SIZE];
  if (options->labs.items.used == 0)
    return lab_course_add_built_in(course, error) ? EXIT_AS_EXPECTED : complain("%s", error);
  for (const char *path = NULL; (path = string_list_next(&options->labs, path)) != NULL;) {
    size_t before = course->count;
    if (!lab_course_add_path(course, path, error))
      return complain("%s", error);
    if (course->count == before)
      return complain("lab: %s contains no lab", path);
  }
  return EXIT_AS_EXPECTED;
}

static int run_action(const struct action *action, const struct command_line *line) {
  struct lab_options options = {.operands = line->operands + 1,
                                .operand_count = line->operand_count - 1};
  for (size_t i = 0; i < line->option_count; i++)
    if (strstr(action->options, line->options[i].option->name) == NULL)
      return complain("lab %s: %s is not an option of this action", action->name,
                      line->options[i].option->name);
  int result = command_line_store(line, &options);
  if (result == EXIT_AS_EXPECTED)
    result = options.labs.items.failed ? complain("out of memory") : action->run(&options);
  string_list_free(&options.labs);
  return result;
}

static int lab_command(const struct command_line *line) {
  if (line->operand_count == 0)
    return complain("lab: expected an action; try 'wsfcsim lab list' or 'wsfcsim help lab'");
  struct suggestion suggestion = {.typed = line->operands[0]};
  for (size_t i = 0; i < sizeof actions / sizeof actions[0]; i++) {
    if (strcmp(actions[i].name, line->operands[0]) == 0)
      return run_action(&actions[i], line);
    suggestion_consider(&suggestion, actions[i].name);
  }
  if (suggestion.best != NULL)
    return complain("lab: unknown action '%s'; did you mean '%s'?", line->operands[0],
                    suggestion.best);
  return complain("lab: unknown action '%s'; to start a lab, use 'wsfcsim lab start NAME'",
                  line->operands[0]);
}

const struct subcommand lab_subcommand = {
    .name = "lab",
    .summary = "Take the training course, or grade a class",
    .usages = {"list [OPTIONS]", "start [NAME|NUMBER|FILE] [OPTIONS]", "submit [OPTIONS]",
               "grade FILE|FOLDER... [OPTIONS]", "page [FILE|FOLDER...] --out FILE [OPTIONS]"},
    .description =
        "list shows the course and your progress. start opens the shell in a lab, by default in "
        "the first one that you have not solved; there, use hint, grade, solution, submit, "
        "continue and next. submit writes one file with your work in all labs. grade replays the "
        "files that trainees have submitted and prints a row "
        "for each lab in them. Its exit code is 1 unless all of them solve their lab. page writes "
        "one HTML "
        "file that runs the course in a browser, or your own labs and scenarios.",
    .groups = {{"Options", option_table, 0}},
    .examples = {{"lab start drain-before-a-reboot", "Starts a lab of the course."},
                 {"lab grade submissions --out class.csv",
                  "Grades the files in a folder, for a spreadsheet."}},
    .operands = OPERANDS_FILES,
    .actions = "list start submit grade page",
    .run = lab_command,
    .report_option = "--out",
    .withdraw = lab_grade_withdraw};
