#include "sim/testing/story/story_lines.h"
#include "sim/clusapi/sdk/win32_types.h"
#include "sim/text/characters.h"
#include "sim/text/terminal_safety.h"
#include <errno.h>
#include <inttypes.h>
#include <string.h>

enum { CLOCK_COLUMNS = 12 };

/* wcwidth() depends on the locale, and Windows does not have it. */
static size_t columns_of_character(uint32_t c) {
  static const struct {
    uint32_t first, last, columns;
  } ranges[] = {{0x0300, 0x036F, 0}, /* combining accents */
                {0x1100, 0x115F, 2}, {0x2E80, 0xA4CF, 2},   {0xAC00, 0xD7A3, 2},
                {0xF900, 0xFAFF, 2}, {0xFE30, 0xFE6F, 2},   {0xFF00, 0xFF60, 2},
                {0xFFE0, 0xFFE6, 2}, {0x1F300, 0x1FAFF, 2}, {0x20000, 0x3FFFD, 2}};
  for (size_t i = 0; i < sizeof ranges / sizeof ranges[0] && c >= ranges[i].first; i++)
    if (c <= ranges[i].last)
      return ranges[i].columns;
  return 1;
}

size_t story_width(const char *text) {
  size_t width = 0;
  while (*text != '\0')
    width += columns_of_character(utf8_take(&text));
  return width;
}

/* Returns the end of what fits into so many columns of one line. */
static const char *end_of_fitting(const char *text, size_t columns) {
  for (size_t width = 0; *text != '\0' && *text != '\n';) {
    const char *next = text;
    width += columns_of_character(utf8_take(&next));
    if (width > columns)
      break;
    text = next;
  }
  return text;
}

void story_add_cell(struct text *out, const char *text, size_t width) {
  static const char gap[] = "...";
  size_t start = out->used;
  if (story_width(text) > width) {
    size_t kept = width - strlen(gap);
    const char *end = end_of_fitting(text, kept / 2);
    text_format(out, "%.*s%s", (int)(end - text), text, gap);
    while (story_width(text) > kept - kept / 2)
      (void)utf8_take(&text);
  }
  text_add(out, text);
  if (!out->failed)
    text_pad(out, ' ', width - story_width(text_get(out) + start));
}

void story_add_clock(struct text *out, uint64_t time, bool precise) {
  unsigned seconds = (unsigned)(time % STORY_DAY / 1000000);
  text_format(out, "%02u:%02u:%02u", seconds / 3600, seconds / 60 % 60, seconds % 60);
  if (precise)
    text_format(out, ".%03u", (unsigned)(time / 1000 % 1000));
}

/* A line is broken at a blank, and if possible not within square brackets. */
static const char *end_of_line(const char *text, size_t columns) {
  const char *end = end_of_fitting(text, columns), *blank = NULL, *outside = NULL;
  bool in_brackets = false;
  if (*end == '\0' || *end == '\n')
    return end;
  for (const char *at = text + 1; at <= end; at++) {
    in_brackets = *at == '[' || (in_brackets && *at != ']');
    blank = *at == ' ' ? at : blank;
    outside = *at == ' ' && !in_brackets ? at : outside;
  }
  if (blank != NULL)
    return outside != NULL ? outside : blank;
  const char *item = end; /* a list of names has no blanks */
  while (item > text && item[-1] != ',')
    item--;
  return item > text ? item : end;
}

/* Writes and frees the text.  A program must see the same errno and last error as without a story.
 */
static void write_lines(struct story_lines *lines, struct text *out) {
  int number = errno;
#ifdef _WIN32
  DWORD last_error = GetLastError();
#endif
  terminal_write_safely(lines->is_live ? stderr : stdout, text_get(out));
  if (lines->is_live)
    (void)fflush(stderr); /* on Windows it has a buffer */
  lines->failed |= out->failed;
  text_free(out);
#ifdef _WIN32
  SetLastError(last_error);
#endif
  errno = number;
}

/* The first line follows `margin`.  Further ones are indented by `indent`. */
static void print_wrapped(struct story_lines *lines, const char *margin, size_t indent,
                          size_t columns, struct text *text) {
  const char *rest = text_get(text);
  struct text out = {0};
  for (size_t column = strlen(margin); *rest != '\0'; column = indent, margin = "") {
    const char *end = end_of_line(rest, columns - column);
    text_format(&out, "%*s%.*s\n", end > rest ? (int)column : 0, margin, (int)(end - rest), rest);
    rest = end + (*end == '\n');
    rest += strspn(rest, " ");
    lines->count++;
  }
  write_lines(lines, &out);
  lines->failed |= text->failed;
  text_free(text);
}

void story_line(struct story_lines *lines, uint64_t time, enum story_sign sign, struct text *text) {
  static const char *const signs[] = {[STORY_PLAIN] = "   ",
                                      [STORY_COMMAND] = " > ",
                                      [STORY_CALL] = " > ",
                                      [STORY_PROBLEM] = " ! ",
                                      [STORY_DETAIL] = "     "};
  struct text heading = {0}, margin = {0};
  if (lines->count == 0)
    text_add(&heading,
             "hh:mm:ss       Simulated time. > marks a command, ! a warning or an error.\n");
  if (time / STORY_DAY != lines->time / STORY_DAY)
    text_format(&heading, "Day %" PRIu64 "\n", time / STORY_DAY + 1);
  write_lines(lines, &heading);
  if (lines->count == 0 || time != lines->time)
    story_add_clock(&margin, time, true);
  else
    text_pad(&margin, ' ', CLOCK_COLUMNS);
  text_add(&margin, signs[sign]);
  lines->time = time;
  lines->failed |= margin.failed;
  print_wrapped(lines, text_get(&margin), CLOCK_COLUMNS + strlen(signs[STORY_DETAIL]),
                sign == STORY_CALL ? SIZE_MAX : STORY_COLUMNS, text);
  text_free(&margin);
}

void story_paragraph(struct story_lines *lines, struct text *text) {
  print_wrapped(lines, "", 2, STORY_COLUMNS, text);
}
