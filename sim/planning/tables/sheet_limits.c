#include "sim/planning/tables/sheet_limits.h"
#include <limits.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>

const char *sheet_limits_problem(size_t rows, size_t columns) {
  if (columns > SHEET_COLUMNS_MAX)
    return "expected a table of at most 16,384 columns";
  if (rows > SHEET_ROWS_MAX)
    return "expected a table of at most 1,048,576 rows";
  if ((uint64_t)rows * columns > SHEET_CELLS_MAX)
    return "expected a table of at most 10,000,000 cells (rows times columns)";
  return NULL;
}

static size_t count_bytes(const char *text, size_t length, char wanted) {
  size_t count = 0;
  for (const char *p = text; (p = memchr(p, wanted, length - (size_t)(p - text))) != NULL; p++)
    count++;
  return count;
}

/* Old Macs end a line with a carriage return alone. */
static size_t lines_before(const char *text, size_t at) {
  size_t lines = count_bytes(text, at, '\n');
  return lines > 0 ? lines : count_bytes(text, at, '\r');
}

/* Returns the offset after the closing quotation mark, or SIZE_MAX if there is none. */
static size_t after_quoted_value(const char *text, size_t length, size_t at) {
  do {
    const char *mark = memchr(text + at + 1, '"', length - at - 1);
    if (mark == NULL)
      return SIZE_MAX;
    at = (size_t)(mark - text) + 1;
  } while (at < length && text[at] == '"');
  return at;
}

static bool is_csv_blank(char c, char separator) {
  return (c == ' ' || c == '\t') && c != separator;
}

struct csv_cell {
  size_t end;
  bool is_filled;
  bool is_malformed; /* the parser will stop here */
};

/* Looks no further than `length`. */
static struct csv_cell measure_csv_cell(const char *text, size_t length, size_t at, char separator,
                                        const bool ends_value[UCHAR_MAX + 1]) {
  struct csv_cell cell = {0};
  while (at < length && is_csv_blank(text[at], separator))
    at++;
  size_t start = at;
  bool is_quoted = at < length && text[at] == '"';
  if (is_quoted) {
    at = after_quoted_value(text, length, at);
    if (at == SIZE_MAX)
      return (struct csv_cell){.end = length, .is_malformed = true};
    cell.is_filled = at - start > strlen("\"\"");
  }
  while (is_quoted && at < length && is_csv_blank(text[at], separator))
    at++;
  while (!is_quoted && at < length && !ends_value[(unsigned char)text[at]])
    at++;
  cell.end = at;
  cell.is_filled = cell.is_filled || (!is_quoted && at > start);
  cell.is_malformed = at < length && (text[at] == '"' || !ends_value[(unsigned char)text[at]]);
  return cell;
}

const char *sheet_limits_problem_of_csv(const char *text, size_t length, char separator,
                                        size_t *line) {
  size_t rows = 0, widest = 0, columns = 0;
  bool is_filled = false; /* an empty row is dropped, so it does not count */
  bool ends_value[UCHAR_MAX + 1] = {['"'] = true, ['\r'] = true, ['\n'] = true};
  ends_value[(unsigned char)separator] = true;
  for (size_t at = 0; at <= length;) {
    size_t reach =
        length - at > SHEET_CSV_CELL_BYTES_MAX ? at + SHEET_CSV_CELL_BYTES_MAX + 1 : length;
    struct csv_cell cell = measure_csv_cell(text, reach, at, separator, ends_value);
    const char *problem = NULL;
    rows += cell.is_filled && !is_filled;
    is_filled = is_filled || cell.is_filled;
    columns++;
    if (is_filled && columns > widest)
      widest = columns;
    if (cell.end - at > SHEET_CSV_CELL_BYTES_MAX)
      problem = cell.is_malformed
                    ? "expected a cell of at most 1 MiB; a quotation mark may be missing"
                    : "expected a cell of at most 1 MiB";
    else if (cell.is_malformed)
      return NULL;
    else if (is_filled || columns > SHEET_COLUMNS_MAX)
      problem = sheet_limits_problem(rows, is_filled ? widest : columns);
    if (problem != NULL) {
      *line = lines_before(text, at);
      return problem;
    }
    if (cell.end == length || text[cell.end] != separator) {
      columns = 0;
      is_filled = false;
    }
    at = cell.end + 1;
  }
  return NULL;
}
