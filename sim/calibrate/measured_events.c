/* Reads Hyper-V's live migration events, exported by Get-WinEvent, Event Viewer or a query of a
 * cluster database.  Event 22508 has the brownout, 22509 the blackout and its dirty pages, and
 * 22507 the total time.  20415 and 20417 repeat the blackout, and 20418 marks completion.
 *
 * Messages are localized, so only the quoted VM name, numbers and the word for seconds are used. */
#include "sim/calibrate/measured_file.h"
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ID_COLUMN      "Id|EventID|Event ID"
#define TIME_COLUMN    "TimeCreated|Date and Time|TimeGenerated|at_s"
#define MESSAGE_COLUMN "Message|Description"
#define HOST_COLUMN    "MachineName|Computer|ComputerName|nodes"

#define BETWEEN_WORDS  " \t\r\n:;()'\""

enum { PAGE = 4096, NUMBER_ROOM = 40, TEXT_ROOM = 1024 };

/* A migration has at most one event of each kind. */
enum kind { BROWNOUT, BLACKOUT, SUMMARY, MANAGEMENT, DONE, KIND_COUNT };

static const struct {
  double number;
  enum kind kind;
} events[] = {{22508, BROWNOUT},   {22509, BLACKOUT},   {22507, SUMMARY},
              {20415, MANAGEMENT}, {20417, MANAGEMENT}, {20418, DONE}};

struct told {
  enum kind kind;
  size_t row;
  double at;
  char machine[MEASURED_NAME_ROOM];
  double seconds, number; /* UNKNOWN if absent */
};

/* --- a text --- */

/* Copies the start of a message, and replaces no-break spaces with plain ones. */
static void copy_text(const char *message, char text[TEXT_ROOM]) {
  static const char *const blanks[] = {"\u00A0", "\u202F"};
  size_t used = 0;
  while (*message != '\0' && used + 1 < TEXT_ROOM) {
    size_t blank = 0;
    for (size_t i = 0; i < sizeof blanks / sizeof blanks[0]; i++)
      if (strncmp(message, blanks[i], strlen(blanks[i])) == 0)
        blank = strlen(blanks[i]);
    text[used++] = ' ';
    if (blank == 0)
      text[used - 1] = *message;
    message += blank == 0 ? 1 : blank;
  }
  text[used] = '\0';
}

/* Extracts the first quoted string. */
static const char *take_name(const char *text, char name[MEASURED_NAME_ROOM]) {
  static const char *const marks[][2] = {
      {"'", "'"}, {"\"", "\""}, {"\u201C", "\u201D"}, {"\u201E", "\u201C"}, {"\u00AB", "\u00BB"}};
  const char *first = NULL, *behind = text;
  name[0] = '\0';
  for (size_t i = 0; i < sizeof marks / sizeof marks[0]; i++) {
    const char *open = strstr(text, marks[i][0]);
    const char *start = open == NULL ? NULL : open + strlen(marks[i][0]);
    const char *close = start == NULL ? NULL : strstr(start, marks[i][1]);
    if (close == NULL || (first != NULL && open > first))
      continue;
    first = open;
    behind = close + strlen(marks[i][1]);
    snprintf(name, MEASURED_NAME_ROOM, "%.*s", (int)(close - start), start);
  }
  return behind;
}

static bool begins_with(const char *text, const char *word) {
  while (*word != '\0' && tolower((unsigned char)*text) == *word) {
    text++;
    word++;
  }
  return *word == '\0';
}

/* Returns the length of the unit in seconds, or 0 if it is not a unit of time. */
static double unit_of(const char *text) {
  text += strspn(text, " ");
  if (begins_with(text, "ms") || begins_with(text, "milli"))
    return 0.001;
  /* seconds, Sekunden, secondes, segundos, secondi */
  return begins_with(text, "sec") || begins_with(text, "sek") || begins_with(text, "seg") ? 1 : 0;
}

/* In a duration the last point or comma is the decimal separator; in a count all separate
 * thousands. */
static double value_of(const char *digits, size_t length, bool is_count) {
  char plain[NUMBER_ROOM];
  size_t used = 0, last = length;
  while (last > 0 && isdigit((unsigned char)digits[last - 1]))
    last--;
  for (size_t i = 0; i < length && used + 1 < sizeof plain; i++)
    if (isdigit((unsigned char)digits[i]))
      plain[used++] = digits[i];
    else if (i + 1 == last && !is_count)
      plain[used++] = '.';
  plain[used] = '\0';
  return strtod(plain, NULL);
}

/* Extracts the first duration and the first other number after the name.  Skips IDs such as
 * 0E0D-9432. */
static void take_numbers(const char *text, struct told *told) {
  told->seconds = told->number = UNKNOWN;
  for (text += strspn(text, BETWEEN_WORDS); *text != '\0'; text += strspn(text, BETWEEN_WORDS)) {
    size_t word = strcspn(text, BETWEEN_WORDS), length = strspn(text, "0123456789.,");
    double unit = unit_of(text + length);
    bool is_number = isdigit((unsigned char)*text) && (length == word || unit > 0);
    while (is_number && !isdigit((unsigned char)text[length - 1]))
      length--;
    if (is_number && unit > 0 && told->seconds < 0)
      told->seconds = value_of(text, length, false) * unit;
    else if (is_number && unit == 0 && told->number < 0)
      told->number = value_of(text, length, true);
    text += word;
  }
}

/* --- from events to migrations --- */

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

/* Reads a row; *is_one says whether it tells of a live migration. */
static bool take_event(struct measured_file *file, size_t row, struct told *told, bool *is_one) {
  const struct sheet *sheet = &file->sheet;
  size_t message = measured_column(sheet, MESSAGE_COLUMN);
  double number = 0;
  *is_one = false;
  if (!measured_number(file, row, measured_column(sheet, ID_COLUMN), &number))
    return false;
  for (size_t i = 0; i < sizeof events / sizeof events[0]; i++)
    if (number == events[i].number) {
      told->kind = events[i].kind;
      *is_one = true;
    }
  if (!*is_one)
    return true;
  if (message == SHEET_NO_COLUMN) /* Event Viewer gives it no name */
    message = sheet->rows[sheet->head].count;
  char text[TEXT_ROOM];
  copy_text(sheet_cell(sheet, row, message), text);
  told->row = row;
  take_numbers(take_name(text, told->machine), told);
  if (told->kind == DONE)
    *is_one = false; /* redundant with the other events */
  else if (!measured_is_name(told->machine) || told->seconds < 0)
    return measured_file_bad(file, row,
                             "event %.0f: expected a text with the VM name in quotation marks and "
                             "a number of seconds, found '%.80s'",
                             number, text);
  return take_when(file, row, &told->at);
}

static int by_machine_and_time(const void *left, const void *right) {
  const struct told *a = left, *b = right;
  int names = strcmp(a->machine, b->machine);
  if (names != 0)
    return names;
  if (a->at != b->at)
    return a->at < b->at ? -1 : 1;
  return a->row < b->row ? -1 : a->row > b->row;
}

static void take_in(struct measurement *one, const struct told *told) {
  one->ended_at = told->at;
  if (told->kind == SUMMARY) {
    one->total = told->seconds;
  } else if (told->kind == BROWNOUT) {
    one->copy = told->seconds;
    one->passes = told->number > 0 ? (unsigned)told->number : 0;
  } else if (told->kind == BLACKOUT) {
    one->blackout = told->seconds;
    one->rest = told->number < 0 ? UNKNOWN : told->number * (double)PAGE;
  } else if (one->blackout < 0) {
    one->blackout = told->seconds;
  }
}

/* The events of a VM follow each other; a kind that comes again belongs to the next
 * migration. */
static bool add_migrations(struct measured_file *file, const struct told *told, size_t count) {
  const struct sheet *sheet = &file->sheet;
  size_t host = measured_column(sheet, HOST_COLUMN);
  struct measurement *one = NULL;
  bool seen[KIND_COUNT] = {false};
  for (size_t i = 0; i < count; i++) {
    if (one == NULL || seen[told[i].kind] || strcmp(told[i].machine, one->machine) != 0) {
      memset(seen, 0, sizeof seen);
      one = measurements_add(file->measurements, file->path, sheet->rows[told[i].row].line,
                             told[i].machine);
      if (one == NULL)
        return measured_file_bad(file, told[i].row, "out of memory");
      snprintf(one->host, sizeof one->host, "%s", sheet_cell(sheet, told[i].row, host));
    }
    seen[told[i].kind] = true;
    take_in(one, &told[i]);
  }
  return true;
}

bool measured_events_read(struct measured_file *file) {
  size_t rows = file->sheet.row_count, count = 0;
  struct told *told = calloc(rows, sizeof *told);
  bool good = true;
  if (told == NULL)
    return measured_file_bad(file, file->sheet.head, "out of memory");
  for (size_t row = file->sheet.head + 1; good && row < rows; row++) {
    bool is_one = false;
    good = take_event(file, row, &told[count], &is_one);
    count += is_one;
  }
  if (good && count == 0)
    good = measured_file_bad(
        file, file->sheet.head,
        "no live migration events were found; expected 22507 to 22509 from the log "
        "Microsoft-Windows-Hyper-V-Worker-Admin, or 20415 from ...-VMMS-Admin");
  if (good) {
    qsort(told, count, sizeof *told, by_machine_and_time);
    good = add_migrations(file, told, count);
  }
  free(told);
  return good;
}
