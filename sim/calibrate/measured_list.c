/* Reads a table with the columns machine, memory, started, seconds and blackout.  A table
 * without durations, such as an export of Get-VM, supplies only memory sizes. */
#include "sim/calibrate/measured_file.h"
#include "sim/tables/sheet_value.h"
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define MACHINE_COLUMN  "machine|vm|VMName|Name"
#define MEMORY_COLUMN   "memory|MemoryAssigned|MemoryStartup"
#define STARTED_COLUMN  "started|start"
#define SECONDS_COLUMN  "seconds|duration"
#define BLACKOUT_COLUMN "blackout"

bool measured_list_is(const struct sheet *sheet) {
  return measured_column(sheet, MACHINE_COLUMN) != SHEET_NO_COLUMN &&
         (measured_column(sheet, SECONDS_COLUMN) != SHEET_NO_COLUMN ||
          measured_column(sheet, MEMORY_COLUMN) != SHEET_NO_COLUMN);
}

/* 8GiB, 8 GB, 8192 MB, or bytes.  Windows says GB where it means GiB. */
static bool take_memory(struct measured_file *file, size_t row, size_t column, double *bytes) {
  static const struct {
    const char *name;
    double bytes;
  } units[] = {{"", 1},         {"B", 1},         {"MB", 1 << 20}, {"MiB", 1 << 20},
               {"GB", 1 << 30}, {"GiB", 1 << 30}, {"TB", 0x1p40},  {"TiB", 0x1p40}};
  const char *text = sheet_cell(&file->sheet, row, column);
  char digits[32];
  size_t length = strspn(text, "0123456789.,");
  const char *unit = text + length + strspn(text + length, " ");
  *bytes = UNKNOWN;
  if (*text == '\0')
    return true;
  if (length < sizeof digits) {
    memcpy(digits, text, length);
    digits[length] = '\0';
    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++)
      if (strcmp(unit, units[i].name) == 0 &&
          sheet_number(&file->sheet, digits, bytes) == SHEET_VALUE)
        *bytes *= units[i].bytes;
  }
  return *bytes >= 1 << 20 ||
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

static bool take_duration(struct measured_file *file, size_t row, size_t column, double *seconds) {
  const struct sheet *sheet = &file->sheet;
  const char *text = sheet_cell(sheet, row, column);
  if (strchr(text, ':') != NULL)
    return take_time_span(file, row, column, seconds);
  if (sheet_number(sheet, text, seconds) == SHEET_AMBIGUOUS &&
      sheet->decimal_point == sheet->decimal_comma)
    take_as_decimals(file, row, column, seconds);
  return measured_number(file, row, column, seconds) &&
         (*text == '\0' || *seconds >= 0 ||
          measured_file_bad(file, row, "%s '%s': expected a duration in seconds",
                            sheet_cell(sheet, sheet->head, column), text));
}

static bool take_row(struct measured_file *file, size_t row) {
  const struct sheet *sheet = &file->sheet;
  const char *name = sheet_cell(sheet, row, measured_column(sheet, MACHINE_COLUMN));
  double started = UNKNOWN;
  if (!measured_is_name(name))
    return measured_file_bad(file, row, "expected the name of a VM");
  struct measurement *one =
      measurements_add(file->measurements, file->path, sheet->rows[row].line, name);
  if (one == NULL)
    return measured_file_bad(file, row, "out of memory");
  if (!take_memory(file, row, measured_column(sheet, MEMORY_COLUMN), &one->memory) ||
      !measured_time(file, row, measured_column(sheet, STARTED_COLUMN), &started) ||
      !take_duration(file, row, measured_column(sheet, SECONDS_COLUMN), &one->total) ||
      !take_duration(file, row, measured_column(sheet, BLACKOUT_COLUMN), &one->blackout))
    return false;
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
  for (size_t row = file->sheet.head + 1; row < file->sheet.row_count; row++)
    if (!take_row(file, row))
      return false;
  leave_out_sum(file->measurements, before);
  return true;
}
