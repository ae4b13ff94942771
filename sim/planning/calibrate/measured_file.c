#include "sim/planning/calibrate/measured_file.h"
#include "sim/planning/tables/inventory_file.h"
#include "sim/planning/tables/sheet_value.h"
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { TITLE_ROWS_MAX = 10, COLUMN_ROOM = 64 };

size_t measured_column(const struct sheet *sheet, const char *names) {
  while (*names != '\0') {
    char name[COLUMN_ROOM];
    size_t length = strcspn(names, "|");
    snprintf(name, sizeof name, "%.*s", (int)length, names);
    size_t column = sheet_column(sheet, name);
    if (column != SHEET_NO_COLUMN)
      return column;
    names += length + (names[length] == '|');
  }
  return SHEET_NO_COLUMN;
}

bool measured_is_name(const char *text) {
  const char *p = text;
  while ((unsigned char)*p >= ' ')
    p++;
  return p > text && *p == '\0' && strlen(text) < MEASURED_NAME_ROOM;
}

bool measured_file_bad(struct measured_file *file, size_t row, const char *format, ...) {
  va_list arguments;
  int length =
      snprintf(file->error, file->room, "%s:%zu: ", file->path, file->sheet.rows[row].line);
  va_start(arguments, format);
  if (length > 0 && (size_t)length < file->room)
    vsnprintf(file->error + length, file->room - (size_t)length, format, arguments);
  va_end(arguments);
  return false;
}

static bool take_value(struct measured_file *file, size_t row, size_t column,
                       enum sheet_value value, const char *expected) {
  const char *text = sheet_cell(&file->sheet, row, column);
  const char *name = sheet_cell(&file->sheet, file->sheet.head, column);
  if (value == SHEET_AMBIGUOUS)
    return measured_file_bad(file, row,
                             "%s '%s' is ambiguous: the point or comma could be a decimal or a "
                             "thousands separator; write the number without it, or as %s0",
                             name, text, text);
  return value != SHEET_OTHER ||
         measured_file_bad(file, row, "%s '%s': expected %s", name, text, expected);
}

bool measured_number(struct measured_file *file, size_t row, size_t column, double *number) {
  *number = UNKNOWN;
  return take_value(file, row, column,
                    sheet_number(&file->sheet, sheet_cell(&file->sheet, row, column), number),
                    "a number");
}

bool measured_time(struct measured_file *file, size_t row, size_t column, double *seconds) {
  int64_t microseconds = 0;
  enum sheet_value value =
      sheet_time(&file->sheet, sheet_cell(&file->sheet, row, column), &microseconds);
  *seconds = value == SHEET_VALUE ? (double)microseconds / 1e6 : UNKNOWN;
  return take_value(file, row, column, value, "a date and a time such as 2025-01-31 16:57:53");
}

static const struct {
  bool (*is)(const struct sheet *sheet);
  bool (*read)(struct measured_file *file);
} kinds[] = {{measured_counters_are, measured_counters_read},
             {measured_events_are, measured_events_read},
             {measured_list_is, measured_list_read}};

/* There may be a title above the header. */
static bool read_sheet(struct measured_file *file) {
  struct sheet *sheet = &file->sheet;
  for (size_t row = 0; row < sheet->row_count && row < TITLE_ROWS_MAX; row++) {
    sheet_head_at(sheet, row);
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
      if (kinds[i].is(sheet))
        return kinds[i].read(file);
  }
  return measured_file_bad(
      file, 0,
      "expected a header: TimeCreated, Id and Message of events; counters of \"Hyper-V VM Live "
      "Migration\"; or machine, memory, started, seconds, blackout");
}

static bool read_table(const char *path, struct measurements *measurements, char *error,
                       size_t room) {
  struct measured_file file = {
      .path = path, .measurements = measurements, .error = error, .room = room};
  if (!sheet_read(path, &file.sheet, error, room))
    return false;
  if (file.sheet.windows_1252)
    text_format(&measurements->notes, "%s: not UTF-8, so it is read as Windows-1252\n", path);
  bool good = read_sheet(&file);
  sheet_free(&file.sheet);
  return good;
}

bool measured_file_read(const char *path, struct measurements *measurements, char *error,
                        size_t room) {
  size_t before = measurements->count;
  bool good =
      (inventory_is(path) ? measured_inventory_read : read_table)(path, measurements, error, room);
  if (!good || measurements_check(measurements, before))
    return good;
  (void)snprintf(error, room, "%s: out of memory", path);
  return false;
}
