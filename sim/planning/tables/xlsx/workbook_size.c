/* Finds that a workbook is past a limit before its large parts are parsed. */
#include "sim/planning/tables/sheet_limits.h"
#include "sim/planning/tables/xlsx/workbook_state.h"
#include <string.h>

/* Parsing a smaller part finds its limits soon enough. */
enum { COUNTED_PART_BYTES_MIN = 8 << 20 };

struct part_count {
  struct workbook *workbook;
  size_t rows;
  bool row_has_cell;
};

/* An empty cell is written as <c/>, so it has no end tag. */
static void count_end_tag(void *context, const char *name) {
  struct part_count *count = context;
  struct workbook *workbook = count->workbook;
  if (strcmp(name, "c") == 0 || strcmp(name, "si") == 0) {
    count->row_has_cell = true;
    if (++workbook->counted_cells == SHEET_CELLS_MAX + 1)
      (void)xml_package_fail(&workbook->package,
                             "expected a workbook of at most 10,000,000 cells and shared strings");
  } else if (count->row_has_cell && strcmp(name, "row") == 0) {
    count->row_has_cell = false;
    const char *problem = sheet_limits_problem(++count->rows, 1);
    if (problem != NULL)
      (void)xml_package_fail(&workbook->package, "%s", problem);
  }
}

bool workbook_count_cells(struct workbook *workbook, const char *part) {
  struct part_count count = {.workbook = workbook};
  return xml_package_size(&workbook->package, part) < COUNTED_PART_BYTES_MIN ||
         xml_package_skim(&workbook->package, part, count_end_tag, &count);
}

bool workbook_expect_sheet(struct workbook *workbook, size_t index) {
  const char *part = sheet_cell(&workbook->sheets, index, 1);
  uint64_t size = xml_package_size(&workbook->package, part);
  if (!xml_package_can_unpack(&workbook->package, size)) /* so the sum cannot overflow */
    return false;
  workbook->expected_bytes += size;
  return xml_package_can_unpack(&workbook->package, workbook->expected_bytes) &&
         workbook_count_cells(workbook, part);
}
