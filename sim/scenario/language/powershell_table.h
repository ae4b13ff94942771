#ifndef SIM_SCENARIO_LANGUAGE_POWERSHELL_TABLE_H
#define SIM_SCENARIO_LANGUAGE_POWERSHELL_TABLE_H
/* Tables as Windows PowerShell 5.1 lays them out, at 120 columns, without the blanks at the ends of
 * lines and without the empty lines around (Microsoft.PowerShell.Commands.Internal.Format: widths
 * from content, one blank between columns, the last visible column shrinks). */
#include "sim/scenario/language/member.h"

enum { TABLE_COLUMNS_MAX = 128, TABLE_WIDTH = 119 }; /* a line never touches the last column */

struct table_column {
  const char *label;
  bool right; /* numbers and enumerations without a view */
};

struct table {
  size_t column_count, row_count;
  size_t unprinted; /* how many of the last columns are only members of objects */
  struct table_column columns[TABLE_COLUMNS_MAX];
  char ***rows;
  bool returned; /* the rows are already among the values of the typed answer */
  bool uncut;    /* lines may be longer than TABLE_WIDTH */
  bool failed;
};

/* Copies the cells; NULL prints as nothing. */
void table_add_row(struct table *table, const char *const *cells);

/* Adds a row.  Every column needs a member with its label; other members are ignored. */
void table_add_members(struct table *table, const struct member *members);

/* Moves the rows behind those of another table of the same columns, or of none. */
void table_append(struct table *table, struct table *from);

/* Adds each row as a JSON object whose members are the columns; commas between them. */
void table_add_objects(const struct table *table, struct text *text);

/* Adds a sentence if fewer than the `wanted` columns will be printed. */
void table_tell_missing_columns(const struct table *table, size_t wanted, struct text *text);

void table_free(struct table *table);

/* Prints nothing when there are no rows.  Frees the rows. */
void table_print(struct table *table, struct text *text);

#endif
