#ifndef SIM_ESTATE_SIZES_H
#define SIM_ESTATE_SIZES_H
/* Parses numbers and memory sizes in the notations of spreadsheets, PowerShell and different
 * locales. */
#include "sim/estate/columns.h"
#include <stdint.h>

/* How the numbers of a column are to be read. */
struct size_reading {
  enum size_unit unit;  /* for values without a unit of their own */
  char decimal;         /* '.' or ',' */
  uint64_t least, most; /* bytes; 0 where the column has no size */
};

/* Infers the unit and decimal separator of a column.  `least` and `most` are the plausible range
 * in bytes.  Returns false and sets `error` if a value is invalid or the column is ambiguous. */
bool size_reading_find(const struct planner_file *file, const struct estate_column *column,
                       uint64_t least, uint64_t most, struct size_reading *reading,
                       struct text *error);

/* Returns bytes, a multiple of 1 MiB; 0 for an empty value.  Call size_reading_find() first. */
uint64_t size_read(const char *value, const struct size_reading *reading);

/* Parses a whole number such as "1,024".  Returns false if it is invalid. */
bool count_read(const char *value, uint64_t *count);

/* Parses 0 to 100 with an optional % sign, and drops the fraction.  Returns false if it is
 * invalid. */
bool percent_read(const char *value, uint64_t *percent);

/* "8GiB", as the scenario language writes it. */
void size_write(uint64_t bytes, struct text *text);

/* "4 to 64 GiB" */
void size_write_range(uint64_t least, uint64_t most, struct text *text);

#endif
