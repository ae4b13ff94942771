#ifndef SIM_PLANNING_TABLES_SHEET_VALUE_H
#define SIM_PLANNING_TABLES_SHEET_VALUE_H
/* Parses numbers and times in table cells, in the formats of different locales. */
#include "sim/planning/tables/sheet.h"

enum sheet_value {
  SHEET_VALUE,
  SHEET_EMPTY,
  SHEET_OTHER,     /* not a valid number or time */
  SHEET_AMBIGUOUS, /* 1,234 in a table whose decimal separator is unknown */
};

enum sheet_value sheet_number(const struct sheet *sheet, const char *text, double *number);

/* A date with a time of day, in microseconds since 1970; with a time zone, in UTC.  2/1/2025 is in
 * February unless another date of the table has its day first. */
enum sheet_value sheet_time(const struct sheet *sheet, const char *text, int64_t *microseconds);

/* Infers the table's number and date formats from one cell. */
void sheet_learn(struct sheet *sheet, const char *text);

#endif
