#include "sim/estate/columns.h"
#include <assert.h>
#include <stdint.h>
#include <string.h>

enum { HEADER_ROOM = 64 };

static const struct {
  enum estate_rows rows;
  enum estate_field field;
  const char *name;
  enum size_unit unit;
} names[] = {
#define COLUMN(rows, field, name, unit) {ROWS_##rows, FIELD_##field, name, UNIT_##unit},
#define TOOL(name, unit)
#include "sim/estate/columns.def"
#undef COLUMN
#undef TOOL
};

static const struct {
  const char *name;
  enum size_unit unit;
} tools[] = {
#define COLUMN(rows, field, name, unit)
#define TOOL(name, unit) {name, UNIT_##unit},
#include "sim/estate/columns.def"
#undef COLUMN
#undef TOOL
};

/* --- units --- */

static const struct {
  const char *text;
  enum size_unit unit;
} units[] = {{"bytes", UNIT_BYTES}, {"kib", UNIT_KIB},   {"mib", UNIT_MIB}, {"gib", UNIT_GIB},
             {"tib", UNIT_TIB},     {"kb", UNIT_KIB},    {"mb", UNIT_MIB},  {"gb", UNIT_GIB},
             {"tb", UNIT_TIB},      {"(b)", UNIT_BYTES}, {"(k)", UNIT_KIB}, {"(m)", UNIT_MIB},
             {"(g)", UNIT_GIB},     {"(t)", UNIT_TIB}};

const char *size_unit_name(enum size_unit unit) {
  static const char *const written[] = {"bytes", "KiB", "MiB", "GiB", "TiB"};
  assert(unit < UNIT_NONE);
  return written[unit];
}

static char small(char c) {
  if (c >= 'A' && c <= 'Z')
    return (char)(c - 'A' + 'a');
  return c;
}

static bool ends_with(const char *text, size_t length, const char *end) {
  size_t size = strlen(end);
  for (size_t i = 0; i < size && size <= length; i++)
    if (small(text[length - size + i]) != end[i])
      return false;
  return size <= length;
}

static size_t without(const char *text, size_t length, const char *signs) {
  while (length > 0 && strchr(signs, text[length - 1]) != NULL)
    length--;
  return length;
}

enum size_unit size_unit_at_end(const char *text, size_t *before) {
  size_t whole = strlen(text), length = without(text, whole, " )]");
  for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
    bool in_brackets = units[i].text[0] == '(';
    size_t end = in_brackets ? whole : length;
    if (!ends_with(text, end, units[i].text))
      continue;
    end = without(text, end - strlen(units[i].text), " ([_");
    if (ends_with(text, end, " in") || ends_with(text, end, "(in"))
      end = without(text, end - 2, " (");
    *before = end;
    return units[i].unit;
  }
  *before = whole;
  return UNIT_NONE;
}

/* --- names --- */

/* Normalizes a header: "*Server name" and "Server_Name" both become "servername". */
static void plain_name(const char *header, size_t length, char out[HEADER_ROOM]) {
  size_t used = 0;
  for (size_t i = 0; i < length && used + 1 < HEADER_ROOM; i++) {
    char c = small(header[i]);
    if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '#' || c == '%' || (c & 0x80) != 0)
      out[used++] = c;
  }
  out[used] = '\0';
}

struct header {
  char whole[HEADER_ROOM], before_unit[HEADER_ROOM];
  enum size_unit unit;
};

static void read_header(const char *text, struct header *header) {
  size_t before = 0;
  header->unit = size_unit_at_end(text, &before);
  plain_name(text, strlen(text), header->whole);
  plain_name(text, before, header->before_unit);
}

/* Assigns the header to the fields that it matches.  `rank` keeps the preferred name per field. */
static void take_header(const struct header *header, size_t column,
                        struct estate_columns all[ROWS_COUNT],
                        size_t rank[ROWS_COUNT][FIELD_COUNT]) {
  for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
    bool whole = strcmp(names[i].name, header->whole) == 0;
    size_t *best = &rank[names[i].rows][names[i].field];
    if ((!whole && strcmp(names[i].name, header->before_unit) != 0) || *best <= i)
      continue;
    *best = i;
    all[names[i].rows].field[names[i].field] = (struct estate_column){
        .column = column, .said = whole ? UNIT_NONE : header->unit, .tool = names[i].unit};
  }
}

static bool has(const struct estate_columns *columns, enum estate_field field) {
  return columns->field[field].column != COLUMN_NONE;
}

/* Decides whether the rows are VMs, hosts or groups; ROWS_COUNT if unknown.  VMs and hosts both
 * have a name and memory, but only a VM has a host or a state. */
static enum estate_rows find_rows(const struct estate_columns all[ROWS_COUNT]) {
  const struct estate_columns *machines = &all[ROWS_MACHINES], *hosts = &all[ROWS_HOSTS],
                              *groups = &all[ROWS_GROUPS];
  bool machine =
      has(machines, FIELD_NAME) && (has(machines, FIELD_ASSIGNED) || has(machines, FIELD_MEMORY));
  bool host = has(hosts, FIELD_NAME) && has(hosts, FIELD_MEMORY);
  if (machine && host && (has(machines, FIELD_HOST) || has(machines, FIELD_STATE)))
    return ROWS_MACHINES;
  if (machine || host)
    return machine && host ? ROWS_COUNT : machine ? ROWS_MACHINES : ROWS_HOSTS;
  return has(groups, FIELD_NAME) && has(groups, FIELD_HOST) ? ROWS_GROUPS : ROWS_COUNT;
}

bool estate_columns_find(const struct planner_file *file, struct estate_columns *columns,
                         struct text *error) {
  struct estate_columns all[ROWS_COUNT];
  size_t rank[ROWS_COUNT][FIELD_COUNT];
  enum size_unit tool = UNIT_NONE;
  for (size_t rows = 0; rows < ROWS_COUNT; rows++) {
    all[rows].rows = (enum estate_rows)rows;
    for (size_t field = 0; field < FIELD_COUNT; field++) {
      all[rows].field[field] = (struct estate_column){COLUMN_NONE, UNIT_NONE, UNIT_NONE};
      rank[rows][field] = SIZE_MAX;
    }
  }
  for (size_t column = 0; column < file->column_count; column++) {
    struct header header;
    read_header(file->format->column(file, column), &header);
    take_header(&header, column, all, rank);
    for (size_t i = 0; i < sizeof tools / sizeof tools[0]; i++)
      if (strcmp(tools[i].name, header.whole) == 0)
        tool = tools[i].unit;
  }
  enum estate_rows rows = find_rows(all);
  if (rows == ROWS_COUNT) {
    text_format(error,
                "%s: expected a name column (VM or Host) and a memory column, or the Name and "
                "OwnerNode columns of Get-ClusterGroup",
                file->path);
    return false;
  }
  *columns = all[rows];
  for (size_t field = 0; field < FIELD_COUNT; field++)
    if (columns->field[field].tool == UNIT_NONE)
      columns->field[field].tool = tool;
  return true;
}

bool estate_columns_use(const struct estate_columns *columns, size_t column) {
  for (size_t field = 0; field < FIELD_COUNT; field++)
    if (columns->field[field].column == column)
      return true;
  return false;
}
