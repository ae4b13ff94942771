#ifndef SIM_PLANNING_TABLES_SHEET_BUILDER_H
#define SIM_PLANNING_TABLES_SHEET_BUILDER_H
/* Fills a sheet cell by cell, for the readers of CSV files and workbooks. */
#include "sim/planning/tables/sheet.h"

/* Begins with an empty `sheet`, and zeros in the other members. */
struct sheet_builder {
  struct sheet *sheet;
  size_t text_used, text_room, cell_count, cell_room, row_room;
  struct sheet_row row; /* the unfinished one */
  bool filled;          /* it has a cell that is not empty */
  bool failed;          /* memory ran out */
};

/* Adds a cell without the blanks around it.  PerfMon writes " " for a missing value. */
void sheet_builder_add_cell(struct sheet_builder *builder, const char *value, size_t length);

/* Ends a row, which is dropped if all its cells are empty. */
void sheet_builder_end_row(struct sheet_builder *builder, size_t line);

/* The bytes that the cells and rows use. */
size_t sheet_builder_size(const struct sheet_builder *builder);

/* Infers the sheet's number and date formats. */
void sheet_builder_finish(struct sheet_builder *builder);

#endif
