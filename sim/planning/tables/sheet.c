#include "sim/planning/tables/sheet.h"
#include "sim/planning/tables/sheet_builder.h"
#include "sim/planning/tables/sheet_limits.h"
#include <csv.h>
#include <stdio.h>
#include <string.h>

enum { LINES_LOOKED_AT = 40, BYTES_LOOKED_AT = 4 << 20 };

struct reading {
  struct sheet_builder builder;
  size_t line, row_line; /* the current line, and the first line of the current row */
  bool open;             /* the row is unfinished */
};

static bool is_blank(const char *text, size_t length) {
  size_t i = 0;
  while (i < length && strchr(" \t\r\n", text[i]) != NULL)
    i++;
  return i == length;
}

/* A list that was copied from Markdown has such a line before and after it. */
static bool is_code_fence(const char *text, size_t length, char separator) {
  return length >= 3 && memcmp(text, "```", 3) == 0 && memchr(text, separator, length) == NULL;
}

static void take_cell(void *bytes, size_t length, void *context) {
  struct reading *reading = context;
  sheet_builder_add_cell(&reading->builder, bytes, length);
}

static void take_row(int character, void *context) {
  struct reading *reading = context;
  (void)character;
  sheet_builder_end_row(&reading->builder, reading->row_line);
  reading->open = false;
}

static size_t line_length(const char *text, size_t length) {
  size_t i = 0;
  while (i < length && text[i] != '\n' && text[i] != '\r')
    i++;
  if (i + 1 < length && text[i] == '\r' && text[i + 1] == '\n')
    i++;
  return i < length ? i + 1 : length;
}

/* Chooses the separator that occurs in most of the first lines.  In a tie the comma loses,
 * because titles and decimal numbers contain commas too. */
static char separator_of(const char *text, size_t length) {
  static const char separators[] = {',', ';', '\t'};
  size_t lines[3] = {0}, line = 0, best = 0;
  bool seen[3] = {false}, quoted = false;
  length = length < BYTES_LOOKED_AT ? length : BYTES_LOOKED_AT;
  for (size_t i = 0; i <= length && line < LINES_LOOKED_AT; i++) {
    char c = '\n';
    if (i < length && text[i] != '\r')
      c = text[i];
    quoted = quoted != (c == '"');
    for (size_t k = 0; k < 3 && !quoted; k++) {
      seen[k] = seen[k] || c == separators[k];
      if (c != '\n')
        continue;
      lines[k] += seen[k];
      seen[k] = false;
    }
    line += c == '\n' && !quoted;
  }
  for (size_t k = 1; k < 3; k++)
    best = lines[k] > 0 && lines[k] >= lines[best] ? k : best;
  return separators[best];
}

/* Returns the length in bytes of the metadata lines (#TYPE, sep=) above the table. */
static size_t look_at_beginning(const char *text, size_t length, struct reading *reading) {
  size_t skipped = 0;
  for (;;) {
    const char *start = text + skipped;
    if (skipped == length || (*start != 's' && *start != '#'))
      break;
    size_t line = line_length(start, length - skipped);
    if (line >= 5 && strncmp(start, "sep=", 4) == 0 && strchr(",;\t|", start[4]) != NULL)
      reading->builder.sheet->separator = start[4];
    else if (line < 5 || strncmp(start, "#TYPE", 5) != 0)
      break;
    skipped += line;
    reading->line++;
  }
  if (reading->builder.sheet->separator == '\0')
    reading->builder.sheet->separator = separator_of(text + skipped, length - skipped);
  return skipped;
}

static bool parse(const char *path, const char *text, size_t length, struct reading *reading,
                  char *error, size_t room) {
  struct csv_parser parser;
  size_t parsed = 0, line = 0;
  if (csv_init(&parser, CSV_STRICT | CSV_STRICT_FINI) != 0) {
    snprintf(error, room, "%s: out of memory", path);
    return false;
  }
  csv_set_delim(&parser, (unsigned char)reading->builder.sheet->separator);
  for (size_t at = 0; at < length && parsed == line; at += line, reading->line++) {
    line = line_length(text + at, length - at);
    if (!reading->open && is_code_fence(text + at, line, reading->builder.sheet->separator)) {
      parsed = line;
      continue;
    }
    if (!reading->open)
      reading->row_line = reading->line;
    reading->open = reading->open || !is_blank(text + at, line);
    parsed = csv_parse(&parser, text + at, line, take_cell, take_row, reading);
  }
  bool whole = parsed == line && csv_fini(&parser, take_cell, take_row, reading) == 0;
  if (reading->builder.failed || csv_error(&parser) == CSV_ENOMEM)
    snprintf(error, room, "%s: out of memory", path);
  else if (!whole && parsed != line)
    snprintf(error, room,
             "%s:%zu: expected a separator at character %zu; a value that contains quotation marks "
             "must be quoted, and those marks doubled",
             path, reading->line - 1, parsed + 1);
  else if (!whole)
    snprintf(error, room, "%s:%zu: a quotation mark that is never closed", path, reading->row_line);
  csv_free(&parser);
  return whole && !reading->builder.failed;
}

bool sheet_parse(const char *path, const char *text, size_t length, struct sheet *sheet,
                 char *error, size_t room) {
  struct reading reading = {.builder = {.sheet = sheet}, .line = 1};
  *sheet = (struct sheet){0};
  size_t skipped = look_at_beginning(text, length, &reading), line = 0;
  const char *problem =
      sheet_limits_problem_of_csv(text + skipped, length - skipped, sheet->separator, &line);
  if (problem != NULL)
    snprintf(error, room, "%s:%zu: %s", path, reading.line + line, problem);
  bool good =
      problem == NULL && parse(path, text + skipped, length - skipped, &reading, error, room);
  if (good && sheet->row_count == 0) {
    snprintf(error, room, "%s: the file is empty", path);
    good = false;
  }
  if (good)
    sheet_builder_finish(&reading.builder);
  else
    sheet_free(sheet);
  return good;
}
