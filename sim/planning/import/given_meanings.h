#ifndef SIM_PLANNING_IMPORT_GIVEN_MEANINGS_H
#define SIM_PLANNING_IMPORT_GIVEN_MEANINGS_H
/* What the user has said about columns and tables, with the options --column and --table. */
#include "sim/planning/import/columns.h"

/* Reads the end of "[TABLE:]HEADER=MEANING"; "nothing" is FIELD_NONE.  Returns false if the meaning
 * is not known. */
bool given_meaning_read(const char *text, enum estate_field *field);

/* The word for a field, or NULL if --column has none. */
const char *given_meaning_word(enum estate_field field);

/* Returns false if the user has said nothing about this column. */
bool given_meaning_find(const struct planner_file *file, size_t column, enum estate_field *field);
bool given_meaning_exists(const struct planner_file *file, size_t column);

/* Reads the end of "NAME=MEANING"; "nothing" is ROWS_COUNT.  Returns false if it is not known. */
bool given_kind_read(const char *text, enum estate_rows *rows);

/* Returns false if the user has said nothing about this table.  `kinds` may be NULL. */
bool given_kind_find(const struct given_names *kinds, const struct planner_file *file,
                     enum estate_rows *rows);

/* These append an option as it is typed, such as "--table old.csv=nothing". */
void given_advise_column(const struct planner_file *file, size_t column, const char *meaning,
                         struct text *text);
void given_advise_header(const char *header, const char *meaning, struct text *text);
void given_advise_table(const char *name, const char *meaning, struct text *text);

/* Appends a warning for each of these options that names nothing in the files. */
void given_warn_of_unused(const struct given_names *meanings, const struct given_names *kinds,
                          const struct planner_file *files, size_t count, struct text *notes);

#endif
