/* Reads the performance counters "Hyper-V VM Live Migration": one column per counter (PerfMon,
 * typeperf, Export-Counter), one row per value or per sample (Get-Counter), or one row per VM and
 * sample (Get-CimInstance). */
#include "sim/planning/calibrate/counter_samples.h"
#include "sim/planning/calibrate/event_text.h"
#include "sim/planning/calibrate/measured_file.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Extra cells indicate unquoted decimal commas in a comma-separated file. */
static bool read_time_of_row(struct measured_file *file, size_t row, size_t column, double *at) {
  const struct sheet *sheet = &file->sheet;
  size_t columns = sheet->rows[sheet->head].count;
  if (sheet->rows[row].count > columns + (sheet_cell(sheet, row, columns)[0] == '\0'))
    return measured_file_bad(file, row,
                             "%zu cells: expected %zu, as in the header; a number with a decimal "
                             "comma needs quotation marks",
                             sheet->rows[row].count, columns);
  return measured_time(file, row, column, at) &&
         (*at >= 0 || measured_file_bad(file, row, "expected the time of these values"));
}

/* --- a column a counter --- */

/* The column with the times, whose name is "(PDH-CSV 4.0) (...)"; SHEET_NO_COLUMN without one. */
static size_t times_of(const struct sheet *sheet) {
  for (size_t i = 0; i < sheet->rows[sheet->head].count; i++)
    if (strncmp(sheet_cell(sheet, sheet->head, i), "(PDH-", 5) == 0)
      return i;
  return SHEET_NO_COLUMN;
}

static bool is_wide(const struct sheet *sheet) {
  return times_of(sheet) != SHEET_NO_COLUMN;
}

/* Whether the row is a status message of typeperf ("Exiting, please wait...") in any language: it
 * has one cell, or no digit. */
static bool is_remark(const struct sheet *sheet, size_t row) {
  bool digits = false;
  for (size_t i = 0; i < sheet->rows[row].count; i++)
    digits = digits || strpbrk(sheet_cell(sheet, row, i), "0123456789") != NULL;
  return sheet->rows[sheet->head].count > 1 &&
         (sheet->rows[row].count == 1 || (!digits && sheet_cell(sheet, row, 0)[0] != '\0'));
}

static bool read_row(struct measured_file *file, size_t row, const struct counter *counters,
                     struct counter_samples *samples) {
  double at = 0, value = 0;
  if (!read_time_of_row(file, row, times_of(&file->sheet), &at))
    return false;
  for (size_t i = 0; i < file->sheet.rows[file->sheet.head].count; i++) {
    if (counters[i].kind == COUNTER_OTHER)
      continue;
    if (!measured_number(file, row, i, &value))
      return false;
    counter_samples_add(samples, counters[i], at, row, value);
  }
  return true;
}

/* "(PDH-CSV 4.0) (Pacific Standard Time)(480)": the minutes to UTC come last. */
static void compare_zone(struct measured_file *file) {
  const struct sheet *sheet = &file->sheet;
  struct measurements *all = file->measurements;
  const char *minutes = strrchr(sheet_cell(sheet, sheet->head, times_of(sheet)), '(') + 1;
  char *end = NULL;
  long zone = strtol(minutes, &end, 10);
  if (end == minutes)
    return;
  if (all->zone_file == NULL) {
    all->zone_file = file->path;
    all->zone = zone;
  } else if (zone != all->zone) {
    text_format(&all->notes,
                "%s:%zu: the time zone differs from that of %s; a migration that both have may "
                "count twice\n",
                file->path, sheet->rows[sheet->head].line, all->zone_file);
  }
}

static bool read_wide(struct measured_file *file, struct counter_samples *samples) {
  const struct sheet *sheet = &file->sheet;
  size_t columns = sheet->rows[sheet->head].count;
  struct counter *counters = calloc(columns, sizeof *counters);
  bool good = counters != NULL;
  samples->failed = counters == NULL;
  compare_zone(file);
  for (size_t i = 0; good && i < columns; i++)
    counters[i] = counter_samples_find(samples, sheet_cell(sheet, sheet->head, i));
  for (size_t row = sheet->head + 1; good && row < sheet->row_count; row++)
    good = is_remark(sheet, row) || read_row(file, row, counters, samples);
  free(counters);
  return good || samples->failed;
}

/* --- a row a value --- */

static bool is_long(const struct sheet *sheet) {
  return sheet_column(sheet, "Path") != SHEET_NO_COLUMN &&
         sheet_column(sheet, "CookedValue") != SHEET_NO_COLUMN &&
         sheet_column(sheet, "Timestamp") != SHEET_NO_COLUMN;
}

static bool read_long(struct measured_file *file, struct counter_samples *samples) {
  const struct sheet *sheet = &file->sheet;
  size_t path = sheet_column(sheet, "Path"), cooked = sheet_column(sheet, "CookedValue");
  size_t timestamp = sheet_column(sheet, "Timestamp");
  for (size_t row = sheet->head + 1; row < sheet->row_count; row++) {
    struct counter counter = counter_samples_find(samples, sheet_cell(sheet, row, path));
    double at = 0, value = 0;
    if (counter.kind == COUNTER_OTHER)
      continue;
    if (!read_time_of_row(file, row, timestamp, &at) || !measured_number(file, row, cooked, &value))
      return false;
    counter_samples_add(samples, counter, at, row, value);
  }
  return true;
}

/* --- a row a sample: Get-Counter | Export-Csv --- */

static bool is_sample_sets(const struct sheet *sheet) {
  return measured_column(sheet, "Readings|CounterSamples") != SHEET_NO_COLUMN &&
         sheet_column(sheet, "Timestamp") != SHEET_NO_COLUMN;
}

/* Copies the next line that is not empty.  Returns false at the end of the text. */
static bool take_line(const char **text, char *line, size_t room) {
  *text += strspn(*text, "\r\n");
  size_t length = strcspn(*text, "\r\n");
  (void)snprintf(line, room, "%.*s", (int)length, *text);
  *text += length;
  return length > 0;
}

/* The cell Readings has two lines for each counter: "PATH :" and the value. */
static bool read_sample_sets(struct measured_file *file, struct counter_samples *samples) {
  const struct sheet *sheet = &file->sheet;
  char path[3 * MEASURED_NAME_ROOM], value[MEASURED_NAME_ROOM];
  for (size_t row = sheet->head + 1; row < sheet->row_count; row++) {
    const char *text = sheet_cell(sheet, row, sheet_column(sheet, "Readings"));
    double at = 0;
    if (!read_time_of_row(file, row, sheet_column(sheet, "Timestamp"), &at))
      return false;
    while (take_line(&text, path, sizeof path) && take_line(&text, value, sizeof value)) {
      size_t length = strlen(path);
      while (length > 0 && strchr(" :", path[length - 1]) != NULL)
        path[--length] = '\0';
      struct counter counter = counter_samples_find(samples, path);
      if (counter.kind != COUNTER_OTHER)
        counter_samples_add(samples, counter, at, row, event_text_decimal(value));
    }
  }
  return true;
}

/* --- a row a VM and sample: Get-CimInstance --- */

static bool is_cim(const struct sheet *sheet) {
  return sheet_column(sheet, "TransferpassNumber") != SHEET_NO_COLUMN &&
         sheet_column(sheet, "Name") != SHEET_NO_COLUMN &&
         sheet_column(sheet, "Time") != SHEET_NO_COLUMN;
}

static bool read_cim(struct measured_file *file, struct counter_samples *samples) {
  const struct sheet *sheet = &file->sheet;
  for (size_t row = sheet->head + 1; row < sheet->row_count; row++) {
    const char *host = sheet_cell(sheet, row, sheet_column(sheet, "PSComputerName"));
    const char *instance = sheet_cell(sheet, row, sheet_column(sheet, "Name"));
    double at = 0, value = 0;
    if (!read_time_of_row(file, row, sheet_column(sheet, "Time"), &at))
      return false;
    for (size_t i = 0; i < sheet->rows[sheet->head].count; i++) {
      enum counter_kind kind = counter_kind_named(sheet_cell(sheet, sheet->head, i));
      struct counter counter = counter_samples_of(samples, kind, host, instance);
      if (counter.kind == COUNTER_OTHER)
        continue;
      if (!measured_number(file, row, i, &value))
        return false;
      counter_samples_add(samples, counter, at, row, value);
    }
  }
  return true;
}

/* --- any of them --- */

bool measured_counters_are(const struct sheet *sheet) {
  return is_wide(sheet) || is_long(sheet) || is_sample_sets(sheet) || is_cim(sheet);
}

bool measured_counters_read(struct measured_file *file) {
  const struct sheet *sheet = &file->sheet;
  struct counter_samples samples = {.keys = name_index_exact()};
  bool good = is_wide(sheet)   ? read_wide(file, &samples)
              : is_long(sheet) ? read_long(file, &samples)
              : is_cim(sheet)  ? read_cim(file, &samples)
                               : read_sample_sets(file, &samples);
  if (good && samples.count == 0)
    good = measured_file_bad(file, file->sheet.head,
                             "no counter of \"Hyper-V VM Live Migration\" was found; the counter "
                             "names must be in English, or be exported with Get-CimInstance as "
                             "docs/planning/calibrate.md shows");
  if (good)
    counter_samples_measure(&samples, file);
  if (good && samples.failed)
    good =
        measured_file_bad(file, file->sheet.head, "%s", measurements_problem(file->measurements));
  counter_samples_free(&samples);
  return good;
}
