#ifndef SIM_PLANNING_CALIBRATE_MEASURED_FILE_H
#define SIM_PLANNING_CALIBRATE_MEASURED_FILE_H
/* Reads measured live migrations from Hyper-V events, performance counters, a plain table or the
 * collector's inventory. */
#include "sim/planning/calibrate/measurement.h"
#include "sim/planning/tables/sheet.h"

/* Returns false and sets `error` if the file is unreadable or in none of these formats.  `path`
 * must outlive the measurements. */
bool measured_file_read(const char *path, struct measurements *measurements, char *error,
                        size_t room);

/* The state of reading one file. */
struct measured_file {
  const char *path;
  struct sheet sheet;
  struct measurements *measurements;
  char *error; /* buffer for the error message */
  size_t room;
};

/* For each format, one function recognizes its header and one reads it. */
bool measured_events_are(const struct sheet *sheet);
bool measured_events_read(struct measured_file *file);
bool measured_counters_are(const struct sheet *sheet);
bool measured_counters_read(struct measured_file *file);
bool measured_list_is(const struct sheet *sheet);
bool measured_list_read(struct measured_file *file);

/* Reads the collector's inventory, which is not a table. */
bool measured_inventory_read(const char *path, struct measurements *measurements, char *error,
                             size_t room);

/* The first column that has one of these names, separated by "|". */
size_t measured_column(const struct sheet *sheet, const char *names);

/* Whether the text is a valid VM name: a single line. */
bool measured_is_name(const char *text);

/* Sets an error for the row and returns false. */
bool measured_file_bad(struct measured_file *file, size_t row, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Parse a cell as a number, or as seconds since 1970.  An empty cell gives UNKNOWN.  Return
 * false and set the error if it is invalid. */
bool measured_number(struct measured_file *file, size_t row, size_t column, double *number);
bool measured_time(struct measured_file *file, size_t row, size_t column, double *seconds);

#endif
