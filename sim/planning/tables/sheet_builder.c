#include "sim/planning/tables/sheet_builder.h"
#include "sim/planning/tables/sheet_value.h"
#include <stdlib.h>
#include <string.h>

/* Returns the array with at least `needed` elements.  If memory runs out, it returns the old one
 * and sets `failed`. */
static void *grown(struct sheet_builder *builder, void *array, size_t *room, size_t needed,
                   size_t size) {
  if (needed <= *room)
    return array;
  void *larger = realloc(array, (2 * needed + 64) * size);
  if (larger == NULL) {
    builder->failed = true;
    return array;
  }
  *room = 2 * needed + 64;
  return larger;
}

static bool is_blank_character(char c) {
  return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

void sheet_builder_add_cell(struct sheet_builder *builder, const char *value, size_t length) {
  struct sheet *sheet = builder->sheet;
  while (length > 0 && is_blank_character(value[length - 1]))
    length--;
  while (length > 0 && is_blank_character(value[0])) {
    value++;
    length--;
  }
  sheet->text =
      grown(builder, sheet->text, &builder->text_room, builder->text_used + length + 1, 1);
  sheet->cell = grown(builder, sheet->cell, &builder->cell_room, builder->cell_count + 1,
                      sizeof *sheet->cell);
  if (builder->failed)
    return;
  sheet->cell[builder->cell_count++] = builder->text_used;
  if (length > 0)
    memcpy(sheet->text + builder->text_used, value, length);
  sheet->text[builder->text_used + length] = '\0';
  builder->text_used += length + 1;
  builder->row.count++;
  builder->filled = builder->filled || length > 0;
}

void sheet_builder_end_row(struct sheet_builder *builder, size_t line) {
  struct sheet *sheet = builder->sheet;
  builder->row.line = line;
  if (builder->filled) {
    sheet->rows =
        grown(builder, sheet->rows, &builder->row_room, sheet->row_count + 1, sizeof *sheet->rows);
    if (!builder->failed)
      sheet->rows[sheet->row_count++] = builder->row;
  } else if (builder->row.count > 0) {
    builder->text_used = sheet->cell[builder->row.first];
    builder->cell_count = builder->row.first;
  }
  builder->row = (struct sheet_row){.first = builder->cell_count};
  builder->filled = false;
}

size_t sheet_builder_size(const struct sheet_builder *builder) {
  return builder->text_used + builder->cell_count * sizeof(size_t) +
         builder->sheet->row_count * sizeof(struct sheet_row);
}

void sheet_builder_finish(struct sheet_builder *builder) {
  struct sheet *sheet = builder->sheet;
  for (size_t i = 0; i < builder->cell_count; i++)
    sheet_learn(sheet, sheet->text + sheet->cell[i]);
}
