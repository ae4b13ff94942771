/* Reads the cells of a row, and collects their faults. */
#include "sim/estate/estate_rows.h"
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { NAMES_NOTED = 10 };

bool estate_next_row(struct estate_row *row, enum estate_rows rows) {
  const struct estate_source *end = row->reading->sources + row->reading->estate->file_count;
  if (row->source == NULL)
    row->source = row->reading->sources;
  else
    row->index++;
  for (; row->source < end; row->source++, row->index = 0)
    for (; row->source->columns.rows == rows && row->index < row->source->file->row_count;
         row->index++)
      if (!row->source->skipped[row->index])
        return true;
  return false;
}

bool estate_has(const struct estate_row *row, enum estate_field field) {
  return estate_columns_have(&row->source->columns, field);
}

static void raw_field(const struct estate_row *row, enum estate_field field,
                      char value[PLANNER_VALUE_ROOM]) {
  value[0] = '\0';
  if (estate_has(row, field))
    planner_file_value(row->source->file, row->index, row->source->columns.field[field].column,
                       value);
}

void estate_field(const struct estate_row *row, enum estate_field field,
                  char value[PLANNER_VALUE_ROOM]) {
  raw_field(row, field, value);
  /* A host, cluster or datacenter may be called NA or ND, but not N/A. */
  bool named = field == FIELD_NAME ||
               ((field == FIELD_HOST || field == FIELD_CLUSTER || field == FIELD_DATACENTER) &&
                strlen(value) == 2 && strchr("-?", value[0]) == NULL);
  if (!named && cell_is_missing(value))
    value[0] = '\0';
}

/* --- faults --- */

bool estate_fail(struct estate *estate, const char *message) {
  text_add(&estate->error, message);
  return false;
}

bool estate_wrong(const struct estate_row *row, enum estate_field field, const char *format, ...) {
  struct estate_reading *reading = row->reading;
  const struct planner_file *file = row->source->file;
  struct bad_cell bad = {.source = row->source, .row = row->index};
  char what[1024], value[PLANNER_VALUE_ROOM];
  va_list arguments;
  va_start(arguments, format);
  (void)vsnprintf(what, sizeof what, format, arguments);
  va_end(arguments);
  raw_field(row, field, value);
  if (estate_has(row, field))
    text_format(&bad.message, "%s%s '%s'", file->format->line == NULL ? ", " : ": ",
                file->format->column(file, row->source->columns.field[field].column), value);
  text_format(&bad.message, ": %s", what);
  size_t at = 0;
  while (at < reading->bad_count &&
         (reading->bad_cells[at].source != bad.source ||
          strcmp(text_get(&reading->bad_cells[at].message), text_get(&bad.message)) != 0))
    at++;
  if (at == reading->bad_count && at < BAD_CELLS_MAX) {
    reading->bad_cells[reading->bad_count++] = bad;
    return false;
  }
  if (at < BAD_CELLS_MAX)
    reading->bad_cells[at].repeats++;
  else
    reading->bad_unlisted++;
  text_free(&bad.message);
  return false;
}

bool estate_report_faults(struct estate_reading *reading) {
  struct text *error = &reading->estate->error;
  size_t count = reading->bad_count;
  for (size_t i = 0; i < count; i++) {
    struct bad_cell *bad = &reading->bad_cells[i];
    text_add(error, error->used > 0 ? "\n" : "");
    planner_file_place(bad->source->file, bad->row, error);
    text_add(error, text_get(&bad->message));
    if (bad->repeats > 0)
      text_format(error, " (also in %zu more row%s)", bad->repeats, bad->repeats == 1 ? "" : "s");
    text_free(&bad->message);
  }
  if (reading->bad_unlisted > 0)
    text_format(error, "\nand %zu more errors", reading->bad_unlisted);
  reading->bad_count = reading->bad_unlisted = 0;
  return count == 0;
}

size_t estate_note_names(struct estate *estate, const char *what, const struct string_list *names) {
  size_t count = 0;
  for (const char *name = string_list_next(names, NULL); name != NULL;
       name = string_list_next(names, name))
    if (count++ < NAMES_NOTED)
      text_format(&estate->notes, "%s%s%s", count == 1 ? what : "", count == 1 ? ": " : ", ", name);
  if (count > NAMES_NOTED)
    text_format(&estate->notes, " and %zu more", count - NAMES_NOTED);
  text_add(&estate->notes, count > 0 ? "\n" : "");
  return count;
}

/* --- values --- */

bool estate_count(const struct estate_row *row, enum estate_field field, uint64_t most,
                  uint64_t *count) {
  char value[PLANNER_VALUE_ROOM];
  uint64_t number = 0;
  estate_field(row, field, value);
  if (value[0] == '\0')
    return true;
  if (!count_read(value, &number))
    return estate_wrong(row, field, "expected a whole number");
  if (number > most)
    return estate_wrong(row, field, "expected at most %" PRIu64, most);
  *count = number;
  return true;
}

uint64_t estate_optional_number(const struct estate_row *row, enum estate_field field) {
  char value[PLANNER_VALUE_ROOM];
  uint64_t count = 0;
  estate_field(row, field, value);
  return count_read(value, &count) ? count : 0;
}

uint64_t estate_optional_count(const struct estate_row *row, enum estate_field field) {
  uint64_t count = estate_optional_number(row, field);
  return count <= UINT16_MAX ? count : 0;
}

bool estate_size(const struct estate_row *row, enum estate_field field, uint64_t *bytes) {
  char value[PLANNER_VALUE_ROOM];
  uint64_t size = 0;
  estate_field(row, field, value);
  if (value[0] == '\0')
    return true;
  const char *problem = size_read(value, &row->source->sizes[field], &size);
  if (problem != NULL)
    return estate_wrong(row, field, "%s", problem);
  *bytes = size;
  return true;
}

bool estate_word(const struct estate_row *row, enum estate_field field, enum word_kind kind,
                 uint64_t *value) {
  static const char *const expected[] = {
      [WORD_STATE] = "a state such as Running, Paused, Saved or Off",
      [WORD_BOOLEAN] = "True or False",
      [WORD_DYNAMIC] = "True, False, Dynamic or Static",
      [WORD_PRIORITY] = "High, Medium, Low, No Auto Start or a whole number",
      [WORD_FAILBACK] = "0 or 1",
      [WORD_START_ACTION] = "Nothing, StartIfRunning or Start"};
  char text[PLANNER_VALUE_ROOM];
  estate_field(row, field, text);
  if ((kind == WORD_PRIORITY || kind == WORD_FAILBACK) && text[0] >= '0' && text[0] <= '9')
    return estate_count(row, field, kind == WORD_FAILBACK ? 1 : UINT32_MAX, value);
  return text[0] == '\0' || cell_word_find(kind, text, value) ||
         (kind == WORD_DYNAMIC && cell_word_find(WORD_BOOLEAN, text, value)) ||
         estate_wrong(row, field, "expected %s; --column HEADER=nothing ignores a column",
                      expected[kind]);
}

bool estate_boolean(const struct estate_row *row, enum estate_field field, bool *value) {
  uint64_t number = *value;
  bool ok = estate_word(row, field, WORD_BOOLEAN, &number);
  *value = number != 0;
  return ok;
}

bool estate_is_stranded(const struct estate_row *row) {
  char word[PLANNER_VALUE_ROOM];
  if (!row->reading->estate->has_down_host)
    return false;
  estate_field(row, FIELD_STATE, word);
  return cell_word_is(WORD_FAILED, word);
}

void estate_power(const struct estate_row *row, struct estate_machine *machine) {
  uint64_t power = ESTATE_UNSAID;
  (void)estate_word(row, FIELD_STATE, WORD_STATE, &power);
  if (power == ESTATE_UNSAID)
    return;
  machine->power = (enum machine_power)power;
  machine->power_said = true;
  machine->stranded = estate_is_stranded(row);
}
