/* wsfcsim lab submit: one file with the work in all labs, from the progress folder. */
#include "sim/training/labs/course_submission.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/lab/lab_actions.h"
#include "tools/command/lab/lab_progress.h"
#include "tools/command/subcommands.h"
#include <stdlib.h>
#include <string.h>

static const struct output_kind course_output = {.name = "a course submission",
                                                 .prefix = COURSE_SUBMISSION_PREFIX};

struct collection {
  const char *trainee;
  struct text labs;
  size_t count, solved;
};

/* A solved lab is handed in with the attempt that solved it, and not with a later one. */
static void collect(struct collection *collection, const char *name, const struct lab *lab) {
  for (enum lab_progress progress = LAB_IS_SOLVED; progress != LAB_IS_NEW; progress--) {
    char error[LAB_ERROR_SIZE];
    size_t size = 0;
    char *bytes = lab_progress_file(name, lab, progress, &size, error);
    if (error[0] != '\0')
      print_format(stderr, "wsfcsim: the %s attempt at %s is left out: %s\n",
                   progress == LAB_IS_SOLVED ? "solving" : "unfinished", name, error);
    if (bytes == NULL)
      continue;
    struct text *labs = &collection->labs;
    size_t start = labs->used;
    course_submission_add(collection->trainee, bytes, size, labs);
    /* Before 0.12.0, only the folder said that the attempt had solved the lab. */
    if (progress == LAB_IS_SOLVED && !labs->failed &&
        strstr(text_get(labs) + start, "\n" SUBMISSION_RESULT_KEY) == NULL)
      text_add(labs, SUBMISSION_RESULT_KEY " " SUBMISSION_SOLVED "\n");
    collection->count++;
    collection->solved += progress == LAB_IS_SOLVED;
    free(bytes);
    return;
  }
}

/* Without --labs, labs that were opened as files or have left the course follow the course. */
static int collect_all(struct collection *collection, const struct lab_options *options) {
  struct lab_course course = {0};
  struct string_list names = {0};
  int result = lab_options_course(options, &course);
  for (size_t i = 0; result == EXIT_AS_EXPECTED && i < course.count; i++)
    if (lab_course_find(&course, course.labs[i]->name) == i)
      collect(collection, course.labs[i]->name, course.labs[i]);
  if (options->labs.items.used == 0)
    lab_progress_names(&names);
  for (const char *name = NULL; (name = string_list_next(&names, name)) != NULL;)
    if (lab_course_find(&course, name) == course.count)
      collect(collection, name, NULL);
  collection->labs.failed = collection->labs.failed || names.items.failed;
  string_list_free(&names);
  lab_course_free(&course);
  return result;
}

static int write_collection(const struct collection *collection, const char *path) {
  char error[LAB_ERROR_SIZE + OUTPUT_ERROR_SIZE];
  struct text file = {0};
  if (collection->count == 0)
    return complain("lab submit: there is no work to submit; begin with 'wsfcsim lab start'");
  bool ok = course_submission_begin(collection->trainee, collection->count, &file, error);
  text_add(&file, text_get(&collection->labs));
  file.failed = file.failed || collection->labs.failed;
  ok = ok && output_write(path, &course_output, &file, error);
  text_free(&file);
  if (!ok)
    return complain("lab submit: %s", error);
  print_format(stderr, /* the file itself may go to standard output */
               "Wrote %s: the work of %s, %zu solved and %zu unfinished. Give this file to your "
               "trainer.\n",
               path, collection->trainee, collection->solved,
               collection->count - collection->solved);
  return EXIT_AS_EXPECTED;
}

int lab_submit(const struct lab_options *options) {
  char name[SUBMISSION_FIELD_SIZE], path[FILE_PATH_SIZE];
  if (options->operand_count > 0)
    return complain("lab submit: '%s': unexpected argument; --out names the file",
                    options->operands[0]);
  struct collection collection = {.trainee = lab_trainee_name(options->trainee, name)};
  lab_submission_path("course", collection.trainee, path);
  int result = collect_all(&collection, options);
  if (result == EXIT_AS_EXPECTED)
    result = write_collection(&collection, options->out != NULL ? options->out : path);
  text_free(&collection.labs);
  return result;
}
