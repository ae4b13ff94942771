/* Reads the cells of a row. */
#include "sim/planning/import/estate_rows.h"
#include <inttypes.h>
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

struct cell estate_text(const struct estate_row *row, enum estate_field field) {
  struct cell cell;
  cell.text[0] = '\0';
  if (!estate_has(row, field))
    return cell;
  cell = planner_cell(row->source->file, row->index, row->source->columns.field[field].column);
  /* A host, cluster or datacenter may be called NA or ND, but not N/A. */
  bool named = field == FIELD_NAME ||
               ((field == FIELD_HOST || field == FIELD_CLUSTER || field == FIELD_DATACENTER) &&
                strlen(cell.text) == 2 && strchr("-?", cell.text[0]) == NULL);
  if (!named && cell_is_missing(cell.text))
    cell.text[0] = '\0';
  return cell;
}

struct estate_cell estate_cell_of(const struct estate_row *row, enum estate_field field) {
  return (struct estate_cell){row->source, row->index,
                              field == FIELD_NONE ? COLUMN_NONE
                                                  : row->source->columns.field[field].column};
}

enum estate_field estate_field_in(const struct estate_source *source, size_t column) {
  for (size_t i = 0; i < source->rival_count; i++)
    if (source->rivals[i].column.column == column)
      return source->rivals[i].field;
  return estate_columns_field(&source->columns, column);
}

static double load_in(const struct estate_row *row) {
  double percent = 0;
  return percent_read(estate_text(row, FIELD_LOAD).text, UINT16_MAX, &percent) ? percent : 0;
}

bool estate_row_tells_more(const struct estate_row *row, const struct estate_row *other) {
  double load = load_in(row), other_load = load_in(other);
  return load > other_load || (load >= other_load &&
                               row->source->file->column_count > other->source->file->column_count);
}

size_t estate_count_rows(const struct estate_reading *reading, enum estate_rows rows) {
  size_t count = 0;
  for (size_t i = 0; i < reading->estate->file_count; i++)
    count += reading->sources[i].columns.rows == rows ? reading->sources[i].file->row_count : 0;
  return count;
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
  uint64_t number = 0;
  const struct cell value = estate_text(row, field);
  if (value.text[0] == '\0')
    return true;
  if (!count_read(value.text, &number))
    return estate_wrong(row, field, "expected a whole number");
  if (number > most)
    return estate_wrong(row, field, "expected at most %" PRIu64, most);
  *count = number;
  return true;
}

uint64_t estate_optional_number(const struct estate_row *row, enum estate_field field) {
  uint64_t count = 0;
  return count_read(estate_text(row, field).text, &count) ? count : 0;
}

uint64_t estate_optional_count(const struct estate_row *row, enum estate_field field) {
  uint64_t count = estate_optional_number(row, field);
  return count <= UINT16_MAX ? count : 0;
}

uint64_t estate_optional_size(const struct estate_row *row, enum estate_field field,
                              uint64_t otherwise) {
  uint64_t bytes = 0;
  const char *problem = size_read(estate_text(row, field).text, &row->source->sizes[field], &bytes);
  return problem == NULL ? bytes : otherwise;
}

bool estate_size(const struct estate_row *row, enum estate_field field, uint64_t *bytes) {
  uint64_t size = 0;
  const struct cell value = estate_text(row, field);
  if (value.text[0] == '\0')
    return true;
  const char *problem = size_read(value.text, &row->source->sizes[field], &size);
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
  const struct cell word = estate_text(row, field);
  if ((kind == WORD_PRIORITY || kind == WORD_FAILBACK) && word.text[0] >= '0' &&
      word.text[0] <= '9')
    return estate_count(row, field, kind == WORD_FAILBACK ? 1 : UINT32_MAX, value);
  if (word.text[0] == '\0' || cell_word_find(kind, word.text, value) ||
      (kind == WORD_DYNAMIC && cell_word_find(WORD_BOOLEAN, word.text, value)))
    return true;
  estate_unknown_word(row->reading, estate_cell_of(row, field), expected[kind]);
  return false;
}

bool estate_boolean(const struct estate_row *row, enum estate_field field, bool *value) {
  uint64_t number = *value;
  bool ok = estate_word(row, field, WORD_BOOLEAN, &number);
  *value = number != 0;
  return ok;
}
