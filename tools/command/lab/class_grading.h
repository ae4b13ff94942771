#ifndef TOOLS_COMMAND_LAB_CLASS_GRADING_H
#define TOOLS_COMMAND_LAB_CLASS_GRADING_H
/* Turns the files of a class into rows of results, for `wsfcsim lab grade` and for the lab page. */
#include "tools/command/lab/class_report.h"
#include "tools/command/lab/lab_course.h"

/* The labs that a submission may be for, in the order in which they are searched. */
enum { OWN_LABS, COURSE_LABS, EARLIER_LABS, LAB_SOURCES };

struct class_rows {
  const struct lab_course *labs; /* LAB_SOURCES of them */
  /* The own labs came with the submissions, so a trainee may have handed one in.  They only add
   * versions then.  With --labs, they hide the built-in labs of their names. */
  bool labs_were_dropped;
  /* Sets the row's verdict.  It must return even if the simulator crashes. */
  void (*replay)(struct lab *lab, bool is_earlier, const struct submission *submission,
                 struct class_row *row);
  struct class_row *items;
  size_t count;
  bool failed;
};

/* Adds a row for each submission in the file, and none for an earlier report.  Rows keep `path`. */
void class_rows_grade_file(struct class_rows *rows, const char *path);
void class_rows_add_damaged(struct class_rows *rows, const char *path, const char *problem);
void class_rows_sort(struct class_rows *rows);
void class_row_reject(struct class_row *row, enum lab_result result, const char *reason);

/* Whether this is what Windows and macOS leave in folders and archives. */
bool class_file_is_litter(const char *path);

#endif
