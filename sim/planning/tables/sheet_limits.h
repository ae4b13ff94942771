#ifndef SIM_PLANNING_TABLES_SHEET_LIMITS_H
#define SIM_PLANNING_TABLES_SHEET_LIMITS_H
/* The size that a table may have, whether it comes from CSV, JSON or a workbook. */
#include <stddef.h>

enum {
  SHEET_ROWS_MAX = 1 << 20,    /* as in Excel */
  SHEET_COLUMNS_MAX = 1 << 14, /* as in Excel */
  /* Rows times columns, because the readers of a table visit the missing cells too. */
  SHEET_CELLS_MAX = 10000000,
  SHEET_CSV_CELL_BYTES_MAX = 1 << 20
};

/* `columns` are those of the widest row.  Returns an error message, or NULL. */
const char *sheet_limits_problem(size_t rows, size_t columns);

/* Measures CSV without building it.  Returns an error message and sets `line`, which counts from 0,
 * or returns NULL.  Syntax errors are left to the parser. */
const char *sheet_limits_problem_of_csv(const char *text, size_t length, char separator,
                                        size_t *line);

#endif
