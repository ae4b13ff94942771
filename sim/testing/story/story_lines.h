#ifndef SIM_TESTING_STORY_STORY_LINES_H
#define SIM_TESTING_STORY_STORY_LINES_H
/* The layout of a story: the time, a sign, and a text that is wrapped to fit a terminal. */
#include "sim/text/text.h"
#include <stdint.h>

enum { STORY_COLUMNS = 100 };

#define STORY_DAY (UINT64_C(86400) * 1000000)

enum story_sign {
  STORY_PLAIN,
  STORY_COMMAND,
  STORY_CALL,    /* like a command, but never wrapped */
  STORY_PROBLEM, /* a warning or an error */
  STORY_DETAIL,  /* it belongs to the line above */
};

/* Initialize it with {0}. */
struct story_lines {
  uint64_t count; /* of the lines that were printed */
  uint64_t time;  /* of the last of them; it is printed only when it changes */
  bool failed;    /* memory ran out */
  bool is_live;   /* they go to stderr, beside the output of a program */
};

/* Prints `text`, which may have several lines, and frees it. */
void story_line(struct story_lines *lines, uint64_t time, enum story_sign sign, struct text *text);

/* The same from the left margin, without a time. */
void story_paragraph(struct story_lines *lines, struct text *text);

/* Appends the time of day as "00:04:10", with milliseconds if `precise`. */
void story_add_clock(struct text *out, uint64_t time, bool precise);

/* The columns that the text takes in a terminal. */
size_t story_width(const char *text);

/* Appends exactly `width` columns.  A text that is too long loses its middle, because names
 * often differ only in their ends. */
void story_add_cell(struct text *out, const char *text, size_t width);

#endif
