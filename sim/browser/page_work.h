#ifndef SIM_BROWSER_PAGE_WORK_H
#define SIM_BROWSER_PAGE_WORK_H
/* The text in which the page keeps a trainee's work:
 *
 *   wsfcsim work 3 CHECKSUM
 *   SOURCE HINTS SOLUTION SETTLING TIME RECORDS VERSION
 *   >BEGAN a command that undo takes back
 *   +BEGAN a line that goes with it
 *
 * The numbers are hexadecimal.  The checksum covers the following lines.  SOURCE is the digest of
 * the lab or scenario; the page finds work by it.  TIME and RECORDS show whether the lines still
 * lead to the same state.  VERSION is that of wsfcsim, as text.  With the times at which the lines
 * BEGAN, the text has everything that a submission needs.
 *
 * Formats 1 and 2 have no BEGAN.  Format 1, of 0.2.0, ends with RECORDS.  Format 2 continues with
 * DEFAULTS, a number that stands for a release, and PROGRAM, a digest of the version. */
#include "sim/text/text.h"
#include <stdint.h>

enum { PAGE_WORK_FORMAT = 3 };

enum page_work_field {
  WORK_SOURCE,
  WORK_HINTS,
  WORK_SOLUTION,
  WORK_SETTLING,
  WORK_TIME,
  WORK_RECORDS,
  WORK_FIELD_COUNT
};

struct saved_line {
  const char *command;
  uint64_t began; /* 0 in formats 1 and 2 */
  bool with_previous;
};

struct page_work {
  uint64_t format;
  uint64_t fields[WORK_FIELD_COUNT];
  const char *version;
  struct saved_line *lines;
  size_t count;
  char *bytes; /* holds the texts */
};

/* Appends a line to `lines`, which page_work_write() takes. */
void page_work_add_line(struct text *lines, struct saved_line line);
void page_work_write(const uint64_t fields[WORK_FIELD_COUNT], const struct text *lines,
                     struct text *text);

/* Returns NULL, or a sentence for the trainee.  Call page_work_free() in either case. */
const char *page_work_read(const char *text, struct page_work *work);
void page_work_free(struct page_work *work);

bool page_work_is_of_this_version(const struct page_work *work);

#endif
