#ifndef SIM_BROWSER_PAGE_WORK_H
#define SIM_BROWSER_PAGE_WORK_H
/* The text in which the page keeps a trainee's work:
 *
 *   wsfcsim work 4 CHECKSUM
 *   SOURCE HINTS SOLUTION SETTLING TIME RECORDS END WAITS COUNTED COUNTED COUNTED VERSION
 *   >BEGAN a command that undo takes back
 *   +BEGAN a line that goes with it
 *
 * The numbers are hexadecimal.  The checksum covers the following lines.  SOURCE is the digest of
 * the lab or scenario; the page finds work by it.  TIME and RECORDS show whether the lines still
 * lead to the same state.  VERSION is that of wsfcsim, as text.
 *
 * The text has everything that a submission needs, even without the lab.  The submission ends at
 * END.  With WAITS, the last command had not ended, and there it is not interrupted.  COUNTED is
 * the struct counted_help, while HINTS and SOLUTION are what the page displays.
 *
 * Earlier formats lack END, WAITS and COUNTED.  Formats 1 and 2 have no BEGAN.  Format 1, of 0.2.0,
 * ends with RECORDS.  Format 2 continues with DEFAULTS, a number that stands for a release, and
 * PROGRAM, a digest of the version. */
#include "sim/text/text.h"
#include "sim/training/labs/lab_help.h"
#include <stdint.h>

enum { PAGE_WORK_FORMAT = 4 };

enum page_work_field {
  WORK_SOURCE,
  WORK_HINTS,
  WORK_SOLUTION,
  WORK_SETTLING,
  WORK_TIME,
  WORK_RECORDS,
  WORK_END,
  WORK_WAITS,
  WORK_COUNTED_HINTS,
  WORK_COUNTED_SOLUTION,
  WORK_COUNTED_IS_FINAL,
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

struct lab_help page_work_shown_help(const struct page_work *work);
struct counted_help page_work_counted_help(const struct page_work *work);

/* What a submission has beside the work. */
struct work_heading {
  const char *lab, *trainee;
  const char *result; /* or NULL */
  uint64_t steps;     /* since the task; 0 if they are not known */
};

/* Appends the work as a submission.  Returns false, and leaves a sentence in `text`, on failure. */
bool page_work_submit(const struct page_work *work, const struct work_heading *heading,
                      struct text *text);

#endif
