/* Access to the columns and cells of a parsed table. */
#include "sim/planning/tables/sheet.h"
#include "sim/text/text.h"
#include <assert.h>
#include <stdlib.h>

void sheet_free(struct sheet *sheet) {
  free(sheet->text);
  free(sheet->cell);
  free(sheet->rows);
  *sheet = (struct sheet){0};
}

void sheet_head_at(struct sheet *sheet, size_t row) {
  assert(row < sheet->row_count);
  sheet->head = row;
}

static bool same(const char *a, const char *b) {
  while (*a != '\0' && text_lower(*a) == text_lower(*b)) {
    a++;
    b++;
  }
  return *a == *b;
}

size_t sheet_column(const struct sheet *sheet, const char *name) {
  for (size_t i = 0; i < sheet->rows[sheet->head].count; i++)
    if (same(sheet_cell(sheet, sheet->head, i), name))
      return i;
  return SHEET_NO_COLUMN;
}

const char *sheet_cell(const struct sheet *sheet, size_t row, size_t column) {
  assert(row < sheet->row_count);
  return column < sheet->rows[row].count
             ? sheet->text + sheet->cell[sheet->rows[row].first + column]
             : "";
}
