#include "sim/estate/planner_csv.h"
#include "sim/estate/columns.h"
#include "sim/tables/sheet.h"
#include <assert.h>
#include <stdlib.h>

enum { TITLE_ROWS_MAX = 10 }; /* above the header */

static const char *column_name(const struct planner_file *file, size_t column) {
  const struct sheet *sheet = file->content;
  return sheet_cell(sheet, sheet->head, column);
}

static const char *cell(const struct planner_file *file, size_t row, size_t column,
                        char room[PLANNER_VALUE_ROOM]) {
  const struct sheet *sheet = file->content;
  (void)room;
  return sheet_cell(sheet, sheet->head + 1 + row, column);
}

static size_t line(const struct planner_file *file, size_t row) {
  const struct sheet *sheet = file->content;
  return sheet->rows[sheet->head + 1 + row].line;
}

static void close(struct planner_file *file) {
  sheet_free(file->content);
  free(file->content);
}

static const struct planner_format format = {column_name, cell, line, close};

static void begin_at(struct planner_file *file, size_t head) {
  struct sheet *sheet = file->content;
  sheet_head_at(sheet, head);
  file->column_count = sheet->rows[head].count;
  file->row_count = sheet->row_count - head - 1;
}

/* The first row that names columns we know; there may be a title above it. */
static void find_header(struct planner_file *file) {
  const struct sheet *sheet = file->content;
  for (size_t head = 0; head < TITLE_ROWS_MAX && head < sheet->row_count; head++) {
    struct estate_columns columns;
    struct text problem = {0};
    begin_at(file, head);
    bool found = estate_columns_find(file, &columns, &problem);
    text_free(&problem);
    if (found)
      return;
  }
  begin_at(file, 0);
}

bool planner_csv_open(const char *path, struct planner_file *file, struct text *error) {
  char problem[600] = "out of memory";
  struct sheet *sheet = calloc(1, sizeof *sheet);
  assert(path != NULL && file != NULL);
  *file = (struct planner_file){0};
  if (sheet == NULL || !sheet_read(path, sheet, problem, sizeof problem)) {
    text_add(error, problem);
    free(sheet);
    return false;
  }
  *file = (struct planner_file){.path = path, .format = &format, .content = sheet};
  /* A comma-separated file uses a decimal point. */
  file->decimal_point = sheet->separator == ',';
  find_header(file);
  return true;
}
