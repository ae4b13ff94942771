#include "sim/tables/sheet.h"
#include "sim/tables/file_text.h"
#include "sim/tables/sheet_value.h"
#include <csv.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LINES_LOOKED_AT = 40 };

struct reading {
  struct sheet *sheet;
  size_t text_used, text_room, cell_count, cell_room, row_room;
  size_t line, row_line; /* the current line, and the first line of the current row */
  struct sheet_row row;
  bool open, in_row, filled; /* the row is unfinished; has a cell; has a non-empty cell */
  bool failed;               /* memory ran out */
};

/* The new capacity of an array: twice what is needed, if it has to grow. */
static size_t enough(size_t room, size_t needed) {
  return needed <= room ? room : 2 * needed + 64;
}

/* Each array grows by itself; false if memory runs out. */
static bool make_room(struct reading *reading, size_t text, size_t cells, size_t rows) {
  struct sheet *sheet = reading->sheet;
  size_t text_room = enough(reading->text_room, reading->text_used + text);
  size_t cell_room = enough(reading->cell_room, reading->cell_count + cells);
  size_t row_room = enough(reading->row_room, sheet->row_count + rows);
  char *more_text = text_room == reading->text_room ? NULL : realloc(sheet->text, text_room);
  if (more_text != NULL) {
    sheet->text = more_text;
    reading->text_room = text_room;
  }
  size_t *more_cells =
      cell_room == reading->cell_room ? NULL : realloc(sheet->cell, cell_room * sizeof *more_cells);
  if (more_cells != NULL) {
    sheet->cell = more_cells;
    reading->cell_room = cell_room;
  }
  struct sheet_row *more_rows =
      row_room == reading->row_room ? NULL : realloc(sheet->rows, row_room * sizeof *more_rows);
  if (more_rows != NULL) {
    sheet->rows = more_rows;
    reading->row_room = row_room;
  }
  reading->failed = reading->failed || reading->text_room < text_room ||
                    reading->cell_room < cell_room || reading->row_room < row_room;
  return !reading->failed;
}

static bool is_blank(const char *text, size_t length) {
  size_t i = 0;
  while (i < length && strchr(" \t\r\n", text[i]) != NULL)
    i++;
  return i == length;
}

/* Stores a trimmed cell.  PerfMon writes " " for a missing value. */
static void take_cell(void *bytes, size_t length, void *context) {
  struct reading *reading = context;
  struct sheet *sheet = reading->sheet;
  const char *value = bytes;
  while (length > 0 && is_blank(value + length - 1, 1))
    length--;
  while (length > 0 && is_blank(value, 1)) {
    value++;
    length--;
  }
  if (!reading->in_row)
    reading->row = (struct sheet_row){.line = reading->row_line, .first = reading->cell_count};
  reading->in_row = true;
  reading->filled = reading->filled || length > 0;
  if (!make_room(reading, length + 1, 1, 0))
    return;
  sheet->cell[reading->cell_count++] = reading->text_used;
  if (length > 0)
    memcpy(sheet->text + reading->text_used, value, length);
  sheet->text[reading->text_used + length] = '\0';
  reading->text_used += length + 1;
  reading->row.count++;
}

static void take_row(int character, void *context) {
  struct reading *reading = context;
  struct sheet *sheet = reading->sheet;
  (void)character;
  if (!reading->filled)
    reading->cell_count = reading->row.first;
  else if (make_room(reading, 0, 0, 1))
    sheet->rows[sheet->row_count++] = reading->row;
  reading->open = reading->in_row = reading->filled = false;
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
    size_t line = line_length(text + skipped, length - skipped);
    const char *start = text + skipped;
    if (line >= 5 && strncmp(start, "sep=", 4) == 0 && strchr(",;\t|", start[4]) != NULL)
      reading->sheet->separator = start[4];
    else if (line < 5 || strncmp(start, "#TYPE", 5) != 0)
      break;
    skipped += line;
    reading->line++;
  }
  if (reading->sheet->separator == '\0')
    reading->sheet->separator = separator_of(text + skipped, length - skipped);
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
  csv_set_delim(&parser, (unsigned char)reading->sheet->separator);
  for (size_t at = 0; at < length && parsed == line; at += line, reading->line++) {
    line = line_length(text + at, length - at);
    if (!reading->open)
      reading->row_line = reading->line;
    reading->open = reading->open || !is_blank(text + at, line);
    parsed = csv_parse(&parser, text + at, line, take_cell, take_row, reading);
  }
  bool whole = parsed == line && csv_fini(&parser, take_cell, take_row, reading) == 0;
  if (reading->failed || csv_error(&parser) == CSV_ENOMEM)
    snprintf(error, room, "%s: out of memory", path);
  else if (!whole && parsed != line)
    snprintf(error, room,
             "%s:%zu: expected a separator at character %zu; a value that contains quotation marks "
             "must be quoted, and those marks doubled",
             path, reading->line - 1, parsed + 1);
  else if (!whole)
    snprintf(error, room, "%s:%zu: a quotation mark that is never closed", path, reading->row_line);
  csv_free(&parser);
  return whole && !reading->failed;
}

bool sheet_read(const char *path, struct sheet *sheet, char *error, size_t room) {
  size_t length = 0;
  struct reading reading = {.sheet = sheet, .line = 1};
  *sheet = (struct sheet){0};
  char *text = file_text_read(path, &length, error, room);
  if (text == NULL)
    return false;
  size_t skipped = look_at_beginning(text, length, &reading);
  bool good = parse(path, text + skipped, length - skipped, &reading, error, room);
  free(text);
  if (good && sheet->row_count == 0) {
    snprintf(error, room, "%s: the file is empty", path);
    good = false;
  }
  for (size_t i = 0; good && i < reading.cell_count; i++)
    sheet_learn(sheet, sheet->text + sheet->cell[i]);
  if (!good)
    sheet_free(sheet);
  return good;
}
