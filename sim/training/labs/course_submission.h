#ifndef SIM_TRAINING_LABS_COURSE_SUBMISSION_H
#define SIM_TRAINING_LABS_COURSE_SUBMISSION_H
/* One file with a trainee's submissions for several labs (docs/formats.md). Each lab is
 * read by itself, so damage to one does not cost the others.
 * clients/web/source/state/course_file.ts writes the same format. */
#include "sim/training/labs/submission.h"

/* How the file begins. The format's version follows. */
#define COURSE_SUBMISSION_PREFIX "wsfcsim course "

enum { COURSE_SUBMISSION_FILE_MAX = 64 << 20, COURSE_SUBMISSION_LABS_MAX = 1000 };

/* Appends the heading. Returns false and sets `error` if the name or the count is not usable. */
bool course_submission_begin(const char *trainee, size_t labs, struct text *text,
                             char error[LAB_ERROR_SIZE]);

/* Appends the file of a valid submission, with `trainee` in place of the name that it has. */
void course_submission_add(const char *trainee, const char *bytes, size_t size, struct text *text);

struct course_reader {
  char trainee[SUBMISSION_FIELD_SIZE]; /* empty if the heading has no usable name */
  char problem[LAB_ERROR_SIZE]; /* of the file as a whole, or empty; final after the last lab */
  size_t announced, found;      /* labs */
  struct text text;
  const char *rest;
  size_t line; /* the number of lines before `rest` */
};

/* Returns false if the file is no course submission. Text before the heading, such as the greeting
 * of a mail, is ignored. Call course_reader_close() in either case. */
bool course_reader_open(struct course_reader *reader, const char *bytes, size_t size);

/* Returns false after the last lab. Otherwise `submission` and `error` are set as by
 * submission_parse(), and `error` is empty unless this lab is damaged. The name in the heading
 * counts for all labs, so a trainer corrects it in one place. */
bool course_reader_next(struct course_reader *reader, struct submission *submission,
                        char error[LAB_ERROR_SIZE]);

void course_reader_close(struct course_reader *reader);

#endif
