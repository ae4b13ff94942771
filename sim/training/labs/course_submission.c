#include "sim/training/labs/course_submission.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { COURSE_FORMAT_VERSION = 1 };

static const char course_blanks[] = " \t";

static const char *after_line(const char *line) {
  const char *end = line + strcspn(line, "\r\n");
  return end + (end[0] != '\0') + (end[0] == '\r' && end[1] == '\n');
}

static bool line_begins_with(const char *line, const char *prefix) {
  return strncmp(line + strspn(line, course_blanks), prefix, strlen(prefix)) == 0;
}

/* --- writing --- */

bool course_submission_begin(const char *trainee, size_t labs, struct text *text,
                             char error[LAB_ERROR_SIZE]) {
  if (labs > COURSE_SUBMISSION_LABS_MAX) {
    snprintf(error, LAB_ERROR_SIZE, "a file has at most %d labs", COURSE_SUBMISSION_LABS_MAX);
    return false;
  }
  text_format(text, COURSE_SUBMISSION_PREFIX "%d\n", COURSE_FORMAT_VERSION);
  submission_write_trainee(trainee, text);
  text_format(text, "labs: %zu\n", labs);
  return submission_takes_trainee(trainee, error);
}

void course_submission_add(const char *trainee, const char *bytes, size_t size, struct text *text) {
  struct text own = {0};
  submission_decode(bytes, size, &own, NULL);
  text_add(text, "\n");
  for (const char *line = text_get(&own); *line != '\0'; line = after_line(line))
    if (line_begins_with(line, "trainee:"))
      submission_write_trainee(trainee, text);
    else
      text_format(text, "%.*s\n", (int)strcspn(line, "\r\n"), line);
  text->failed = text->failed || own.failed;
  text_free(&own);
}

/* --- reading --- */

static void skip_line(struct course_reader *reader) {
  reader->rest = after_line(reader->rest);
  reader->line++;
}

/* Stops at the end, or at the first line of a lab or of a course submission. */
static void skip_to_beginning(struct course_reader *reader) {
  while (*reader->rest != '\0' && !line_begins_with(reader->rest, SUBMISSION_PREFIX) &&
         !line_begins_with(reader->rest, COURSE_SUBMISSION_PREFIX))
    skip_line(reader);
}

/* Only the first problem is reported, because the others may follow from it. */
static void report(struct course_reader *reader, size_t line, const char *problem) {
  if (reader->problem[0] == '\0')
    snprintf(reader->problem, sizeof reader->problem, "line %zu: %s", line, problem);
}

/* Takes the next line that is not empty, if it begins with `key`. Otherwise `value` is empty. */
static void read_value(struct course_reader *reader, const char *key, const char *problem,
                       char value[SUBMISSION_FIELD_SIZE]) {
  while (*reader->rest != '\0' &&
         strcspn(reader->rest + strspn(reader->rest, course_blanks), "\r\n") == 0)
    skip_line(reader);
  size_t line = reader->line + 1;
  value[0] = '\0';
  if (line_begins_with(reader->rest, key)) {
    const char *start = reader->rest + strspn(reader->rest, course_blanks) + strlen(key);
    start += strspn(start, course_blanks);
    size_t length = strcspn(start, "\r\n");
    while (length > 0 && strchr(course_blanks, start[length - 1]) != NULL)
      length--;
    if (length < SUBMISSION_FIELD_SIZE)
      snprintf(value, SUBMISSION_FIELD_SIZE, "%.*s", (int)length, start);
    skip_line(reader);
  }
  if (value[0] == '\0')
    report(reader, line, problem);
}

/* Returns 0 if the line has no usable number. */
static size_t read_number(struct course_reader *reader, const char *key, const char *problem) {
  char value[SUBMISSION_FIELD_SIZE];
  read_value(reader, key, problem, value);
  size_t digits = strspn(value, "0123456789");
  size_t number = value[digits] == '\0' && digits <= 9 ? (size_t)strtoul(value, NULL, 10) : 0;
  if (number == 0)
    report(reader, reader->line, problem);
  return number;
}

bool course_reader_open(struct course_reader *reader, const char *bytes, size_t size) {
  *reader = (struct course_reader){.rest = ""};
  size_t damaged_line = 0;
  const char *problem = submission_decode(bytes, size, &reader->text, &damaged_line);
  for (size_t i = 0; i < reader->text.used; i++) /* a NUL byte would hide the labs after it */
    if (reader->text.bytes[i] == '\0')
      reader->text.bytes[i] = '?';
  reader->rest = text_get(&reader->text);
  skip_to_beginning(reader);
  if (!line_begins_with(reader->rest, COURSE_SUBMISSION_PREFIX))
    return false;
  if (damaged_line > 0) /* the other labs are still graded */
    report(reader, damaged_line, problem);
  if (read_number(reader, COURSE_SUBMISSION_PREFIX, "expected the version of the format") >
      COURSE_FORMAT_VERSION) {
    report(reader, reader->line, "this format needs a newer version of wsfcsim");
    reader->rest = "";
  }
  read_value(reader, "trainee:", "expected 'trainee:' and a name", reader->trainee);
  reader->announced = read_number(reader, "labs:", "expected 'labs:' and their number");
  skip_to_beginning(reader);
  return true;
}

static void report_end(struct course_reader *reader) {
  char problem[128];
  if (line_begins_with(reader->rest, COURSE_SUBMISSION_PREFIX))
    report(reader, reader->line + 1, "another course submission follows; each needs its own file");
  else if (*reader->rest != '\0')
    report(reader, reader->line + 1, "the file has more labs than its heading says, or too many");
  snprintf(problem, sizeof problem, "the file is cut off or damaged: it has %zu of %zu labs",
           reader->found, reader->announced);
  if (reader->found < reader->announced)
    report(reader, reader->line, problem);
}

/* Labs beyond the announced number may be those of another trainee. */
bool course_reader_next(struct course_reader *reader, struct submission *submission,
                        char error[LAB_ERROR_SIZE]) {
  const char *start = reader->rest;
  size_t lines_before = reader->line;
  if (!line_begins_with(start, SUBMISSION_PREFIX) || reader->found == COURSE_SUBMISSION_LABS_MAX ||
      (reader->found > 0 && reader->found == reader->announced)) {
    report_end(reader);
    return false;
  }
  skip_line(reader);
  skip_to_beginning(reader);
  reader->found++;
  if (submission_parse_part(start, (size_t)(reader->rest - start), lines_before, submission, error))
    error[0] = '\0';
  if (reader->trainee[0] != '\0')
    memcpy(submission->trainee, reader->trainee, sizeof submission->trainee);
  return true;
}

void course_reader_close(struct course_reader *reader) {
  text_free(&reader->text);
}
