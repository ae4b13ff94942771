#ifndef SIM_PLANNING_TABLES_XLSX_WORKBOOK_STATE_H
#define SIM_PLANNING_TABLES_XLSX_WORKBOOK_STATE_H
/* What the parts of a workbook have in common (SpreadsheetML, ECMA-376 part 1). */
#include "sim/planning/tables/sheet_builder.h"
#include "sim/planning/tables/workbook.h"
#include "sim/planning/tables/xlsx/xml_package.h"
#include "sim/text/text.h"

/* The most memory for the shared strings and the cells of all sheets that are read. */
enum { WORKBOOK_CELLS_MIB_MAX = 128 };

/* How a number is displayed. */
enum cell_format { FORMAT_NUMBER, FORMAT_PERCENT, FORMAT_DATE, FORMAT_TIME };

struct workbook {
  struct xml_package package;
  struct sheet sheets;  /* a row for each: its name and its part */
  struct sheet strings; /* the shared strings are its cells */
  size_t string_count;
  struct text formats;     /* a byte for each cell style: enum cell_format */
  bool from_1904;          /* dates count from 1904 instead of 1900 */
  size_t cell_bytes;       /* of the shared strings, and the sheets that were read */
  uint64_t expected_bytes; /* of the sheets that will be read whole */
  size_t counted_cells;    /* of the large parts among them, and of the shared strings */
};

/* Collects the text of a cell or a shared string, which may consist of formatted runs. */
struct cell_text {
  struct text text;  /* of its <t> elements */
  struct text value; /* of its <v> element */
  struct text *open; /* the one whose element is being read, or NULL */
  bool phonetic;     /* inside <rPh>, the pronunciation of East Asian text */
};

void cell_text_enter(struct cell_text *cell, const char *element, bool begins);
void cell_text_add(struct cell_text *cell, const char *text, size_t length);

/* Replaces each _xHHHH_ with the UTF-16 unit that it stands for (ECMA-376, ST_Xstring). */
void cell_text_decode(struct text *text);

/* Adds a cell, unless memory or WORKBOOK_CELLS_MIB_MAX is exhausted, which is an error. */
void workbook_add_cell(struct workbook *workbook, struct sheet_builder *builder, const char *text);

/* Fails if a part that will be read whole has too many cells or rows. */
bool workbook_count_cells(struct workbook *workbook, const char *part);

/* Fills workbook->formats. */
bool cell_formats_read(struct workbook *workbook, const char *part);

enum { CELL_NUMBER_SIZE = 48 };

/* Writes a number as its style displays it, in a notation that sheet_value.h reads. */
void cell_format_number(const struct workbook *workbook, size_t style, double number,
                        char text[CELL_NUMBER_SIZE]);

#endif
