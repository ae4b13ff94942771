/* Reads a table with the columns machine, memory, started, seconds and blackout.  A table
 * without durations, such as an export of Get-VM, supplies only memory sizes. */
#include "sim/planning/calibrate/measured_file.h"
#include "sim/planning/tables/header.h"
#include "sim/planning/tables/sheet_value.h"
#include "sim/text/string_list.h"
#include <math.h>
#include <stdlib.h>
#include <string.h>

enum list_field { LIST_MACHINE, LIST_MEMORY, LIST_STARTED, LIST_TOTAL, LIST_BLACKOUT, LIST_FIELDS };

/* Patterns for sim/planning/tables/header.h.  The first one that matches a field wins. */
static const struct {
  enum list_field field;
  enum header_quantity quantity;
  const char *pattern;
} patterns[] = {
    {LIST_MACHINE, HEADER_NO_UNIT, "vm name?"},
    {LIST_MACHINE, HEADER_NO_UNIT, "name"},
    {LIST_MEMORY, HEADER_BYTES, "vm? memory size?"},
    {LIST_MEMORY, HEADER_BYTES, "vm? memory assigned"},
    {LIST_MEMORY, HEADER_BYTES, "vm? memory startup"},
    {LIST_STARTED, HEADER_NO_UNIT, "started at?"},
    {LIST_STARTED, HEADER_NO_UNIT, "start time?"},
    {LIST_TOTAL, HEADER_NO_UNIT, "total seconds"}, /* the Seconds of a time span end at 59 */
    {LIST_TOTAL, HEADER_NO_UNIT, "total? seconds"},
    {LIST_TOTAL, HEADER_MICROSECONDS, "total? migration? duration"},
    {LIST_TOTAL, HEADER_MICROSECONDS, "total? migration time"},
    {LIST_TOTAL, HEADER_MICROSECONDS, "total time"},
    {LIST_TOTAL, HEADER_MICROSECONDS, "elapsed time?"},
    {LIST_BLACKOUT, HEADER_MICROSECONDS, "blackout time? duration?"},
};

struct list_column {
  size_t column; /* SHEET_NO_COLUMN if there is none */
  uint64_t unit; /* from the header, in bytes or microseconds; 0 if it has none */
};

static void find_columns(const struct sheet *sheet, struct list_column columns[LIST_FIELDS]) {
  for (size_t field = 0; field < LIST_FIELDS; field++)
    columns[field] = (struct list_column){SHEET_NO_COLUMN, 0};
  for (size_t i = 0; i < sizeof patterns / sizeof patterns[0]; i++) {
    struct list_column *found = &columns[patterns[i].field];
    for (size_t column = 0;
         found->column == SHEET_NO_COLUMN && column < sheet->rows[sheet->head].count; column++) {
      const struct header header = header_parse(sheet_cell(sheet, sheet->head, column));
      struct header_match match = header_match(&header, patterns[i].pattern, patterns[i].quantity);
      if (match.quality != HEADER_DIFFERS)
        *found = (struct list_column){column, match.unit};
    }
  }
}

bool measured_list_is(const struct sheet *sheet) {
  struct list_column columns[LIST_FIELDS];
  find_columns(sheet, columns);
  return columns[LIST_MACHINE].column != SHEET_NO_COLUMN &&
         (columns[LIST_TOTAL].column != SHEET_NO_COLUMN ||
          columns[LIST_MEMORY].column != SHEET_NO_COLUMN);
}

static void note_ignored(struct measured_file *file,
                         const struct list_column columns[LIST_FIELDS]) {
  const struct sheet *sheet = &file->sheet;
  struct string_list names = {0};
  for (size_t column = 0; column < sheet->rows[sheet->head].count; column++) {
    size_t field = 0;
    while (field < LIST_FIELDS && columns[field].column != column)
      field++;
    if (field == LIST_FIELDS && *sheet_cell(sheet, sheet->head, column) != '\0')
      string_list_add(&names, sheet_cell(sheet, sheet->head, column));
  }
  if (names.items.used > 0) {
    text_format(&file->measurements->notes, "%s: ignored columns: ", file->path);
    string_list_join(&names, &file->measurements->notes);
    text_add(&file->measurements->notes, "\n");
  }
  string_list_free(&names);
}

enum { DIGITS_SIZE = 32, SECOND = 1000000 };

/* Splits "8 GB" into its number and the value of its unit.  Returns false if it has no unit. */
static bool split_unit(const char *text, enum header_quantity quantity, char digits[DIGITS_SIZE],
                       uint64_t *unit) {
  size_t length = strspn(text, "0123456789.,");
  uint64_t value = length < DIGITS_SIZE ? header_unit(text + length, quantity) : 0;
  if (value == 0)
    return false;
  memcpy(digits, text, length);
  digits[length] = '\0';
  *unit = value;
  return true;
}

/* The unit is in the value or the header, or else bytes.  Get-VM writes 0 for a VM that is off. */
static bool take_memory(struct measured_file *file, size_t row, struct list_column column,
                        double *bytes) {
  const char *text = sheet_cell(&file->sheet, row, column.column);
  char digits[DIGITS_SIZE];
  double number = 0;
  bool has_unit = split_unit(text, HEADER_BYTES, digits, &column.unit);
  enum sheet_value value = sheet_number(&file->sheet, has_unit ? digits : text, &number);
  *bytes = UNKNOWN;
  if (*text == '\0' || (value == SHEET_VALUE && number == 0))
    return true;
  if (value == SHEET_VALUE)
    *bytes = number * (double)(column.unit == 0 ? 1 : column.unit);
  return (*bytes >= 0x1p20 && *bytes <= 0x1p48) ||
         measured_file_bad(file, row,
                           "memory '%s': expected a size with its unit such as 8GiB, or "
                           "bytes",
                           text);
}

/* Reads an ambiguous duration such as 14.119 as a decimal: thousands of seconds are implausible. */
static void take_as_decimals(struct measured_file *file, size_t row, size_t column,
                             double *seconds) {
  struct sheet *sheet = &file->sheet;
  const char *text = sheet_cell(sheet, row, column);
  sheet->decimal_comma = strchr(text, ',') != NULL;
  sheet->decimal_point = !sheet->decimal_comma;
  text_format(&file->measurements->notes,
              "%s:%zu: %s '%s' is read as a number with three decimals\n", file->path,
              sheet->rows[row].line, sheet_cell(sheet, sheet->head, column), text);
  (void)sheet_number(sheet, text, seconds);
}

/* 00:01:17.5 as PowerShell prints a time span. */
static bool take_time_span(struct measured_file *file, size_t row, size_t column, double *seconds) {
  const char *text = sheet_cell(&file->sheet, row, column);
  char *end = NULL;
  *seconds = 0;
  for (int part = 0; part < 3; part++) {
    *seconds = *seconds * 60 + strtod(text, &end);
    if (end == text || *end != (part < 2 ? ':' : '\0'))
      return measured_file_bad(file, row, "%s '%s': expected seconds, or hours:minutes:seconds",
                               sheet_cell(&file->sheet, file->sheet.head, column),
                               sheet_cell(&file->sheet, row, column));
    text = end + 1;
  }
  return true;
}

/* The unit is in the value or the header, or else seconds. */
static bool take_duration(struct measured_file *file, size_t row, struct list_column column,
                          double *seconds) {
  const struct sheet *sheet = &file->sheet;
  const char *text = sheet_cell(sheet, row, column.column);
  char digits[DIGITS_SIZE];
  if (strchr(text, ':') != NULL)
    return take_time_span(file, row, column.column, seconds);
  if (!split_unit(text, HEADER_MICROSECONDS, digits, &column.unit) ||
      sheet_number(sheet, digits, seconds) != SHEET_VALUE) {
    bool may_be_thousands = column.unit != 0 && column.unit < SECOND;
    if (sheet_number(sheet, text, seconds) == SHEET_AMBIGUOUS && !may_be_thousands &&
        sheet->decimal_point == sheet->decimal_comma)
      take_as_decimals(file, row, column.column, seconds);
    if (!measured_number(file, row, column.column, seconds))
      return false;
  }
  if (*text != '\0' && column.unit != 0)
    *seconds = *seconds * (double)column.unit / SECOND;
  return *text == '\0' || *seconds >= 0 ||
         measured_file_bad(file, row, "%s '%s': expected a duration in seconds",
                           sheet_cell(sheet, sheet->head, column.column), text);
}

static bool take_row(struct measured_file *file, const struct list_column columns[LIST_FIELDS],
                     size_t row) {
  const struct sheet *sheet = &file->sheet;
  const char *name = sheet_cell(sheet, row, columns[LIST_MACHINE].column);
  double started = UNKNOWN;
  if (!measured_is_name(name))
    return measured_file_bad(file, row, "expected the name of a VM");
  struct measurement *one =
      measurements_add(file->measurements, file->path, sheet->rows[row].line, name);
  if (one == NULL)
    return measured_file_bad(file, row, "%s", measurements_problem(file->measurements));
  if (!take_memory(file, row, columns[LIST_MEMORY], &one->memory) ||
      !measured_time(file, row, columns[LIST_STARTED].column, &started) ||
      !take_duration(file, row, columns[LIST_TOTAL], &one->total) ||
      !take_duration(file, row, columns[LIST_BLACKOUT], &one->blackout))
    return false;
  if (one->memory < 0 && one->total < 0 && one->blackout < 0) {
    text_format(&file->measurements->notes,
                "%s:%zu: %s: no memory size and no duration, as of a VM that is off; skipped\n",
                file->path, one->line, name);
    file->measurements->count--;
    return true;
  }
  if (one->total == 0)
    return measured_file_bad(file, row, "%s: the duration must be above 0 s", name);
  if (started >= 0 && one->total > 0)
    one->ended_at = started + one->total;
  return true;
}

/* Skips a spreadsheet's final row of totals. */
static void leave_out_sum(struct measurements *measurements, size_t from) {
  double sum = 0;
  if (measurements->count < from + 3)
    return;
  const struct measurement *last = &measurements->items[measurements->count - 1];
  for (size_t i = from; i + 1 < measurements->count; i++)
    sum += fmax(measurements->items[i].total, 0);
  if (last->total < 0 || fabs(last->total - sum) > 0.05)
    return;
  text_format(&measurements->notes, "%s:%zu: %s: this is the sum of the lines above it; skipped\n",
              last->file, last->line, last->machine);
  measurements->count--;
}

bool measured_list_read(struct measured_file *file) {
  size_t before = file->measurements->count;
  struct list_column columns[LIST_FIELDS];
  find_columns(&file->sheet, columns);
  note_ignored(file, columns);
  for (size_t row = file->sheet.head + 1; row < file->sheet.row_count; row++)
    if (!take_row(file, columns, row))
      return false;
  leave_out_sum(file->measurements, before);
  return true;
}
