/* Reads Hyper-V's live migration events from a table, exported by Get-WinEvent, Event Viewer or a
 * query of a cluster database. */
#include "sim/planning/calibrate/measured_file.h"
#include "sim/planning/calibrate/migration_events.h"
#include <stdlib.h>

#define ID_COLUMN      "Id|EventID|Event ID"
#define TIME_COLUMN    "TimeCreated|Date and Time|TimeGenerated|at_s"
#define MESSAGE_COLUMN "Message|Description"
#define HOST_COLUMN    "MachineName|Computer|ComputerName|nodes"

enum { NOTED_ROWS_MAX = 10 };

bool measured_events_are(const struct sheet *sheet) {
  return measured_column(sheet, ID_COLUMN) != SHEET_NO_COLUMN &&
         measured_column(sheet, TIME_COLUMN) != SHEET_NO_COLUMN;
}

static bool take_when(struct measured_file *file, size_t row, double *at) {
  size_t column = measured_column(&file->sheet, TIME_COLUMN);
  bool simulated = column == sheet_column(&file->sheet, "at_s");
  if (!(simulated ? measured_number : measured_time)(file, row, column, at))
    return false;
  return *at >= 0 || measured_file_bad(file, row, "expected the time of the event");
}

/* The fields have no language, so they are preferred to the message. */
static bool take_contents(struct measured_file *file, size_t row, double id,
                          struct migration_event *event) {
  const struct sheet *sheet = &file->sheet;
  size_t column = measured_column(sheet, MESSAGE_COLUMN);
  if (column == SHEET_NO_COLUMN) /* Event Viewer gives it no name */
    column = sheet->rows[sheet->head].count;
  const char *message = sheet_cell(sheet, row, column);
  if (migration_event_from_fields(event, sheet_cell(sheet, row, sheet_column(sheet, "Field0")),
                                  sheet_cell(sheet, row, sheet_column(sheet, "Field2"))) ||
      migration_event_from_message(event, message))
    return true;
  return measured_file_bad(
      file, row, "event %.0f: expected a text with the VM name in quotation marks%s, found '%.80s'",
      id, event->kind == MIGRATION_EVENT_START ? "" : " and a number of seconds", message);
}

/* Returns false and sets the error if the row cannot be used. */
static bool take_event(struct measured_file *file, size_t row, struct migration_event *event) {
  const struct sheet *sheet = &file->sheet;
  double id = 0;
  if (!measured_number(file, row, measured_column(sheet, ID_COLUMN), &id))
    return false;
  event->kind = migration_event_kind(id);
  event->line = sheet->rows[row].line;
  event->host = sheet_cell(sheet, row, measured_column(sheet, HOST_COLUMN));
  return event->kind == MIGRATION_EVENT_OTHER ||
         (take_contents(file, row, id, event) && take_when(file, row, &event->at));
}

bool measured_events_read(struct measured_file *file) {
  struct text *notes = &file->measurements->notes;
  size_t rows = file->sheet.row_count, count = 0, skipped = 0, first_skipped = 0;
  struct migration_event *events = calloc(rows, sizeof *events);
  bool good = false;
  if (events == NULL)
    return measured_file_bad(file, file->sheet.head, "out of memory");
  for (size_t row = file->sheet.head + 1; row < rows; row++) {
    if (take_event(file, row, &events[count])) {
      count += events[count].kind != MIGRATION_EVENT_OTHER;
      continue;
    }
    first_skipped = skipped == 0 ? row : first_skipped;
    if (skipped++ < NOTED_ROWS_MAX)
      text_format(notes, "%s; skipped\n", file->error);
  }
  if (skipped > NOTED_ROWS_MAX)
    text_format(notes, "%s: %zu more rows were skipped\n", file->path, skipped - NOTED_ROWS_MAX);
  if (count > 0)
    good =
        migration_events_measure(events, count, file->path, file->measurements) ||
        measured_file_bad(file, file->sheet.head, "%s", measurements_problem(file->measurements));
  else if (skipped > 0) /* sets the error to that of the first row */
    (void)take_event(file, first_skipped, &events[0]);
  else
    (void)measured_file_bad(
        file, file->sheet.head,
        "no live migration events were found; expected 20413, 20415 and 20417 from the log "
        "Microsoft-Windows-Hyper-V-VMMS-Admin, or 22507 to 22509 from ...-Worker-Admin");
  free(events);
  return good;
}
