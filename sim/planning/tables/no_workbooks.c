/* Replaces the folder xlsx in a build without libzip and expat. */
#include "sim/planning/tables/workbook.h"
#include <stdio.h>

struct workbook *workbook_open(const char *path, const void *bytes, size_t size, char *error,
                               size_t room) {
  (void)bytes;
  (void)size;
  (void)snprintf(error, room,
                 "%s: this wsfcsim was built without libzip and expat and cannot read workbooks; "
                 "save the sheets as CSV, or install libzip-dev and libexpat1-dev and build again",
                 path);
  return NULL;
}

void workbook_close(struct workbook *workbook) {
  (void)workbook;
}

const char *workbook_sheet_name(const struct workbook *workbook, size_t index) {
  (void)workbook;
  (void)index;
  return NULL;
}

bool workbook_expect_sheet(struct workbook *workbook, size_t index) {
  (void)workbook;
  (void)index;
  return false;
}

bool workbook_read_sheet(struct workbook *workbook, size_t index, size_t rows,
                         struct sheet *sheet) {
  (void)workbook;
  (void)index;
  (void)rows;
  *sheet = (struct sheet){0};
  return false;
}
