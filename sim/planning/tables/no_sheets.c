/* Replaces sheet.c in a build without libcsv. */
#include "sim/planning/tables/sheet.h"
#include <stdio.h>

bool sheet_parse(const char *path, const char *text, size_t length, struct sheet *sheet,
                 char *error, size_t room) {
  (void)text;
  (void)length;
  *sheet = (struct sheet){0};
  snprintf(error, room,
           "%s: this wsfcsim was built without libcsv and cannot read CSV files; install "
           "libcsv-dev and build again",
           path);
  return false;
}
