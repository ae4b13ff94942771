/* wsfcsim lab grade: replays the submissions of a class. */
#include "model/state/object_name.h"
#include "sim/testing/server/shared_submission.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/lab/class_grading.h"
#include "tools/command/lab/lab_actions.h"
#include "tools/command/subcommands.h"
#include "tools/command/whatif/trial_guard.h"
#include <stdlib.h>
#include <string.h>

/* --- finding the files --- */

/* Learning platforms export a folder for each trainee. A folder that cannot be read is added
 * itself, and becomes a row. Pipes could block. */
static void find_in(const char *folder, struct string_list *files) {
  struct string_list entries = {0};
  if (folder_list(folder, &entries) != NULL)
    string_list_add(files, folder);
  for (const char *path = NULL; (path = string_list_next(&entries, path)) != NULL;) {
    enum file_type type = file_identify(path).type;
    if (class_file_is_litter(path) || type == FILE_IS_DEVICE_OR_PIPE)
      continue;
    if (type != FILE_IS_FOLDER)
      string_list_add(files, path);
    else if (!folder_skip_if_linked(path))
      find_in(path, files);
  }
  string_list_free(&entries);
}

static int find_files(const struct lab_options *options, struct string_list *files) {
  if (options->operand_count == 0)
    return complain("lab grade: expected submissions, or a folder with them");
  for (size_t i = 0; i < options->operand_count; i++) {
    const char *path = options->operands[i];
    enum file_type type = file_identify(path).type;
    if (type == FILE_IS_MISSING)
      return complain("lab grade: %s: no such file or folder", path);
    if (type == FILE_IS_FOLDER)
      find_in(path, files);
    else
      string_list_add(files, path);
  }
  return files->items.failed ? complain("out of memory") : EXIT_AS_EXPECTED;
}

/* --- one submission --- */

struct grading {
  struct lab *lab;
  const struct submission *submission;
  struct lab_verdict *verdict;
};

static void replay(void *context) {
  const struct grading *grading = context;
  *grading->verdict = shared_submission_is(grading->submission)
                          ? shared_submission_replay(grading->lab, grading->submission)
                          : lab_replay(grading->lab, grading->submission);
}

/* A submission that crashes the simulator must not cost the others their grades. */
static void replay_guarded(struct lab *lab, bool is_earlier, const struct submission *submission,
                           struct class_row *row) {
  if (is_earlier)
    print_format(stderr, "wsfcsim: %s: graded against an earlier version of the lab %s\n",
                 row->path, lab->name);
  const char *crash = trial_guard_run(replay, &(struct grading){lab, submission, &row->verdict});
  if (crash != NULL)
    class_row_reject(row, LAB_NOT_REPLAYED, crash);
}

/* --- the class --- */

static int report(const struct class_format *format, const char *out, const struct class_row *rows,
                  size_t count) {
  char error[OUTPUT_ERROR_SIZE] = "out of memory";
  struct text text = {0};
  bool all_solved = true, lacks_lab = false;
  for (size_t i = 0; i < count; i++) {
    all_solved = all_solved && rows[i].verdict.result == LAB_SOLVED;
    lacks_lab = lacks_lab || rows[i].verdict.result == LAB_UNKNOWN;
  }
  if (lacks_lab) /* the report itself is also that of the page */
    print_text(stderr, "wsfcsim: a lab is unknown; name its file or folder with --labs\n");
  text_add(&text, out != NULL ? format->file_start : "");
  format->write(rows, count, &text);
  bool ok = !text.failed && (out == NULL || output_write(out, &format->output, &text, error));
  if (ok && out == NULL)
    print_text(stdout, text_get(&text));
  text_free(&text);
  if (!ok)
    return complain("lab grade: %s", error);
  return all_solved ? EXIT_AS_EXPECTED : EXIT_DIFFERENCE;
}

static int grade_class(const struct lab_course labs[LAB_SOURCES], const struct string_list *files,
                       const struct class_format *format, const char *out) {
  struct class_rows rows = {.labs = labs, .replay = replay_guarded};
  for (const char *path = NULL; (path = string_list_next(files, path)) != NULL;)
    class_rows_grade_file(&rows, path);
  class_rows_sort(&rows);
  int result = rows.failed      ? complain("out of memory")
               : rows.count > 0 ? report(format, out, rows.items, rows.count)
                                : complain("lab grade: found no submissions");
  for (size_t i = 0; i < rows.count; i++) {
    lab_verdict_free(&rows.items[i].verdict);
    text_free(&rows.items[i].note);
  }
  free(rows.items);
  return result;
}

/* Without --format, the name of the output file decides. */
static const char *format_name(const struct lab_options *options) {
  const char *suffix = options->out != NULL ? strrchr(options->out, '.') : NULL;
  if (options->format != NULL)
    return options->format;
  if (options->by_trainee)
    return suffix != NULL && (object_name_is(suffix, ".html") || object_name_is(suffix, ".htm"))
               ? "html"
               : "csv";
  if (suffix != NULL && object_name_is(suffix, ".csv"))
    return "csv";
  return suffix != NULL && object_name_is(suffix, ".xml") ? "junit" : "table";
}

/* The other formats are a trainer's records, which a mistyped command must not cost. */
bool lab_grade_withdraw(const struct command_line *line, const char *path, char *error) {
  const struct output_file report = {path, &class_format_find("junit", false)->output, NULL};
  const struct lab_options options = {.out = path,
                                      .format = command_line_find(line, "--format").value,
                                      .by_trainee =
                                          command_line_find(line, "--by-trainee").option != NULL};
  if (line->operand_count == 0 || strcmp(line->operands[0], "grade") != 0 ||
      strcmp(format_name(&options), "junit") != 0 || !output_check(path, report.kind, NULL, error))
    return true;
  return output_write_set(&report, 1, NULL, error);
}

int lab_grade(const struct lab_options *options) {
  char error[OUTPUT_ERROR_SIZE];
  const struct class_format *format = class_format_find(format_name(options), options->by_trainee);
  if (format == NULL)
    return complain("lab grade: --format '%s': expected %s", options->format,
                    options->by_trainee ? "csv or html with --by-trainee"
                                        : "table, csv or junit; html needs --by-trainee");
  if (options->out != NULL && !output_check(options->out, &format->output, NULL, error))
    return complain("lab grade: %s", error);
  struct lab_course labs[LAB_SOURCES] = {{0}};
  struct string_list files = {0};
  int result = find_files(options, &files);
  if (result == EXIT_AS_EXPECTED && options->labs.items.used > 0)
    result = lab_options_course(options, &labs[OWN_LABS]);
  if (result == EXIT_AS_EXPECTED && !(lab_course_add_built_in(&labs[COURSE_LABS], error) &&
                                      lab_course_add_earlier(&labs[EARLIER_LABS], error)))
    result = complain("%s", error);
  if (result == EXIT_AS_EXPECTED)
    result = grade_class(labs, &files, format, options->out);
  for (size_t i = 0; i < LAB_SOURCES; i++)
    lab_course_free(&labs[i]);
  string_list_free(&files);
  return result;
}
