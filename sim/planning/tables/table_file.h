#ifndef SIM_PLANNING_TABLES_TABLE_FILE_H
#define SIM_PLANNING_TABLES_TABLE_FILE_H
/* Reads a file that should contain tables, and finds out what kind of file it is. */
#include <stdbool.h>
#include <stddef.h>

struct table_file {
  char *bytes; /* a workbook, or text in UTF-8; the caller frees them */
  size_t size;
  bool is_workbook;
  bool windows_1252; /* the text was converted from it */
};

/* On failure, returns false and sets `error`.  For a format that is known but cannot be read, the
 * message says how to convert the file. */
bool table_file_read(const char *path, struct table_file *file, char *error, size_t room);

#endif
