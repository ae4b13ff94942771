#include "sim/scenario/language/powershell_table.h"
#include "sim/text/characters.h"
#include "sim/text/growing_array.h"
#include "sim/text/json_writer.h"
#include "sim/text/text.h"
#include <assert.h>
#include <stdlib.h>
#include <string.h>

void table_add_row(struct table *table, const char *const *cells) {
  assert(table->column_count <= TABLE_COLUMNS_MAX);
  void *grown = array_with_one_more(table->rows, table->row_count, sizeof *table->rows);
  char **row = grown != NULL ? malloc((table->column_count + 1) * sizeof *row) : NULL;
  if (grown != NULL)
    table->rows = grown;
  if (row == NULL) {
    table->failed = true;
    return;
  }
  for (size_t i = 0; i < table->column_count; i++) {
    char *cell = text_duplicate(cells[i] == NULL ? "" : cells[i]);
    table->failed = table->failed || cell == NULL;
    row[i] = cell;
  }
  table->rows[table->row_count++] = row;
}

void table_add_members(struct table *table, const struct member *members) {
  struct text printed = {0};
  size_t offsets[TABLE_COLUMNS_MAX];
  const char *cells[TABLE_COLUMNS_MAX];
  for (size_t i = 0; i < table->column_count; i++) {
    const struct member *member = members;
    while (member->name != NULL && strcmp(member->label, table->columns[i].label) != 0)
      member++;
    assert(member->name != NULL);
    offsets[i] = printed.used;
    member_print(member, &printed);
    text_add_n(&printed, "", 1);
  }
  for (size_t i = 0; i < table->column_count; i++)
    cells[i] = printed.failed ? NULL : printed.bytes + offsets[i];
  table_add_row(table, cells);
  table->failed = table->failed || printed.failed;
  text_free(&printed);
}

static void put_cell(struct text *text, const char *cell, size_t width, bool right) {
  size_t own = utf8_length(cell);
  if (own <= width) {
    text_pad(text, ' ', right ? width - own : 0);
    text_add(text, cell);
    text_pad(text, ' ', right ? 0 : width - own);
  } else if (width <= 3) {
    text_add_n(text, cell, (size_t)(utf8_skip(cell, width) - cell));
  } else if (right) {
    text_add(text, "...");
    text_add(text, utf8_skip(cell, own - (width - 3)));
  } else {
    text_add_n(text, cell, (size_t)(utf8_skip(cell, width - 3) - cell));
    text_add(text, "...");
  }
}

static void strip(struct text *text) {
  while (text->used > 0 && text->bytes[text->used - 1] == ' ')
    text->bytes[--text->used] = '\0';
}

/* Content decides; what does not fit is taken from the last column, then that column goes. */
static size_t fit(const struct table *table, size_t widths[TABLE_COLUMNS_MAX]) {
  size_t visible = table->column_count - table->unprinted;
  for (size_t i = 0; i < visible; i++) {
    widths[i] = utf8_length(table->columns[i].label);
    for (size_t row = 0; row < table->row_count; row++)
      if (utf8_length(table->rows[row][i]) > widths[i])
        widths[i] = utf8_length(table->rows[row][i]);
  }
  for (; visible > 0 && !table->uncut; visible--) {
    size_t total = visible - 1;
    for (size_t i = 0; i < visible; i++)
      total += widths[i];
    if (total <= TABLE_WIDTH)
      break;
    if (widths[visible - 1] > total - TABLE_WIDTH) {
      widths[visible - 1] -= total - TABLE_WIDTH;
      break;
    }
  }
  return visible;
}

static void print_rows(const struct table *table, struct text *text) {
  size_t widths[TABLE_COLUMNS_MAX], visible = fit(table, widths);
  if (visible == 0)
    return; /* rows for those who want objects alone */
  for (size_t i = 0; i < visible; i++) {
    put_cell(text, table->columns[i].label, widths[i], table->columns[i].right);
    text_pad(text, ' ', i + 1 < visible);
  }
  strip(text);
  text_add(text, "\n");
  for (size_t i = 0; i < visible; i++) {
    char dashes[64] = {0};
    size_t length = utf8_length(table->columns[i].label);
    length = length < sizeof dashes ? length : sizeof dashes - 1;
    memset(dashes, '-', length < widths[i] ? length : widths[i]);
    put_cell(text, dashes, widths[i], table->columns[i].right);
    text_pad(text, ' ', i + 1 < visible);
  }
  strip(text);
  text_add(text, "\n");
  for (size_t row = 0; row < table->row_count; row++) {
    for (size_t i = 0; i < visible; i++) {
      put_cell(text, table->rows[row][i], widths[i], table->columns[i].right);
      text_pad(text, ' ', i + 1 < visible);
    }
    strip(text);
    text_add(text, "\n");
  }
}

void table_tell_missing_columns(const struct table *table, size_t wanted, struct text *text) {
  size_t widths[TABLE_COLUMNS_MAX];
  size_t missing = table->row_count > 0 && !table->failed ? wanted - fit(table, widths) : 0;
  if (missing > 0)
    text_format(text,
                "the table has no room for its last %zu of %zu columns; Format-List shows all",
                missing, wanted);
}

void table_free(struct table *table) {
  for (size_t row = 0; row < table->row_count; row++) {
    for (size_t i = 0; i < table->column_count; i++)
      free(table->rows[row][i]);
    free(table->rows[row]);
  }
  free(table->rows);
  *table = (struct table){0};
}

void table_append(struct table *table, struct table *from) {
  if (table->column_count == 0) {
    *table = *from;
    return;
  }
  assert(from->column_count == table->column_count);
  for (size_t row = 0; row < from->row_count; row++)
    table_add_row(table, (const char *const *)from->rows[row]);
  table->failed = table->failed || from->failed;
  table_free(from);
}

void table_add_objects(const struct table *table, struct text *text) {
  for (size_t row = 0; row < table->row_count && !table->failed; row++) {
    json_begin_object(text, NULL);
    for (size_t i = 0; i < table->column_count; i++)
      json_put_string(text, table->columns[i].label, table->rows[row][i]);
    json_end_object(text);
  }
}

void table_print(struct table *table, struct text *text) {
  assert(table != NULL && text != NULL);
  text->failed = text->failed || table->failed;
  if (table->row_count > 0 && !table->failed)
    print_rows(table, text);
  table_free(table);
}
