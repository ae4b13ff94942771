#ifndef SIM_PLANNING_TABLES_WORKBOOK_H
#define SIM_PLANNING_TABLES_WORKBOOK_H
/* Reads the sheets of an Excel workbook (.xlsx, .xlsm).  A cell becomes the text that a CSV file
 * would have; a formula gives the value that was saved with it. */
#include "sim/planning/tables/sheet.h"

struct workbook;

/* The arguments must outlive the workbook.  On failure, this function and workbook_read_sheet() set
 * `error`.  A workbook has at least one sheet. */
struct workbook *workbook_open(const char *path, const void *bytes, size_t size, char *error,
                               size_t room);
void workbook_close(struct workbook *workbook);

/* NULL after the last sheet. */
const char *workbook_sheet_name(const struct workbook *workbook, size_t index);

/* Announces that a sheet will be read whole.  Call it for all such sheets first, so that a workbook
 * past a limit is refused without the seconds that parsing takes. */
bool workbook_expect_sheet(struct workbook *workbook, size_t index);

/* Reads up to `rows` rows that are not empty.  The sheet may have none. */
bool workbook_read_sheet(struct workbook *workbook, size_t index, size_t rows, struct sheet *sheet);

#endif
